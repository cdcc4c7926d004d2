import type { CheckReport } from '../history/check-report.js';
import { HistoryChecker } from '../history/history-checker.js';
import type { HistoryEvent, ProcessEnded } from '../history/history-event.js';
import type { CheckOptions } from '../history/ledger.js';
import { Child, type ChildEnd, type ChildOptions } from './child-process.js';
import { JournalReader } from './journal-reader.js';
import { monotonicMs } from './monotonic.js';
import { EXIT_UNCLOSED, type ProcessPlan } from './process-plan.js';

export interface StoreRunnerOptions {
  readonly directory: string;
  /** Must be outside `directory`, on a disk that has no injected faults. */
  readonly journal: string;
  readonly segmentBytes: number;
  readonly liveJobsMax?: number;
  readonly diskReserveBytes?: number;
  /** Receives each journal event after its process has ended. */
  onEvent?(event: HistoryEvent): void;
  readonly check?: Partial<CheckOptions>;
}

export type ProcessRequest = Pick<ProcessPlan, 'what' | 'seed'> & Partial<Pick<ProcessPlan, 'ownEnd'>>;

const OLD_LEASES_TRIED = 5;
/** Retention by count only, because some scenarios change the clock. */
const ENDED = { count: 100, ageMs: null };
const RETENTION = { completed: ENDED, cancelled: ENDED, dead: { count: 10_000_000, ageMs: null } };
const LIVE_JOBS_MAX = 400;
const END_MS_MAX = 90_000;

/** Runs one store through a series of processes, and checks each against the history of all earlier ones. */
export class StoreRunner {
  /** Problems other than invariant violations, such as processes that exited unexpectedly. */
  readonly problems: string[] = [];
  /** When the latest process last reported a failed store; Infinity if it never did. */
  failedAtMs = Number.POSITIVE_INFINITY;
  readonly #options: StoreRunnerOptions;
  readonly #reader: JournalReader;
  readonly #checker: HistoryChecker;
  #round = 0;
  #lastCall = 0;
  #oldLeases: { readonly id: string; readonly token: string }[] = [];

  constructor(options: StoreRunnerOptions) {
    this.#options = options;
    this.#reader = new JournalReader(options.journal);
    this.#checker = new HistoryChecker(options.check);
  }

  get report(): CheckReport {
    return this.#checker.report;
  }

  get isPassing(): boolean {
    return this.problems.length === 0 && this.report.violations.length === 0;
  }

  start(order: ProcessRequest, options: ChildOptions = {}): Child {
    const { directory, journal, segmentBytes, diskReserveBytes } = this.#options;
    const plan: ProcessPlan = {
      ...order,
      directory,
      journal,
      segmentBytes,
      ...(diskReserveBytes === undefined ? {} : { diskReserveBytes }),
      round: ++this.#round,
      retention: RETENTION,
      liveJobsMax: this.#options.liveJobsMax ?? LIVE_JOBS_MAX,
      firstCall: this.#lastCall,
      oldLeases: this.#oldLeases,
    };
    return new Child('store-process.mjs', [JSON.stringify(plan)], options);
  }

  /** Waits for a process that is being killed or is closing normally. */
  async end(child: Child, how: ProcessEnded['how'], atMs = monotonicMs()): Promise<void> {
    const { code, errors } = await this.#endOf(child);
    const expected = how === 'exit' ? [0] : ['SIGKILL', EXIT_UNCLOSED];
    if (expected.includes(code)) this.#noteEnd(how, atMs);
    else this.#noteEnd(how, atMs, `ended (${code}): ${errors}`);
  }

  /** Waits for a process whose open may fail with an error code that starts with `code`. Returns whether it did. */
  async endOrFailToOpen(child: Child, code: string): Promise<boolean> {
    const end = await this.#endOf(child);
    const rejected = end.code === 1 && end.errors.includes(code);
    if (end.code === 0 || rejected) this.#noteEnd('exit', monotonicMs());
    else this.#noteEnd('exit', monotonicMs(), `ended (${end.code}): ${end.errors}`);
    return rejected;
  }

  /** Drains the store, reopens it to confirm that all jobs are finished, and runs the final checks. */
  async finish(seed: number, options: ChildOptions = {}): Promise<CheckReport> {
    await this.end(this.start({ what: 'drain', seed }, options), 'exit');
    await this.end(this.start({ what: 'inspect', seed }, options), 'exit');
    return this.#checker.finish();
  }

  async #endOf(child: Child): Promise<ChildEnd> {
    const tooLong = setTimeout(() => {
      this.problems.push(`Process ${child.pid} of round ${this.#round} has not ended after ${END_MS_MAX} ms.`);
      child.kill();
    }, END_MS_MAX);
    const end = await child.ended;
    clearTimeout(tooLong);
    return end;
  }

  #noteEnd(how: ProcessEnded['how'], atMs: number, problem?: string): void {
    if (problem !== undefined) this.problems.push(`The process of round ${this.#round} ${problem}`);
    for (const event of this.#reader.noteEnd({ event: 'ended', how, atMs })) this.#take(event);
  }

  #take(event: HistoryEvent): void {
    this.#checker.take(event);
    this.#options.onEvent?.(event);
    if ('call' in event) this.#lastCall = Math.max(this.#lastCall, event.call);
    if (event.event === 'health' && event.status === 'failed') this.failedAtMs = event.atMs;
    if (event.event === 'started') {
      this.failedAtMs = Number.POSITIVE_INFINITY;
      this.#oldLeases = [];
    }
    if (event.event !== 'claimed') return;
    this.#oldLeases.push(...event.jobs.map(({ id, token }) => ({ id, token })));
    this.#oldLeases = this.#oldLeases.slice(-OLD_LEASES_TRIED);
  }
}
