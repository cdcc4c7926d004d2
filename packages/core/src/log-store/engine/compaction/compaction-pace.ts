import type { Clock } from '@holdfast/contract';
import { CompactionDebt, URGENCY_MAX } from './compaction-debt.js';

/**
 * Smallest byte budget of a step. A concurrent enqueue waits for the step, and a frame of this size fits into the
 * preallocated space.
 */
const STEP_BYTES_MIN = 7 * 1024;
/** Largest regular byte budget, reached when the application writes faster than compaction moves. */
const STEP_BYTES_MAX = 256 * 1024;
/**
 * When compaction is behind, a step may run for as long as it was delayed, up to this limit. Otherwise long turns would
 * starve it.
 */
const SHARE_MS_MAX = 16;
/**
 * When the log is about to outgrow its bound, a step may run this many times as long as the application did before it,
 * up to `OUTRUN_MS_MAX`. That slows the application's writes to a rate that compaction can match.
 */
const OUTRUN_FACTOR = 4;
const OUTRUN_MS_MAX = 50;
/** After this long without application writes, steps grow, because no call is waiting for them. */
const QUIET_MS = 250;
const QUIET_STEP_BYTES = 128 * 1024;
/** Smallest time budget of a step. A step ends when its time is up, however little it has written. */
const STEP_MS_MIN = 0.25;
/** The usual speed of moving jobs. A job with a long history is far slower, because each entry is a separate read. */
const BYTES_PER_MS = 128 * 1024;
const SLOTS_PER_MS = 32 * 1024;
/** Slot budget charged for one chunk of metadata records. */
const METADATA_CHUNK_SLOTS = 512;
/** Overhead of the step's own frame. */
const OWN_FRAME_BYTES = 72;
/** Shortest pause after a step: the timer resolution. */
const PAUSE_MS_MIN = 1;
/** Unless compaction is urgent, the pause is this multiple of the step's duration, so it grows on a busy machine. */
const PAUSE_STEPS = 4;
const PAUSE_MS_MAX = 50;

/** The remaining time, bytes, jobs and slots of one compaction step. */
export class StepBudget {
  /** Live bytes that the step has cleared from old segments. Moving a job with a history writes more than this. */
  clearedBytes = 0;
  readonly #clock: Clock;
  readonly #endMs: number;
  #jobs: number;
  #bytes: number;
  #slots: number;

  constructor(clock: Clock, startMs: number, bytes: number, jobs: number, msMin: number) {
    const ms = Math.max(msMin, bytes / BYTES_PER_MS);
    this.#clock = clock;
    this.#endMs = startMs + ms;
    this.#jobs = jobs;
    this.#bytes = bytes;
    this.#slots = Math.floor(SLOTS_PER_MS * ms);
  }

  /** How many more slots the step may scan. */
  get slots(): number {
    return this.#slots;
  }

  scanned(slots: number): void {
    this.#slots -= slots;
  }

  moved(homeBytes: number, bytes: number): void {
    this.clearedBytes += homeBytes;
    this.#jobs--;
    this.#bytes -= bytes;
  }

  /** Charges one chunk of metadata records. */
  wroteMetadata(bytes: number): void {
    this.clearedBytes += bytes;
    this.#bytes -= bytes;
    this.#slots -= METADATA_CHUNK_SLOTS;
  }

  /** Whether any of the budgets is used up. */
  get isOver(): boolean {
    return this.#jobs <= 0 || this.#bytes <= 0 || this.#slots <= 0 || this.#clock.monotonicMs() >= this.#endMs;
  }
}

/**
 * Sizes compaction steps. Steps are short by default, so that calls waiting for the disk barely notice them, and grow
 * when the application would outrun compaction. Work that did not fit into a step carries over to the next.
 */
export class CompactionPace {
  readonly #clock: Clock;
  readonly #stepJobs: number;
  /** The log's `appendedBytes` at the end of the last step. */
  #appendedBytes = 0;
  #othersAtMs = 0;
  #startMs = 0;
  #isUrgent = false;
  /** `undefined` while compaction is idle, because writes incur no debt then. */
  #debt: CompactionDebt | undefined;

  constructor(clock: Clock, stepJobs: number) {
    this.#clock = clock;
    this.#stepJobs = stepJobs;
  }

  /**
   * @param urgency Target compaction rate, as a multiple of the application's write rate.
   * @param lateMs Time since the step was due.
   */
  begin(startMs: number, appendedBytes: number, urgency: number, lateMs: number): StepBudget {
    const others = appendedBytes - this.#appendedBytes - OWN_FRAME_BYTES;
    if (others > 0) this.#othersAtMs = startMs;
    const isQuiet = startMs - this.#othersAtMs >= QUIET_MS;
    this.#debt?.incur(Math.max(0, others), urgency, startMs);
    const owed = this.#debt?.bytes ?? 0;
    const wanted = Math.max(others * Math.max(1, urgency), owed);
    const share = Math.min(owed, Math.min(lateMs, SHARE_MS_MAX) * BYTES_PER_MS);
    const most = Math.max(STEP_BYTES_MAX, share);
    const bytes = isQuiet ? QUIET_STEP_BYTES : Math.min(Math.max(STEP_BYTES_MIN, wanted), most);
    this.#startMs = startMs;
    this.#isUrgent = bytes > STEP_BYTES_MIN;
    const isOutrun = !isQuiet && urgency >= URGENCY_MAX && owed > STEP_BYTES_MAX;
    const msMin = isOutrun ? Math.min(OUTRUN_FACTOR * (lateMs + PAUSE_MS_MIN), OUTRUN_MS_MAX) : STEP_MS_MIN;
    return new StepBudget(this.#clock, startMs, bytes, this.#stepJobs, msMin);
  }

  /** Returns the monotonic time of the next step. */
  end(appendedBytes: number, { clearedBytes }: StepBudget, hasMore: boolean): number {
    this.#debt = hasMore ? (this.#debt ?? new CompactionDebt()) : undefined;
    this.#debt?.pay(clearedBytes);
    this.#appendedBytes = appendedBytes;
    const nowMs = this.#clock.monotonicMs();
    const pauseMs = this.#isUrgent ? 0 : (nowMs - this.#startMs) * PAUSE_STEPS;
    return nowMs + Math.min(Math.max(PAUSE_MS_MIN, pauseMs), PAUSE_MS_MAX);
  }
}
