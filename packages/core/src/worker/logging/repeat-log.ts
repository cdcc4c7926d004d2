import type { Clock, JobError, TimerHandle } from '@holdfast/contract';
import { errorKind, errorSummary, formatDuration } from '@holdfast/contract/internal';
import { type Cause, LogPeriod } from './log-period.js';

const PERIOD_MS = 60_000;
const OCCASIONAL_MAX = 5;
const MESSAGE_LENGTH_MAX = 500;
/** Also matches file names and property paths, which then count as different messages of one kind. */
const HOST_NAME = /(?<![\w.-])(?:[a-z\d-]{1,63}\.){1,10}[a-z]{2,24}\b/gi;

export type LogEntry = [line: string, stack?: string | undefined];

/** It must escape what it writes, because names and errors can contain any character. */
export interface LineLogger {
  log(line: string): void;
  warn(line: string): void;
  error(line: string, stack?: string): void;
}

/** A line that an outage may repeat any number of times. */
export interface RepeatedLine {
  readonly level: keyof LineLogger;
  /** What a summary counts, in the singular, such as "failed attempt". */
  readonly noun: string;
  /** Tells kinds of one noun and error apart. */
  readonly kind?: string | undefined;
  /** Who is affected, such as a job name. */
  readonly subject?: string | undefined;
  readonly error?: JobError | undefined;
  /** A kind that occurs at most this often a minute has a line each time. Default: 5. */
  readonly occasionalMax?: number | undefined;
  entry(): LogEntry;
}

type RunInContext = (work: () => void) => void;

interface Scope {
  readonly name: string;
  readonly logger: LineLogger;
  readonly period: LogPeriod<RepeatedLine>;
  readonly startedAtMs: number;
  readonly timer: TimerHandle;
}

/** The logs that have omitted lines. They share one `exit` listener, because each worker can have a log. */
const unclosed = new Set<RepeatLog>();

function closeAll(): void {
  for (const log of unclosed) log.close();
}

/** Names each cause, and replaces its repeats with a count a minute. Each scope, such as a queue, has its own bound. */
export class RepeatLog {
  readonly #scopes = new Map<string, Scope>();
  readonly #clock: Clock;
  readonly #runInFreshContext: RunInContext;
  #isLimiting: boolean;

  constructor(clock: Clock, runInFreshContext: RunInContext, isLimiting = true) {
    this.#runInFreshContext = runInFreshContext;
    this.#clock = clock;
    this.#isLimiting = isLimiting;
  }

  /** Logs the line, or counts it. `scope` is a phrase for the summary, such as `the queue "mail"`. */
  write(scope: string, logger: LineLogger, line: RepeatedLine): void {
    const { level, occasionalMax = OCCASIONAL_MAX } = line;
    if (!this.#isLimiting || this.#periodOf(scope, logger).admits(causeOf(line), line, occasionalMax)) {
      log(logger, level, line.entry());
      return;
    }
    // An application can exit without closing.
    if (unclosed.size === 0) process.once('exit', closeAll);
    unclosed.add(this);
  }

  /** Counts an occurrence of `key`. Returns whether it has had at most `countMax` a minute. */
  isOccasional(scope: string, logger: LineLogger, key: string, countMax = OCCASIONAL_MAX): boolean {
    return !this.#isLimiting || this.#periodOf(scope, logger).isOccasional(key, countMax);
  }

  /** Logs the remaining counts. Later lines are all admitted, because nothing would log their count. */
  close(): void {
    this.#isLimiting = false;
    this.#runInFreshContext(() => {
      for (const scope of this.#scopes.values()) this.#end(scope);
    });
  }

  #periodOf(name: string, logger: LineLogger): LogPeriod<RepeatedLine> {
    // A count is about many jobs, so it must not be logged in the async context of this one.
    if (!this.#scopes.has(name)) this.#runInFreshContext(() => this.#start(name, logger, new LogPeriod()));
    return this.#scopes.get(name)!.period;
  }

  #start(name: string, logger: LineLogger, period: LogPeriod<RepeatedLine>): void {
    const timer = this.#clock.setTimer(PERIOD_MS, () => this.#end(scope), true);
    const scope: Scope = { name, logger, period, startedAtMs: this.#clock.monotonicMs(), timer };
    this.#scopes.set(name, scope);
  }

  #end({ name, logger, period, startedAtMs, timer }: Scope): void {
    const { summaries, others } = period.summarize();
    this.#clock.clearTimer(timer);
    this.#scopes.delete(name);
    if (this.#isLimiting && !period.isEmpty) this.#start(name, logger, new LogPeriod(period));
    if (this.#scopes.size === 0 && unclosed.delete(this) && unclosed.size === 0) process.off('exit', closeAll);
    const since = `in the last ${durationText(this.#clock.monotonicMs() - startedAtMs).replace(/^1 (?=\w+$)/, '')}`;
    for (const { count, latest, unnamed } of summaries) {
      const [example, stack] = (unnamed ?? latest).entry();
      const which = unnamed === undefined || unnamed === latest ? 'The latest' : 'Among them';
      const line = `${more(count, latest.noun)} of this kind ${since}. ${which}: ${example}`;
      log(logger, latest.level, unnamed === undefined ? [line] : [line, stack]);
    }
    if (others > 0) logger.warn(`Omitted ${more(others, 'line')} about ${name} ${since}, with other causes.`);
  }
}

export function durationText(ms: number): string {
  return formatDuration(ms, { inWords: ms >= 1000 });
}

function more(count: number, noun: string): string {
  return `${count} more ${noun}${count === 1 ? '' : 's'}`;
}

function log(logger: LineLogger, level: keyof LineLogger, [line, stack]: LogEntry): void {
  if (level === 'error' && stack !== undefined) logger.error(line, stack);
  else logger[level](line);
}

/** An origin is a class of error and the place that throws it. A kind also has its message, without the values. */
function causeOf({ noun, kind = '', subject = '', error }: RepeatedLine): Cause {
  if (error === undefined) return [noun, kind, subject, ''];
  const message = error.message.slice(0, MESSAGE_LENGTH_MAX).replace(HOST_NAME, 'host.name');
  const { errorClass, frame, fingerprint } = errorKind({ ...error, message });
  const summary = errorSummary(error.message).slice(0, MESSAGE_LENGTH_MAX);
  return [`${noun} ${errorClass} ${frame}`, `${kind} ${fingerprint}`, subject, summary];
}
