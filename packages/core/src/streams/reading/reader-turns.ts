import type { Clock } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { afterMicrotasks } from '../../runtime/delays.js';

/** How long readers may work in one turn of the event loop. */
const SLICE_MS = 5;
/** Reads of pages leave the store's other connections to polls and workers. */
const PAGE_READS_MAX = 4;

/** Callers that wait. Their jobs take turns, so that the many readers of one job do not delay that of another. */
class Line {
  readonly #byJob = new Map<object, Set<() => void>>();

  get isEmpty(): boolean {
    return this.#byJob.size === 0;
  }

  wait(job: object): Promise<void> {
    return new Promise((resolve) => this.#byJob.getOrInsertComputed(job, () => new Set()).add(resolve));
  }

  admitNext(): void {
    const [job, waiting] = this.#byJob.entries().next().value!;
    const admit = waiting.values().next().value!;
    waiting.delete(admit);
    this.#byJob.delete(job);
    if (waiting.size > 0) this.#byJob.set(job, waiting);
    admit();
  }
}

/** Shares the thread and the store among readers. A *live* reader had all values before the latest ones. */
export class ReaderTurns {
  readonly #clock: Clock;
  readonly #live = new Line();
  readonly #behind = new Line();
  readonly #forPages = new Line();
  #pageReads = 0;
  #isRunning = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves when a reader may decode and deliver one update. */
  take(job: object, isLive: boolean): Promise<void> {
    const turn = (isLive ? this.#live : this.#behind).wait(job);
    if (!this.#isRunning) void this.#run();
    return turn;
  }

  /** Limits the concurrent reads for readers that are behind. */
  async readPages<Result>(job: object, read: () => Promise<Result>): Promise<Result> {
    if (this.#pageReads < PAGE_READS_MAX) this.#pageReads++;
    else await this.#forPages.wait(job);
    try {
      return await read();
    } finally {
      if (this.#forPages.isEmpty) this.#pageReads--;
      else this.#forPages.admitNext();
    }
  }

  /** Live readers go first, but each kind has its own slice, so neither can starve the other. */
  async #run(): Promise<void> {
    this.#isRunning = true;
    while (!this.#live.isEmpty || !this.#behind.isEmpty) {
      await new Promise((resolve) => realTime.setImmediate(resolve));
      for (const line of [this.#live, this.#behind]) {
        const untilMs = this.#clock.monotonicMs() + SLICE_MS;
        while (!line.isEmpty && this.#clock.monotonicMs() < untilMs) {
          line.admitNext();
          await afterMicrotasks();
        }
      }
    }
    this.#isRunning = false;
  }
}
