import type { JobStore, Random, RetentionOptions } from '@holdfast/contract';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import type { LogStore } from '../../src/log-store/client/log-store.js';
import { openInThreadStore } from '../../src/log-store/open-in-thread-store.js';
import { SimDisk } from '../sim/sim-disk.js';
import { SimFileSystem, type Watch } from '../sim/sim-file-system.js';

export interface LogStoreHarnessOptions {
  readonly clock?: VirtualClock;
  /** The store's random source. The disk has its own. */
  readonly random?: Random;
  readonly retention?: RetentionOptions;
  readonly segmentBytes?: number;
  readonly diskReserveBytes?: number;
  readonly compactionStepJobs?: number;
  /** Default: an empty disk. */
  readonly disk?: SimDisk;
  /** Called at each I/O event. */
  readonly watch?: Watch;
  /** Default: `openInThreadStore`. */
  readonly openStore?: typeof openInThreadStore;
}

/** Runs a log store in this thread, on a simulated disk and a virtual clock, and can reopen it. */
export class LogStoreHarness {
  readonly clock: VirtualClock;
  readonly #options: LogStoreHarnessOptions;
  readonly #random: Random;
  readonly #diskRandom = new SeededRandom(1);
  readonly #disk: SimDisk;
  #directory = '/data';
  #store: LogStore | undefined;

  constructor(options: LogStoreHarnessOptions = {}) {
    this.#options = options;
    this.#disk = options.disk ?? new SimDisk();
    this.#random = options.random ?? new SeededRandom(2);
    this.clock = options.clock ?? new VirtualClock();
  }

  async open(): Promise<JobStore> {
    const { retention, segmentBytes, diskReserveBytes, compactionStepJobs, watch } = this.#options;
    const fileSystem = new PromptFileSystem(this.#disk, this.#diskRandom);
    fileSystem.watch = watch;
    this.#store = await (this.#options.openStore ?? openInThreadStore)({
      directory: this.#directory,
      fileSystem,
      clock: this.clock,
      random: this.#random,
      afterOverdueWork: queueMicrotask,
      ...(retention === undefined ? {} : { retention }),
      ...(segmentBytes === undefined ? {} : { segmentBytes }),
      ...(diskReserveBytes === undefined ? {} : { diskReserveBytes }),
      ...(compactionStepJobs === undefined ? {} : { compactionStepJobs }),
    });
    return this.#store;
  }

  /** With `killed`, the store is not closed: its timers are dropped and only what it had written remains. */
  async reopen(how: 'closed' | 'killed'): Promise<JobStore> {
    if (how === 'closed') await this.#store?.close();
    this.clock.dropTimers();
    this.#disk.kill();
    return this.open();
  }

  /** Takes a snapshot and opens it, which is equivalent to a crash at that moment. */
  async restore(): Promise<JobStore> {
    const directory = `${this.#directory}+`;
    await this.#driven(this.#store!.snapshot(directory));
    this.#directory = directory;
    return this.reopen('killed');
  }

  compact(): Promise<void> {
    return this.#driven(this.#store!.compact(), 1);
  }

  /** Leaves no free space on the disk. */
  fillDisk(): void {
    this.#disk.capacityBytes = this.#disk.usedBytes;
  }

  async close(): Promise<void> {
    await this.#store?.close();
  }

  /** Runs the timers that drive the steps of a task, until it ends. @param pauseMs The time between two steps. */
  async #driven(task: Promise<unknown>, pauseMs = 0): Promise<void> {
    let isOver = false;
    const ended = task.finally(() => {
      isOver = true;
    });
    while (!isOver) await this.clock.advance(pauseMs);
    await ended;
  }
}

/** A file system whose syncs complete in the next microtask. */
class PromptFileSystem extends SimFileSystem {
  override beginSync(finish: () => void): void {
    queueMicrotask(finish);
  }
}
