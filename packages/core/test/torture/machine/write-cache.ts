import { existsSync } from 'node:fs';
import { CannotRunError } from '../scenario.js';
import { Child } from './child-process.js';
import { cleanUpLater } from './cleanup.js';
import { type Disk, unmountSoon } from './disk.js';

/** The fate of the writes that were cached when the power failed. */
export interface CacheLoss {
  sectorsKept: number;
  sectorsDropped: number;
  writesTorn: number;
}

interface PowerCut {
  readonly atMs: number;
  readonly loss: CacheLoss;
}

/** @throws CannotRunError */
export function assertFuse(): void {
  if (!existsSync('/dev/fuse')) throw new CannotRunError('there is no /dev/fuse');
}

/**
 * A write cache between a loop device and its image, served over FUSE by children/write-cache.mjs. Good for one power
 * failure.
 */
export class WriteCache {
  readonly #server: Child;
  readonly #disk: Disk;
  readonly #unmount: () => void;

  /** Remounts the disk behind a cache. @throws CannotRunError */
  static async before(disk: Disk): Promise<WriteCache> {
    disk.unmount();
    const server = new Child('write-cache.mjs', [disk.source]);
    if (!(await server.waitForLine('mounted')))
      throw new CannotRunError(`no FUSE mount: ${(await server.ended).errors}`);
    const cache = new WriteCache(server, disk);
    disk.mount();
    return cache;
  }

  private constructor(server: Child, disk: Disk) {
    this.#server = server;
    this.#disk = disk;
    this.#unmount = cleanUpLater(() => unmountSoon(disk.source));
  }

  /** Cuts the power during the nth flush from now, and kills the process at that moment. */
  cutPower(victim: Child, flushes: number, seed: number): void {
    this.#server.send(`cut ${victim.pid} ${flushes} ${seed}`);
  }

  /** Unmounts the disk, keeping whatever reached the image. Returns the power failure, if it happened. */
  async remove(): Promise<PowerCut | undefined> {
    // Disarm first, so that the unmount's flushes cannot kill a process that has reused the victim's PID.
    this.#server.send('spare');
    await this.#server.waitForLine('spared');
    this.#disk.unmount();
    this.#unmount();
    const { code, errors } = await this.#server.ended;
    if (code !== 0) throw new Error(`The write cache ended (${code}): ${errors}`);
    const cut = this.#server.lines.find((line) => line.startsWith('{'));
    return cut === undefined ? undefined : JSON.parse(cut);
  }
}
