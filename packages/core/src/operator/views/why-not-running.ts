import type {
  JobDetail,
  JobFlow,
  JobRow,
  JobStep,
  JobStore,
  LimitReason,
  QueueSummary,
  StoreHealth,
  WhyReason,
  WorkerSummary,
} from '@holdfast/contract';
import { knownWorkers } from '@holdfast/contract/internal';
import { readUnavailableWorkers, type UnavailableWorkers } from '../../history/current-work.js';
import { stillPaused } from '../../history/paused-workers.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { handlesName, presentWorkers } from '../../worker/present-workers.js';
import type { LimitReader } from './limit-reader.js';

/** The state of the store, the queue and the workers that determines whether a job can run. */
export interface WhyFacts {
  readonly nowMs: number;
  readonly health: StoreHealth;
  readonly queue: QueueSummary | undefined;
  /** `undefined` if the store does not track workers. */
  readonly workers: readonly WorkerSummary[] | undefined;
  /** Read only for a ready job. */
  readonly unavailable?: UnavailableWorkers | undefined;
  readonly limits: readonly LimitReason[];
  /** Whether the job or others in its queue have groups. Read only for a ready job. */
  readonly hasGroups: boolean;
  readonly flow?: JobFlow;
  readonly steps?: readonly JobStep[] | undefined;
}

export async function whyFacts(store: JobStore, reader: LimitReader, job: JobDetail, nowMs: number): Promise<WhyFacts> {
  const isWaiting = job.state === 'scheduled' || job.state === 'ready';
  const [[queue], workers, limits = [], hasGroups = false, unavailable] = isWaiting
    ? await Promise.all([
        store.queues([job.queue]),
        knownWorkers(store),
        new Limits(store).explain(job),
        job.state === 'ready' && isAmongGroups(reader, job),
        job.state === 'ready' ? readUnavailableWorkers(store, job, nowMs) : undefined,
      ])
    : [[]];
  return { nowMs, health: store.health(), queue, workers, limits, hasGroups, unavailable };
}

async function isAmongGroups(reader: LimitReader, { queue, group }: JobDetail): Promise<boolean> {
  return group !== undefined || ((await reader.unredactedGroups({ queue, limit: 1 })).groups[0]?.waiting ?? 0) > 0;
}

/** Lists the reasons why a job is not running, most important first. For a running job, describes its lease. */
export function whyNotRunning(job: JobDetail, facts: WhyFacts): WhyReason[] {
  switch (job.state) {
    case 'leased':
      return leased(job);
    case 'scheduled':
      return scheduled(job, facts);
    case 'ready':
      return ready(job, facts);
    default:
      return [];
  }
}

/** Whether a scheduled job should have become ready, which in a database takes a running process. */
export function isOverdue(job: JobRow, queue: QueueSummary | undefined, nowMs: number): boolean {
  return job.state === 'scheduled' && !job.suspended && queue?.overdue !== undefined && job.runAtMs <= nowMs;
}

function scheduled(job: JobDetail, facts: WhyFacts): WhyReason[] {
  const stops = [...down(facts), ...paused(facts)];
  if (!isOverdue(job, facts.queue, facts.nowMs)) return [...stops, ...waiting(job, facts), ...facts.limits];
  const ended = waiting(job, facts).filter(({ kind }) => kind !== 'notDue');
  const overdue = { kind: 'overdue', dueAtMs: job.runAtMs } as const;
  return [...stops, overdue, ...ended, ...facts.limits, ...workerReasons(job, facts)];
}

function ready(job: JobDetail, facts: WhyFacts): WhyReason[] {
  const reasons: WhyReason[] = [
    ...down(facts),
    ...paused(facts),
    ...facts.limits,
    ...workerReasons(job, facts),
    ...place(job, facts),
  ];
  if (reasons.length === 0) reasons.push({ kind: 'next' });
  return facts.workers === undefined ? [...reasons, { kind: 'workersUnknown' }] : reasons;
}

/** `ahead` ignores turns, so in a queue with groups it says nothing about when the job starts. */
function place({ ahead }: JobDetail, { queue, limits, hasGroups }: WhyFacts): WhyReason[] {
  if (!hasGroups) return ahead !== undefined && ahead.value > 0 ? [{ kind: 'behind', jobs: ahead }] : [];
  return limits.length === 0 && queue?.counts.ready !== 1 ? [{ kind: 'awaitsTurn' }] : [];
}

