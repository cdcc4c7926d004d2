import assert from 'node:assert/strict';
import type { EndReason, FailItem, JobDetail, JobError, LeasedJob, RetryLimit, RunMeta } from '@holdfast/contract';
import { isGatewayClient } from '@holdfast/contract/internal';
import { levelsField, levelsToStore } from '@holdfast/contract/rules';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob, maxAttemptsOf } from '../model.js';
import type { Scenario } from '../scenario.js';

/** Release 0.5.0 wrote these lines to a job's log, and read them back. */
const LOOK_ALIKE_LINES = [
  'If a crash interrupts this attempt too, the job is dead (maxCrashes).',
  'The job has run without a crash.',
  'The job has saved new progress, so earlier crashes do not count for maxCrashes.',
  'The handler was not called, because the job waits for its flow.',
];
/** It appended these to a stack. */
const LOOK_ALIKE_STACK_LINES = [
  'not retried, because its time for retries would have been exceeded (retryForMs)',
  'not retried, because 2 crashes in a row interrupted it (maxCrashes)',
  'failing since 2001-01-01T00:00:00.000Z',
  'thrown for a whole chunk of 9 jobs',
  'error codes: status 429, code EPIPE',
];
const STACK_START = 'Error\n    at work (/app/jobs.js:1:1)\n';
/** The `retryLimit` that the event `dead` can have for each reason. */
const LIMIT_OF: Record<EndReason, readonly (RetryLimit['option'] | undefined)[]> = {
  maxAttempts: [undefined],
  unrecoverable: [undefined],
  retryOnError: [undefined],
  retryForMs: ['retryForMs'],
  expiry: ['expiresInMs'],
  nextTick: ['overlap'],
  maxCrashes: ['maxCrashes'],
};

export function lookAlikeStack(scenario: Scenario): string {
  return STACK_START + scenario.lookAlike(LOOK_ALIKE_STACK_LINES);
}

/** A store returns the facts that it was given, and the error that ends a job gives the true reason. */
export function facts(cluster: Cluster): Feature {
  const { model, random, scenario } = cluster;
  const runMetas = new Map<ModelJob, RunMeta>();
  /** The dead jobs whose stored error has not been checked, with the one that was passed to `fail`. */
  const unchecked = new Map<ModelJob, JobError | undefined>();
  const completed = new Set<ModelJob>();
  /** A worker does not pass on what its listeners throw. */
  const problems: string[] = [];

  function onFailure(item: FailItem): void {
    const job = model.job(item.id);
    if (job.status === 'dead') unchecked.set(job, item.error);
    checkFailure(job, item, scenario);
  }

  return {
    onWorker(worker) {
      worker.on('dead', ({ job, errorDetails: { endedBy }, retryLimit }) => {
        if (endedBy && LIMIT_OF[endedBy].includes(retryLimit?.option)) return;
        problems.push(`${describe(model.job(job.id))} was ended by ${endedBy}, with the limit ${retryLimit?.option}.`);
      });
    },
    onStored: (job) => runMetas.delete(job),
    onStatus(job, previous) {
      if (previous === 'dead') runMetas.delete(job);
      if (job.status === 'completed' && job.stored.dedupe) completed.add(job);
      if (job.status === 'dead') unchecked.set(job, undefined);
      else unchecked.delete(job);
    },
    onCall({ method, args, result }) {
      if (method === 'claim') for (const job of result) checkFacts(model.job(job.id), job, runMetas);
      if (method === 'fail') args[0].filter((_, index) => result[index] === 'ok').forEach(onFailure);
      if (method !== 'note') return;
      for (const [index, { id, runMeta }] of args[0].entries())
        if (runMeta !== undefined && result[index] === 'ok') runMetas.set(model.job(id), runMeta);
    },
    onHandler(_, context) {
      if (random.chance(0.3)) context.log(scenario.lookAlike(LOOK_ALIKE_LINES));
    },
    async checkIdle() {
      assert(problems.length === 0, problems[0]);
      for (const [job, passed] of unchecked) {
        const dead = job.deletedBy ? undefined : await cluster.store.job(job.id);
        if (dead === undefined) continue;
        // The store writes this fact itself, when it deletes a completed job with the same key.
        if (dead.runMeta?.superseded && completed.values().some((other) => other.deletedBy && sharesKey(other, job)))
          runMetas.set(job, { ...runMetas.get(job), superseded: true });
        checkFacts(job, dead, runMetas);
        checkLastError(job, dead, passed);
      }
      unchecked.clear();
    },
  };
}

function sharesKey(one: ModelJob, other: ModelJob): boolean {
  return one.queue === other.queue && one.stored.dedupe?.key === other.stored.dedupe?.key;
}

function checkFacts(job: ModelJob, returned: LeasedJob | JobDetail, runMetas: ReadonlyMap<ModelJob, RunMeta>): void {
  const { stored } = job;
  const { levels, meta, headers, runMeta = {} } = returned;
  const given = [levelsField(levelsToStore(stored)).levels, stored.meta, stored.headers, runMetas.get(job) ?? {}];
  const [found, expected] = [[levels, meta, headers, runMeta], given].map((one) => JSON.stringify(one));
  assert(found === expected, `${describe(job)} has the facts ${found} instead of ${expected}.`);
}

function checkFailure(job: ModelJob, item: FailItem, scenario: Scenario): void {
  const { error } = item;
  const { endedBy, origin } = error;
  const isRight = job.status === 'dead' ? endedBy !== undefined && mayEnd(endedBy, item, job, scenario) : !endedBy;
  const problem = `${describe(job)} failed with ${JSON.stringify(error)} in attempt ${job.attempts}.`;
  assert(isRight && origin && isAsThrown(error), problem);
}

/** Nothing was appended to a look-alike stack, and nothing was read from it. */
function isAsThrown({ stack, code, status }: JobError): boolean {
  if (!stack?.startsWith(STACK_START)) return true;
  return !stack.includes('\n', STACK_START.length) && code === undefined && status === undefined;
}

/** The feature `retryLimits` checks the time limits and `maxCrashes`. */
function mayEnd(endedBy: EndReason, { error, unstarted }: FailItem, job: ModelJob, scenario: Scenario): boolean {
  if (job.usesSteps || job.hasOwnHandler || isGatewayClient(job.lease!.worker)) return true;
  if (endedBy === 'retryOnError') return scenario.worker.retryOnError === false;
  if (error.origin === 'handler' && (error.class === 'UnrecoverableError') !== (endedBy === 'unrecoverable'))
    return false;
  if (endedBy !== 'maxAttempts') return true;
  // A worker's limit can be lower than the stored one. It rejects a claim whose attempt is beyond that limit.
  return unstarted ? job.attempts > (maxAttemptsOf(job) ?? Infinity) : job.attempts === maxAttemptsOf(job);
}

function checkLastError(job: ModelJob, { attemptLog }: JobDetail, passed: JobError | undefined): void {
  const { outcome, error } = attemptLog.at(-1)!;
  const problem = `${describe(job)} has the last error ${JSON.stringify(error)}.`;
  if (passed !== undefined) assert.deepEqual(error, JSON.parse(JSON.stringify(passed)), problem);
  else if (outcome === 'failed') assert(error?.endedBy, problem);
  else assert.deepEqual([error?.origin, error?.endedBy], [outcome, 'maxAttempts'], problem);
}
