import type { Attempt, JobResponse } from '@holdfast/contract';
import { formatNoun } from '../../../format/number.js';
import { jobText } from '../job-text.js';
import { lengthOf, type Span } from './time-axis.js';

type Job = JobResponse['job'];
type Step = NonNullable<JobResponse['stepTimes']>[number];

/** A shorter wait for an attempt does not get a row of its own. */
const NOTABLE_WAIT_MS = 1000;
const IN_QUEUE = 'in the queue';
const WAIT_NOTES = { receive: 'message', sleep: 'sleep', spawn: 'other jobs' } as const;

export interface TimeRow extends Span {
  readonly label: string;
  /** Says in words what the colour shows. */
  readonly note?: string | undefined;
  readonly tone: 'waiting' | 'running' | 'completed' | 'failed' | 'stopped';
  /** The parts of the row in which a worker had the job. */
  readonly runs: readonly (Span & { readonly tone?: TimeRow['tone'] })[];
  /** The duration of a step with a callback excludes its backoffs, and is absent if that was not recorded. */
  readonly step?: Step & { readonly durationMs?: number };
  /** The latest run of an attempt. */
  readonly attempt?: Job['attemptLog'][number];
  /** The waits before an attempt that are drawn in its row. */
  readonly waits?: readonly TimeRow[];
}

const ATTEMPT_TONES: Readonly<Record<Attempt['outcome'], TimeRow['tone']>> = {
  running: 'running',
  completed: 'completed',
  failed: 'failed',
  leaseExpired: 'failed',
  processEnded: 'failed',
  released: 'running',
  cancelled: 'stopped',
};

/** A job's waits, latest attempts and steps, in the order in which they began. */
export function timeRows({ job, stepTimes = [] }: JobResponse, nowMs: number, attemptsMax = Number.POSITIVE_INFINITY) {
  const isFinished = job.state === 'completed' || job.state === 'dead' || job.state === 'cancelled';
  const endMs = isFinished ? job.updatedAtMs : nowMs;
  const attempts = attemptRows(job, endMs);
  const rows = attempts.map((attempt, index) => [...waitRows(job, attempts[index - 1], attempt.fromMs), attempt]);
  // If the store has dropped the earliest runs, the time before the first known run must not be shown as a wait.
  const first = job.attemptLog[0];
  if (first && (first.attempt > 1 || (stepTimes[0]?.endedAtMs ?? endMs) < first.startedAtMs)) rows[0] = [attempts[0]!];
  const runs = attempts.flatMap((attempt) => attempt.runs);
  const all = [
    ...rows.slice(-attemptsMax).flat(),
    ...(job.state === 'completed' ? [] : waitRows(job, attempts.at(-1), endMs)),
    ...stepTimes.map((step) => stepRow(step, job, runs, endMs)),
  ];
  return {
    rows: all.toSorted((a, b) => a.fromMs - b.fromMs),
    omittedAttempts: Math.max(0, attempts.length - attemptsMax),
  };
}

/** Moves backoffs and brief waits into the row of the attempt that follows them. */
export function withWaitsInAttempts(rows: readonly TimeRow[]): TimeRow[] {
  const shown: TimeRow[] = [];
  let waits: TimeRow[] = [];
  for (const row of rows) {
    if (row.step) shown.push(row);
    else if (row.attempt === undefined) waits.push(row);
    else {
      const isRetry = row.attempt.attempt > 1;
      const isNotable = (wait: TimeRow) => lengthOf(wait) >= NOTABLE_WAIT_MS && (!isRetry || wait.note === IN_QUEUE);
      const ownRows = waits.findLastIndex(isNotable) + 1;
      shown.push(...waits.slice(0, ownRows), { ...row, waits: waits.slice(ownRows) });
      waits = [];
    }
  }
  return [...shown, ...waits];
}

/** A run that ends in a release, such as the wait of a step, is continued by the next run of the same attempt. */
function attemptRows({ attemptLog, state }: Job, endMs: number): TimeRow[] {
  const rows: TimeRow[] = [];
  for (const [index, attempt] of attemptLog.entries()) {
    const { outcome, startedAtMs, chunkSize } = attempt;
    const endedAtMs = runEndMs(attempt) ?? endMs;
    const earlier = attemptLog[index - 1]?.outcome === 'released' ? rows.pop() : undefined;
    const status = outcome === 'released' && state === 'cancelled' ? state : outcome;
    const note = jobText.outcomes[status];
    rows.push({
      attempt,
      label: jobText.attempt(attempt.attempt),
      note: chunkSize === undefined ? note : `chunk ${note}`,
      tone: ATTEMPT_TONES[status],
      fromMs: earlier?.fromMs ?? startedAtMs,
      toMs: outcome === 'released' ? endMs : endedAtMs,
      runs: [...(earlier?.runs ?? []), { fromMs: startedAtMs, toMs: endedAtMs }],
    });
  }
  return rows;
}

