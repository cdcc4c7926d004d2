import assert from 'node:assert/strict';
import type { FailItem, LeasedJob, LeaseToken, ReleaseItem, RetryLimit } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import { LEASE_MS, type Scenario } from '../scenario.js';

/** A worker that waits this long for the store applies no limit. */
const READ_MS = LEASE_MS / 6;
const DEFAULT_MAX_CRASHES = 5;
const TICK_FAILURES_MIN = 5;

interface Claim extends LeasedJob {
  readonly atMs: number;
}

/** No retry passes a time limit, and a limit ends only the jobs to which it applies. */
export function retryLimits(cluster: Cluster): Feature {
  const { clock, model, scenario } = cluster;
  const claims = new Map<LeaseToken, Claim>();
  /** When the first of each job's latest errors in a row occurred. To stay on the safe side, a crash ends a row too. */
  const rows = new Map<ModelJob, number>();
  /** A worker does not pass on what its listeners throw. */
  const problems: string[] = [];

  function onFailure({ id, token, then }: FailItem): void {
    const [job, claim] = [model.job(id), claims.get(token)!];
    const failedAtMs = rows.get(job) ?? clock.now();
    rows.set(job, failedAtMs);
    // Gateway clients and the jobs of a chunk are retried at once.
    if (typeof then !== 'object' || then.retryInMs === 0 || job.hasOwnHandler) return;
    const endMs = failedAtMs + (job.stored.meta?.retryForMs ?? Number.POSITIVE_INFINITY);
    assert(claim.atMs + then.retryInMs <= endMs, `${describe(job)} is retried beyond its retryForMs.`);
  }

  return {
    onWorker(worker) {
      worker.on('dead', ({ job: { id, token }, retryLimit }) => {
        const job = model.job(id);
        if (retryLimit !== undefined && !applies(retryLimit, job, claims.get(token || job.lease!.token)!, scenario))
          problems.push(`${describe(job)} was ended by ${retryLimit.option}, which does not apply to it.`);
      });
    },
    checkIdle: () => assert(problems.length === 0, problems[0]),
    onStatus(job, previous) {
      // A release takes the attempt back.
      if (previous === 'leased' && job.attempts !== claims.get(job.lease!.token)?.attempt) rows.delete(job);
    },
    onCall({ method, args, result }) {
      if (method === 'claim') {
        for (const job of result) {
          claims.set(job.token, { ...job, atMs: clock.now() });
          if (job.attempt === 1 || job.crashes) rows.delete(model.job(job.id));
        }
      }
      if (method === 'fail') args[0].filter((_, index) => result[index] === 'ok').forEach(onFailure);
    },
    onHandlerCall(jobs) {
      for (const { id, headers = {} } of jobs) {
        const job = model.job(id);
        assert.deepEqual(
          { ...headers },
          job.stored.headers ?? {},
          `The handler of ${describe(job)} sees other headers.`,
        );
      }
    },
  };
}

/** No handler is called for a job that has started in time, and has since passed its expiry. */
export function lateRetries(cluster: Cluster): Feature {
  const { clock, model } = cluster;
  const claims = new Map<LeaseToken, Claim & { readonly processTimeMs: number }>();
  /** When each job was first claimed since its enqueue or its last redrive. */
  const firstStartsMs = new Map<ModelJob, number>();
  /** The jobs that have been released for a time, as by a snooze, or by a shutdown after their expiry. */
  const mayResume = new Set<ModelJob>();
  const processTimeMs = (): number => cluster.processes.reduce((sum, { clock }) => sum + clock.monotonicMs(), 0);

  function onRestart(job: ModelJob): void {
    firstStartsMs.delete(job);
    mayResume.delete(job);
  }

  function onClaim(leased: LeasedJob): void {
    claims.set(leased.token, { ...leased, atMs: clock.now(), processTimeMs: processTimeMs() });
    firstStartsMs.getOrInsert(model.job(leased.id), clock.now());
    // A lease can expire between the record of a snooze and its release.
    if (leased.runMeta?.hasSnoozed) mayResume.add(model.job(leased.id));
  }

  function onRelease({ id, delayMs, hold }: ReleaseItem): void {
    const job = model.job(id);
    if (!hold && (delayMs !== undefined || clock.now() > job.expiresAtMs)) mayResume.add(job);
  }

  return {
    onStored: onRestart,
    onStatus(job, previous) {
      if (previous === 'dead') onRestart(job);
    },
    onCall({ method, args, result }) {
      if (method === 'claim') result.forEach(onClaim);
      if (method === 'release') args[0].filter((_, index) => result[index] === 'ok').forEach(onRelease);
    },
    onHandlerCall(jobs) {
      for (const { id, attempt } of jobs) {
        const job = model.job(id);
        const claim = job.lease && claims.get(job.lease.token);
        if (claim?.attempt !== attempt || processTimeMs() - claim.processTimeMs >= READ_MS || job.usesSteps) continue;
        const isStale = claim.atMs > job.expiresAtMs && firstStartsMs.get(job)! <= job.expiresAtMs;
        assert(!isStale || wouldHoldGroup(job) || mayResume.has(job), `${describe(job)} is retried after its expiry.`);
      }
    },
  };
}

/** Whether a limit may end the retries of this job's steps. */
export function hasTimeLimit({ stored: { meta } }: ModelJob): boolean {
  return Boolean(meta?.retryForMs) || meta?.expiresInMs !== undefined || meta?.schedule !== undefined;
}

function applies({ option }: RetryLimit, job: ModelJob, { attempt, crashes = 0 }: Claim, scenario: Scenario): boolean {
  const { meta } = job.stored;
  if (option === 'retryForMs') return Boolean(meta?.retryForMs);
  if (option === 'maxCrashes') return crashes >= (scenario.worker.maxCrashes ?? DEFAULT_MAX_CRASHES);
  if (wouldHoldGroup(job)) return false;
  if (option === 'expiresInMs') return meta?.expiresInMs !== undefined;
  return meta?.schedule !== undefined && (job.usesSteps || attempt >= TICK_FAILURES_MIN);
}

function wouldHoldGroup({ queue, stored }: ModelJob): boolean {
  return queue === 'hold' && stored.group !== undefined;
}
