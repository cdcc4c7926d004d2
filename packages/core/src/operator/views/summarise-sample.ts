import type {
  DurationPercentiles,
  JobNameStatistics,
  JobRow,
  QueueStatisticsResponse,
  QueueTimings,
  RecentError,
} from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import type { CompletedRun, QueueSample } from './queue-sample.js';

export type SampleSummary = Pick<QueueStatisticsResponse, 'sample' | 'timings' | 'names' | 'errors'>;

export function summariseSample(sample: QueueSample): SampleSummary {
  const { newest, completed, dead, retrying } = sample;
  return {
    sample: { newest: newest.length, completed: completed.length, dead: dead.length, retrying: retrying.length },
    ...(completed.length === 0 ? {} : { timings: timingsOf(completed) }),
    names: namesOf(sample),
    errors: errorsOf([...dead, ...retrying]),
  };
}

function timingsOf(runs: readonly CompletedRun[]): QueueTimings {
  const ends = runs.map(({ endedAtMs }) => endedAtMs);
  return {
    fromMs: Math.min(...ends),
    toMs: Math.max(...ends),
    wait: percentilesOf(runs.map(({ waitMs }) => waitMs)),
    run: percentilesOf(runs.map(({ runMs }) => runMs)),
  };
}

/** `durationsMs` must not be empty. */
function percentilesOf(durationsMs: readonly number[]): DurationPercentiles {
  const sorted = durationsMs.toSorted((a, b) => a - b);
  const at = (percent: number) => sorted[Math.ceil((sorted.length * percent) / 100) - 1]!;
  return { p50Ms: at(50), p95Ms: at(95), p99Ms: at(99), maxMs: at(100) };
}

function namesOf({ newest, completed }: QueueSample): JobNameStatistics[] {
  const names = new Set([...newest, ...completed].map(({ name }) => name));
  const statistics = [...names].map((name) => {
    const runsMs = completed.filter((run) => run.name === name).map(({ runMs }) => runMs);
    return {
      name,
      newest: newest.filter((job) => job.name === name).length,
      completed: runsMs.length,
      ...(runsMs.length === 0 ? {} : { run: percentilesOf(runsMs) }),
    };
  });
  return statistics.sort((a, b) => b.newest - a.newest || b.completed - a.completed || a.name.localeCompare(b.name));
}

function errorsOf(failed: readonly JobRow[]): RecentError[] {
  const groups = new Map<string, RecentError>();
  for (const { id, name, state, updatedAtMs, lastError } of failed.toSorted((a, b) => b.updatedAtMs - a.updatedAtMs)) {
    if (lastError === undefined) continue;
    const { fingerprint } = errorKind(lastError);
    const group = groups.get(fingerprint) ?? {
      dead: 0,
      retrying: 0,
      jobId: id,
      jobName: name,
      atMs: updatedAtMs,
      errorClass: lastError.class,
      message: lastError.message,
    };
    const counter = state === 'dead' ? 'dead' : 'retrying';
    groups.set(fingerprint, { ...group, [counter]: group[counter] + 1 });
  }
  return [...groups.values()];
}
