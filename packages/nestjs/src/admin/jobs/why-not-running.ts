import type { JobDetail, JobStore, QueueSummary, StoreHealth, WhyReason, WorkerSummary } from '@holdfast/contract';

/** A worker counts as gone if it has no jobs, no pending claim, and has not been seen for this long. */
const ABSENT_MS = 60_000;

/** The state of the store, the queue and the workers that determines whether a job can run. */
export interface WhyFacts {
  readonly nowMs: number;
  readonly health: StoreHealth;
  readonly queue: QueueSummary | undefined;
  /** `undefined` if the store does not track workers. */
  readonly workers: readonly WorkerSummary[] | undefined;
}

export async function whyFacts(store: JobStore, job: JobDetail, nowMs: number): Promise<WhyFacts> {
  const isOver = job.state === 'completed' || job.state === 'dead' || job.state === 'cancelled';
  const [[queue], workers] = isOver
    ? [[], undefined]
    : await Promise.all([store.queues([job.queue]), store.workers?.()]);
  return { nowMs, health: store.health(), queue, workers };
}

/** Lists the reasons why a job is not running, most important first. For a running job, describes its lease. */
export function whyNotRunning(job: JobDetail, facts: WhyFacts): WhyReason[] {
  switch (job.state) {
    case 'leased':
      return leased(job);
    case 'scheduled':
      return [...down(facts), ...paused(facts), waiting(job)];
    case 'ready':
      return ready(job, facts);
    default:
      return [];
  }
}

function ready(job: JobDetail, facts: WhyFacts): WhyReason[] {
  const reasons = [...down(facts), ...paused(facts), ...workerReasons(job, facts)];
  const { ahead } = job;
  if (ahead !== undefined && ahead.value > 0) reasons.push({ kind: 'behind', jobs: ahead });
  return reasons.length === 0 ? [{ kind: 'next' }] : reasons;
}

function down({ health: { status, detail } }: WhyFacts): WhyReason[] {
  if (status === 'open' || status === 'full') return [];
  return [{ kind: 'storeDown', status, ...(detail === undefined ? {} : { detail }) }];
}

function paused({ queue }: WhyFacts): WhyReason[] {
  return queue?.paused === undefined ? [] : [{ kind: 'queuePaused', ...queue.paused }];
}

function waiting({ attempts, maxAttempts, runAtMs, lastError }: JobDetail): WhyReason {
  if (attempts === 0) return { kind: 'notDue', dueAtMs: runAtMs };
  const error = lastError === undefined ? {} : { error: lastError };
  return { kind: 'retry', attempts, maxAttempts, dueAtMs: runAtMs, ...error };
}

function workerReasons({ queue, name }: JobDetail, { workers, nowMs }: WhyFacts): WhyReason[] {
  if (workers === undefined) return [];
  const present = workers.filter(
    (worker) =>
      worker.queues.includes(queue) && (worker.waiting || worker.busy > 0 || nowMs - worker.lastSeenAtMs < ABSENT_MS),
  );
  const capable = present.filter(({ names }) => names === undefined || names.includes(name));
  if (capable.length === 0) return [{ kind: 'noHandler', queueWorkers: present.length }];
  if (capable.some(({ waiting: waits }) => waits) || capable.some(({ busy }) => busy === 0)) return [];
  return [{ kind: 'workersBusy', workers: capable.length, busy: capable.reduce((sum, { busy }) => sum + busy, 0) }];
}

function leased({ lease, attempts, maxAttempts }: JobDetail): WhyReason[] {
  if (lease === undefined) return [];
  const { worker, leasedAtMs, leaseMs, remainingMs } = lease;
  return [
    {
      kind: 'leased',
      worker,
      sinceMs: leasedAtMs,
      attempt: attempts,
      heartbeatAgeMs: Math.max(0, leaseMs - remainingMs),
      remainingMs,
      // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
      then: maxAttempts !== null && attempts >= maxAttempts ? 'dead' : 'scheduled',
    },
  ];
}