function down({ health: { status, detail } }: WhyFacts): WhyReason[] {
  if (status === 'open' || status === 'full') return [];
  return [{ kind: 'storeDown', status, ...(detail === undefined ? {} : { detail }) }];
}

function paused({ queue }: WhyFacts): WhyReason[] {
  return queue?.paused === undefined ? [] : [{ kind: 'queuePaused', ...queue.paused }];
}

function waiting(job: JobDetail, { nowMs, flow, steps = [] }: WhyFacts): WhyReason[] {
  if (!job.suspended) return [awaitedStep(job, steps) ?? due(job)];
  return [...awaitedJobs(job, flow), ...(job.runAtMs > nowMs ? [due(job)] : [])];
}

/** A job that failed before it returned to its wait is delayed by its backoff instead. */
function awaitedStep({ attemptLog }: JobDetail, steps: readonly JobStep[]): WhyReason | undefined {
  const step = steps.findLast(({ state }) => state === 'waiting');
  if (step === undefined || (attemptLog.at(-1)?.outcome ?? 'released') !== 'released') return undefined;
  const { name, kind, untilMs } = step;
  return { kind: 'waitsInStep', step: name, stepKind: kind, ...(untilMs !== undefined && { untilMs }) };
}

function awaitedJobs({ follows }: JobDetail, place: JobFlow | undefined): WhyReason[] {
  if (follows !== undefined) return [{ kind: 'followsJob', jobId: follows }];
  if (place?.waitsFor === undefined) return [];
  const { sealByMs } = place.flow;
  return [{ kind: 'waitsForDependencies', ...place.waitsFor, ...(sealByMs === undefined ? {} : { sealByMs }) }];
}

function due({ attempts, maxAttempts, runAtMs, lastError }: JobDetail): WhyReason {
  if (attempts === 0) return { kind: 'notDue', dueAtMs: runAtMs };
  const error = lastError === undefined ? {} : { error: lastError };
  return { kind: 'retry', attempts, maxAttempts, dueAtMs: runAtMs, ...error };
}

function workerReasons({ queue, name }: JobDetail, { workers, unavailable, nowMs }: WhyFacts): WhyReason[] {
  if (workers === undefined) return [];
  const present = presentWorkers(workers, queue, nowMs);
  const { fullWorkers, pausedWorkers = [] } = unavailable ?? {};
  const paused = stillPaused(pausedWorkers, workers);
  const handling = present.filter((worker) => handlesName(worker, name));
  // Alerts rely on this reason, so a long pause adds to it instead of replacing it.
  if (handling.length === 0)
    return [
      { kind: 'noHandler', queueWorkers: present.length, ...(paused.size > 0 && { pausedWorkers: paused.size }) },
    ];
  const capable = handling.filter((worker) => !paused.has(worker.name));
  if (capable.length === 0) return [{ kind: 'workersPaused', workers: paused.size }];
  // The claim of a worker at its limit for this name waits only for other names.
  if (capable.some((worker) => worker.waiting && !fullWorkers?.has(worker.name))) return [];
  const limits = capable.flatMap((worker) => (worker.busy > 0 && fullWorkers?.get(worker.name)) || []);
  if (limits.length > 0)
    return [{ kind: 'nameConcurrencyFull', workers: limits.length, concurrency: limits.reduce((a, b) => a + b) }];
  // An idle worker is between two claims, or has just stopped.
  if (capable.some(({ busy }) => busy === 0)) return [];
  return [{ kind: 'workersBusy', workers: capable.length, busy: capable.reduce((sum, { busy }) => sum + busy, 0) }];
}

/** Whether the job is running, and a crash in this attempt makes it dead by `maxCrashes`. */
export function isLastChance({ state, attempts, runMeta }: JobDetail): boolean {
  return state === 'leased' && runMeta?.lastChanceAttempt === attempts;
}

function leased(job: JobDetail): WhyReason[] {
  const { lease, attempts, maxAttempts } = job;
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
      then: attempts >= (maxAttempts ?? Infinity) || isLastChance(job) ? 'dead' : 'scheduled',
    },
  ];
}
