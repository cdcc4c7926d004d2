import type { Clock, TimerHandle } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';

/** Beyond this, the subject that has been quiet for longest is summarized early, and forgotten. */
const SUBJECTS_MAX = 1000;

export interface RepeatLimit {
  /** How many lines a subject gets before it is only counted. */
  readonly lines: number;
  readonly periodMs: number;
  /** A subject gets its lines again after a period in which it occurred at most this often. */
  readonly calmCount: number;
}

/** An occasional error always has a line. A frequent one has five, and then a count a minute until it is rare again. */
const ERRORS: RepeatLimit = { lines: 5, periodMs: 60_000, calmCount: 5 };

/** Logs how many lines were omitted in the last `elapsedMs`. */
type Summarize = (count: number, elapsedMs: number) => void;

type RunInContext = (work: () => void) => void;

interface Subject {
  readonly key: string;
  readonly limit: RepeatLimit;
  linesLeft: number;
  /** The rest describes the current period. */
  startedAtMs: number;
  count: number;
  omitted: number;
  summarize?: Summarize | undefined;
  timer?: TimerHandle;
}

/** The logs that have omitted lines. They share one `exit` listener, because each worker can have a log. */
const unclosed = new Set<RepeatLog>();

function closeAll(): void {
  for (const log of unclosed) log.close();
}

/** Replaces lines that repeat with counts. Each subject has a limit of its own, so that none can hide another. */
export class RepeatLog {
  readonly #subjects = new LruMap<string, Subject>(SUBJECTS_MAX, (subject) => this.#forget(subject));
  /** The subjects that have omitted lines. */
  readonly #unsummarized = new Set<Subject>();
  readonly #clock: Clock;
  readonly #runInFreshContext: RunInContext;
  #isLimiting: boolean;

  constructor(clock: Clock, runInFreshContext: RunInContext, isLimiting = true) {
    this.#runInFreshContext = runInFreshContext;
    this.#clock = clock;
    this.#isLimiting = isLimiting;
  }

  /**
   * Returns whether the caller should log its line.
   * @param summarize Is called at the end of the period, if this was the last line that was omitted.
   */
  admits(key: string, summarize?: Summarize, limit = ERRORS): boolean {
    if (!this.#isLimiting) return true;
    const subject = this.#subjects.get(key) ?? this.#add(key, limit);
    subject.count++;
    if (subject.linesLeft-- > 0) return true;
    subject.omitted++;
    subject.summarize = summarize;
    // An application can exit without closing.
    if (unclosed.size === 0) process.once('exit', closeAll);
    unclosed.add(this);
    this.#unsummarized.add(subject);
    return false;
  }

  /** Logs the remaining counts. Later lines are all admitted, because nothing would log their count. */
  close(): void {
    this.#isLimiting = false;
    this.#runInFreshContext(() => this.#subjects.clear());
  }

  #add(key: string, limit: RepeatLimit): Subject {
    const subject: Subject = { key, limit, linesLeft: limit.lines, startedAtMs: 0, count: 0, omitted: 0 };
    // A count is about many jobs, so it must not be logged in the async context of this one.
    this.#runInFreshContext(() => {
      this.#subjects.set(key, subject, 1);
      this.#startPeriod(subject);
    });
    return subject;
  }

  #startPeriod(subject: Subject): void {
    subject.startedAtMs = this.#clock.monotonicMs();
    subject.count = 0;
    subject.timer = this.#clock.setTimer(subject.limit.periodMs, () => this.#endPeriod(subject), true);
  }

  #endPeriod(subject: Subject): void {
    this.#summarize(subject);
    if (subject.count <= subject.limit.calmCount) this.#subjects.delete(subject.key);
    else this.#startPeriod(subject);
  }

  #forget(subject: Subject): void {
    if (subject.timer !== undefined) this.#clock.clearTimer(subject.timer);
    this.#summarize(subject);
  }

  #summarize(subject: Subject): void {
    if (!this.#unsummarized.delete(subject)) return;
    if (this.#unsummarized.size === 0) unclosed.delete(this);
    if (unclosed.size === 0) process.off('exit', closeAll);
    const { omitted, summarize, startedAtMs } = subject;
    subject.omitted = 0;
    subject.summarize = undefined;
    summarize?.(omitted, this.#clock.monotonicMs() - startedAtMs);
  }
}
