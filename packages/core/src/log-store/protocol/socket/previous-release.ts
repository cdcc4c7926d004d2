// Converts the calls and results that cross a socket to or from a process of release 0.5.0, whose `Hello` and greeting
// lack `knowsFacts`. Delete this file together with write-for-previous.ts in the contract package.

import type { JobDetail, JobEnd, JobError } from '@holdfast/contract';
import {
  BUILT_IN_LEVELS,
  backoffForPrevious,
  DEFAULT_BACKOFF,
  errorForPrevious,
  headersForPrevious,
  readEarlierError,
  readJobFacts,
  UNRECORDED_LEVELS,
} from '@holdfast/contract/internal';
import type { EngineCommit, EngineJobs, JobAction, JobExtras } from '../../engine/engine-calls.js';
import type { CallResult } from '../messages.js';
import { shapeAt } from '../shape-column.js';
import type { CallName } from '../store-calls.js';
import type { ClaimedBatch, FailBatch } from '../store-messages.js';

interface Conversion {
  facts(job: Parameters<typeof headersForPrevious>[0], levels: number): Pick<JobExtras, 'headers' | 'meta'>;
  error(error: JobError): JobError;
}

export const FROM_PREVIOUS: Conversion = {
  facts: ({ headers }) => readJobFacts(UNRECORDED_LEVELS, headers),
  error: readEarlierError,
};

export const FOR_PREVIOUS: Conversion = {
  facts(job, levels) {
    const headers = headersForPrevious(job, levels);
    return headers === undefined ? {} : { headers };
  },
  error: errorForPrevious,
};

/** Never changes `args`, which may be sent to another owner later. @throws TypeError if they are malformed */
export function convertedArgs(method: CallName, args: unknown, to: Conversion): unknown {
  if (method === 'enqueue') return convertedJobs(args as EngineJobs, to);
  if (method === 'commit') return [convertedCommit((args as [EngineCommit])[0], to)];
  if (method === 'fail') return { ...(args as FailBatch), errors: (args as FailBatch).errors.map(to.error) };
  if (method !== 'act') return args;
  const [action, ...rest] = args as [JobAction, ...unknown[]];
  if (action.kind !== 'end' || action.ending.state !== 'dead') return args;
  const errors = Object.entries(action.ending.errors).map(([id, error]) => [id, to.error(error)]);
  return [{ ...action, ending: { ...action.ending, errors: Object.fromEntries(errors) } }, ...rest];
}

export function convertedResults(
  results: readonly CallResult[],
  methodOf: (call: number) => CallName | undefined,
  to: Conversion,
): CallResult[] {
  return results.map((one) =>
    one.error !== undefined || one.result === undefined
      ? one
      : { call: one.call, result: convertedResult(methodOf(one.call), one.result, to) },
  );
}

function convertedResult(method: CallName | undefined, result: unknown, to: Conversion): unknown {
  if (method === 'claim') return convertedJobs(result as ClaimedBatch, to);
  if (method === 'job') return convertedDetail(result as JobDetail, to);
  if (method !== 'waitForEnd') return result;
  const end = result as JobEnd;
  return 'lastError' in end && end.lastError !== undefined ? { ...end, lastError: to.error(end.lastError) } : end;
}

function convertedJobs<Jobs extends Pick<EngineJobs, 'shapes' | 'payloads' | 'extras'>>(
  jobs: Jobs,
  to: Conversion,
): Jobs {
  const shapes = {
    ...jobs.shapes,
    shapes: jobs.shapes.shapes.map((one) => ({
      ...one,
      backoff: backoffForPrevious(one.backoff),
      levels: UNRECORDED_LEVELS,
    })),
  };
  const hasLevels = jobs.shapes.shapes.some(({ levels = BUILT_IN_LEVELS }) => levels !== BUILT_IN_LEVELS);
  const length = hasLevels ? jobs.payloads.lengths.length : (jobs.extras?.length ?? 0);
  const extras = Array.from({ length }, (_, index) => {
    const { maxAttempts, backoff, levels } = shapeAt(jobs.shapes, index);
    const { headers, meta, ...kept } = jobs.extras?.[index] ?? {};
    const facts = to.facts({ maxAttempts, backoff, timeoutMs: kept.timeoutMs, headers, meta }, levels);
    const converted = { ...kept, ...facts };
    return Object.keys(converted).length === 0 ? undefined : converted;
  });
  return { ...jobs, shapes, extras: extras.some(Boolean) ? extras : undefined };
}

function convertedCommit(change: EngineCommit, to: Conversion): EngineCommit {
  const decide = change.decide?.map((one) => (one.to === 'fail' ? { ...one, error: to.error(one.error) } : one));
  return { ...change, jobs: change.jobs && convertedJobs(change.jobs, to), ...(decide && { decide }) };
}

function convertedDetail(job: JobDetail, to: Conversion): JobDetail {
  const { headers: _headers, meta: _meta, runMeta: _runMeta, levels = BUILT_IN_LEVELS, ...kept } = job;
  return {
    ...kept,
    ...to.facts({ backoff: DEFAULT_BACKOFF, ...job }, levels),
    ...(job.backoff && { backoff: backoffForPrevious(job.backoff) }),
    ...(to === FROM_PREVIOUS && { levels: UNRECORDED_LEVELS }),
    attemptLog: job.attemptLog.map((one) => (one.error === undefined ? one : { ...one, error: to.error(one.error) })),
  };
}
