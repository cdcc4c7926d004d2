import assert from 'node:assert/strict';
import type { FailItem, LeasedJob, LeaseToken, RetryLimit } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import { LEASE_MS, type Scenario } from '../scenario.js';

/** A worker that waits this long for the store applies no limit. */
const READ_MS = LEASE_MS / 6;
const DEFAULT_LIMITS = { maxCrashes: 5, maxAttemptsWhenLate: 5 };
const NO_LIMITS = { maxCrashes: Number.POSITIVE_INFINITY, maxAttemptsWhenLate: Number.POSITIVE_INFINITY };

interface Claim extends LeasedJob {
  readonly atMs: number;
  readonly processTimeMs: number;
}

/** No retry passes a time limit, and a limit ends only the jobs to which it applies. */
export function retryLimits(cluster: Cluster): Feature {
  const { clock, model, scenario } = cluster;
  const claims = new Map<LeaseToken, Claim>();
  /** The first of each job's latest errors in a row. To stay on the safe side, a crash ends a row too. */
  const rows = new Map<ModelJob, { readonly startedAtMs: number; readonly failedAtMs: number }>();
  /** A worker does not pass on what its listeners throw. */
  const problems: string[] = [];
  const processTimeMs = (): number => cluster.processes.reduce((sum, { clock }) => sum + clock.monotonicMs(), 0);

  function onFailure({ id, token, then }: FailItem): void {
    const [job, claim] = [model.job(id), claims.get(token)!];
    const row = rows.get(job) ?? { startedAtMs: claim.atMs, failedAtMs: clock.now() };
    rows.set(job, row);
    // Gateway clients and the jobs of a chunk are retried at once.
    if (typeof then !== 'object' || then.retryInMs === 0 || job.hasOwnHandler) return;
    const endMs = row.failedAtMs + (job.stored.meta?.retryForMs ?? Number.POSITIVE_INFINITY);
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
          claims.set(job.token, { ...job, atMs: clock.now(), processTimeMs: processTimeMs() });
          if (job.attempt === 1 || job.crashes) rows.delete(model.job(job.id));
        }
      }
      if (method === 'fail') args[0].filter((_, index) => result[index] === 'ok').forEach(onFailure);
    },
    onHandlerCall(jobs) {
      for (const { id, attempt, headers = {} } of jobs) {
        const job = model.job(id);
        assert.deepEqual(
          { ...headers },
          job.stored.headers ?? {},
          `The handler of ${describe(job)} sees other headers.`,
        );
        const claim = job.lease && claims.get(job.lease.token);
        if (claim?.attempt !== attempt || processTimeMs() - claim.processTimeMs >= READ_MS || job.usesSteps) continue;
        const isStale = claim.atMs > job.expiresAtMs && (rows.get(job)?.startedAtMs ?? claim.atMs) <= job.expiresAtMs;
        const isLimited = job.stored.meta?.retryForMs || isLate(job, attempt - 1, scenario);
        assert(!(isStale && isLimited), `${describe(job)} is retried after its expiry.`);
      }
    },
  };
}

/** Whether a limit may end the retries of this job's steps. */
export function hasTimeLimit(job: ModelJob, scenario: Scenario): boolean {
  return Boolean(job.stored.meta?.retryForMs) || isLate(job, Number.POSITIVE_INFINITY, scenario);
}

function applies({ option }: RetryLimit, job: ModelJob, { attempt, crashes = 0 }: Claim, scenario: Scenario): boolean {
  if (option === 'retryForMs') return Boolean(job.stored.meta?.retryForMs);
  if (option === 'maxCrashes') return crashes >= (scenario.worker.maxCrashes ?? rootLimits(job, scenario).maxCrashes);
  return isLate(job, job.usesSteps ? Number.POSITIVE_INFINITY : attempt, scenario);
}

function isLate(job: ModelJob, failures: number, scenario: Scenario): boolean {
  const { stored, queue } = job;
  const { maxAttemptsWhenLate } = rootLimits(job, scenario);
  if (!Number.isFinite(maxAttemptsWhenLate) || (queue === 'hold' && stored.group !== undefined)) return false;
  const hasDeadline = stored.expiresInMs !== undefined || stored.meta?.schedule !== undefined;
  return hasDeadline && failures >= maxAttemptsWhenLate;
}

/** They apply only to a job whose call has not set `maxAttempts`, whatever its value. */
function rootLimits({ stored }: ModelJob, { root }: Scenario): typeof DEFAULT_LIMITS {
  if (stored.maxAttempts !== undefined) return NO_LIMITS;
  return root === undefined ? DEFAULT_LIMITS : { ...NO_LIMITS, maxAttemptsWhenLate: root.maxAttemptsWhenLate };
}
