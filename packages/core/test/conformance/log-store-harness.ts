import type { JobStore, Random, RetentionOptions } from '@holdfast/contract';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import type { LogStore } from '../../src/client/log-store.js';
import { openInThreadStore } from '../../src/open-in-thread-store.js';
import { SimDisk } from '../sim/sim-disk.js';
import { SimFileSystem } from '../sim/sim-file-system.js';

export interface LogStoreHarnessOptions {
  readonly clock?: VirtualClock;
  /** What the store draws from; the disk has a source of its own. */
  readonly random?: Random;
  readonly retention?: RetentionOptions;
  readonly segmentBytes?: number;
  readonly diskReserveBytes?: number;
}

/** The whole log store in this thread, on a simulated disk and a virtual clock, opened again and again. */
export class LogStoreHarness {
  readonly clock: VirtualClock;
  readonly #options: LogStoreHarnessOptions;
  readonly #random: Random;
  readonly #diskRandom = new SeededRandom(1);
  readonly #disk = new SimDisk();
  #directory = '/data';
  #store: LogStore | undefined;

  constructor(options: LogStoreHarnessOptions = {}) {
    this.#options = options;
    this.#random = options.random ?? new SeededRandom(2);
    this.clock = options.clock ?? new VirtualClock();
  }

  async open(): Promise<JobStore> {
    const { retention, segmentBytes, diskReserveBytes } = this.#options;
    this.#store = await openInThreadStore({
      directory: this.#directory,
      fileSystem: new PromptFileSystem(this.#disk, this.#diskRandom),
      clock: this.clock,
      random: this.#random,
      afterOverdueWork: queueMicrotask,
      ...(retention === undefined ? {} : { retention }),
      ...(segmentBytes === undefined ? {} : { segmentBytes }),
      ...(diskReserveBytes === undefined ? {} : { diskReserveBytes }),
    });
    return this.#store;
  }

  /** Killed: nothing of the former process goes on, and only what it wrote is there. */
  async reopen(how: 'closed' | 'killed'): Promise<JobStore> {
    if (how === 'closed') await this.#store?.close();
    this.clock.dropTimers();
    this.#disk.kill();
    return this.open();
  }

  /** Goes on from a snapshot, which is as if the process had been killed at that moment. */
  async restore(): Promise<JobStore> {
    const directory = `${this.#directory}+`;
    let isOver = false;
    const snapshot = this.#store?.snapshot(directory).finally(() => {
      isOver = true;
    });
    // Its steps are made by a timer.
    while (snapshot !== undefined && !isOver) await this.clock.advance(0);
    await snapshot;
    this.#directory = directory;
    return this.reopen('killed');
  }

  /** As if others had taken all that was free. */
  fillDisk(): void {
    this.#disk.capacityBytes = this.#disk.usedBytes;
  }

  async close(): Promise<void> {
    await this.#store?.close();
  }
}

/** A disk whose syncs end as soon as the running code has. */
class PromptFileSystem extends SimFileSystem {
  override beginSync(finish: () => void): void {
    queueMicrotask(finish);
  }
}