/** A run whose lease was lost ended with its worker's last sign of life, however late the store noticed. */
function runEndMs({ outcome, startedAtMs, endedAtMs, error }: Job['attemptLog'][number]): number | undefined {
  const isLost = outcome === 'processEnded' || outcome === 'leaseExpired';
  return isLost && error?.lastSeenAtMs !== undefined ? Math.max(startedAtMs, error.lastSeenAtMs) : endedAtMs;
}

/** A job keeps only its latest due time, so an earlier wait cannot be divided into a delay and a time in the queue. */
function waitRows(job: Job, previous: TimeRow | undefined, toMs: number): TimeRow[] {
  const endMs = previous?.toMs ?? job.enqueuedAtMs;
  const sinceMs = Math.max(endMs, previous?.attempt?.endedAtMs ?? 0);
  const retry = job.acts.find(({ act, atMs }) => act === 'redrive' && atMs >= sinceMs && atMs <= toMs);
  const fromMs = retry?.atMs ?? sinceMs;
  const isDueKnown = job.runAtMs <= toMs || job.attemptLog.every(({ startedAtMs }) => startedAtMs < toMs);
  const dueMs = Math.min(Math.max(job.runAtMs, fromMs), toMs);
  const wait = (note: string | undefined, fromMs: number, toMs: number): TimeRow[] =>
    toMs > fromMs ? [{ label: 'Waiting', note, tone: 'waiting', fromMs, toMs, runs: [] }] : [];
  // Nor is it recorded when a job of a flow stopped waiting for its dependencies.
  const mayBeBlocked = job.suspended || (previous === undefined && job.noticeTag !== undefined);
  return [
    ...wait('until noticed', endMs, sinceMs),
    ...wait('as a dead letter', sinceMs, fromMs),
    ...(isDueKnown && !mayBeBlocked
      ? [...wait(previous && !retry ? 'in backoff' : 'until due', fromMs, dueMs), ...wait(IN_QUEUE, dueMs, toMs)]
      : wait(undefined, fromMs, toMs)),
  ];
}

function stepRow(step: Step, job: Job, jobRuns: readonly Span[], endMs: number): TimeRow {
  const { name: label, kind, state, startedAtMs: fromMs, endedAtMs: toMs = endMs, failures } = step;
  const row = { label, fromMs, toMs, step, note: failureNote(state, failures) };
  const lasting = (spans: readonly Span[]) => ({ ...row, step: { ...step, durationMs: totalMs(spans) } });
  if (kind !== 'run' && kind !== 'transaction')
    return { ...lasting([row]), note: WAIT_NOTES[kind], tone: 'waiting', runs: [] };
  if (step.runs !== undefined) return { ...row, ...recordedRuns(step, endMs) };
  const runs = jobRuns
    .map((run) => ({ fromMs: Math.max(fromMs, run.fromMs), toMs: Math.min(toMs, run.toMs) }))
    .filter((run) => run.toMs >= run.fromMs);
  // Without recorded runs, failed attempts cannot be distinguished from backoffs or from the attempt that succeeded.
  if (failures || state === 'failed') return { ...row, tone: state === 'completed' ? 'stopped' : 'failed', runs };
  if (state === 'completed') {
    const spans = runs.length > 1 ? runs : [row];
    return { ...lasting(spans), tone: state, runs: spans };
  }
  if (job.state === 'leased') return { ...lasting(runs), note: 'running', tone: 'running', runs };
  return { ...row, note: 'interrupted', tone: 'stopped', runs };
}

function recordedRuns(step: Step, endMs: number): Pick<TimeRow, 'tone' | 'runs' | 'step' | 'note'> {
  const { state, runs = [], runMs = 0, runningSinceMs } = step;
  const ended = runs.map(({ startedAtMs: fromMs, endedAtMs: toMs, failed }, index) => {
    const tone = state === 'completed' && index === runs.length - 1 ? state : 'stopped';
    return { fromMs, toMs, tone: failed ? 'failed' : tone } as const;
  });
  const running =
    runningSinceMs === undefined ? [] : [{ fromMs: runningSinceMs, toMs: endMs, tone: 'running' } as const];
  // The retry of a dead job resets the count of failures, but keeps the runs.
  const failures = Math.max(step.failures ?? 0, runs.filter(({ failed }) => failed).length);
  return {
    note: [running.length > 0 && 'running', failureNote(state, failures)].filter(Boolean).join(', '),
    tone: 'waiting',
    runs: [...ended, ...running],
    step: { ...step, durationMs: runMs + totalMs(running) },
  };
}

/** Distinguishes a step that gave up from one that failed and then completed. */
function failureNote(state: Step['state'], failures = 0): string | undefined {
  if (state === 'failed') return failures > 1 ? `failed ${formatNoun(failures, 'time')}` : 'failed';
  return failures > 0 ? formatNoun(failures, 'failure') : undefined;
}

function totalMs(spans: readonly Span[]): number {
  return spans.reduce((sum, span) => sum + lengthOf(span), 0);
}
