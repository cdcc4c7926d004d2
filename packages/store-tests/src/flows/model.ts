/**
 * What flows and batches promise, written without the coordinator's counters or notices. Where the outcome depends on
 * the order in which the coordinator learns of concurrent changes, the model allows each outcome and adopts the one
 * that happened.
 */
import type { FlowCounts, FlowId, FlowState, IfFailed, JobId } from '@holdfast/contract';

/** `released` is ready, scheduled or leased. `failed` is dead without an attempt. */
export type Status = 'suspended' | 'released' | 'failed' | 'dead' | 'cancelled' | 'completed';

export interface ModelJob {
  readonly id: JobId;
  readonly after: ModelJob[];
  readonly ifFailed: IfFailed;
  status: Status;
  /** The number of claims since the job was enqueued or redriven. */
  attempts: number;
  /** A removed job keeps its status for good. */
  isRemoved?: boolean;
  /** The job was dead at some time since the last check, or may have been. */
  wasDead?: boolean;
  /** Only the callback of a batch has it. */
  isSealed?: boolean;
}

export interface ModelFlow {
  readonly id: FlowId;
  /** Each job comes after its dependencies. */
  readonly jobs: ModelJob[];
  readonly callback?: ModelJob;
}

export function jobsOf({ jobs, callback }: ModelFlow): ModelJob[] {
  return callback === undefined ? jobs : [...jobs, callback];
}

export function isUnfinished(status: Status): boolean {
  return status === 'suspended' || status === 'released';
}

/**
 * Checks the observed statuses of a flow's jobs, at a time when the coordinator has nothing left to do.
 * @returns a function that adopts them
 * @throws Error for the first job whose status is not allowed
 */
export function checkStatuses(flow: ModelFlow, observed: ReadonlyMap<JobId, Status>): () => void {
  const views = new Map<ModelJob, Dependency>();
  for (const job of jobsOf(flow)) {
    const dependencies = job.after.map((dependency) => views.get(dependency)!);
    const allowed = allowedStatuses(job, dependencies);
    const status = observed.get(job.id);
    if (job.isRemoved ? status !== undefined : !allowed.includes(status!)) {
      const after = job.after.map(({ id }, index) => `${id} ${dependencies[index]!.status}`).join(', ');
      const expected = job.isRemoved ? 'missing' : allowed.join(' or ');
      throw new Error(`Job ${job.id} (${job.ifFailed}, after ${after}) is ${status}, but must be ${expected}.`);
    }
    const mayHaveFailed = isUndecided(job) && job.ifFailed === 'stop' && dependencies.some(({ wasDead }) => wasDead);
    const wasDead = job.wasDead === true || mayHaveFailed || isDead(job.status) || isDead(status ?? job.status);
    views.set(job, { status: status ?? job.status, wasDead });
  }
  return () => {
    for (const [job, { status }] of views) Object.assign(job, { status, wasDead: false });
  };
}

/** Whether the coordinator may have released a suspended job because of changes since the last check. */
export function mayStart({ after, ifFailed, isSealed }: ModelJob): boolean {
  if (ifFailed === 'stop') return after.every(({ status }) => status === 'completed');
  return isSealed !== false && after.every(mayHaveEnded);
}

export function summaryOf(flow: ModelFlow): { state: FlowState; counts: FlowCounts } {
  const count = (matches: (status: Status) => boolean) => flow.jobs.filter(({ status }) => matches(status)).length;
  const counts = {
    total: flow.jobs.length,
    completed: count((status) => status === 'completed'),
    dead: count(isDead),
    cancelled: count((status) => status === 'cancelled'),
  };
  const statuses = jobsOf(flow).map(({ status }) => status);
  if (statuses.some(isUnfinished) || flow.callback?.isSealed === false) return { state: 'running', counts };
  if (statuses.some(isDead)) return { state: 'dead', counts };
  return { state: statuses.includes('cancelled') ? 'cancelled' : 'completed', counts };
}

interface Dependency {
  readonly status: Status;
  readonly wasDead: boolean;
}

function allowedStatuses(job: ModelJob, dependencies: readonly Dependency[]): Status[] {
  if (!isUndecided(job)) return [job.status];
  if (job.isSealed === false) return ['suspended'];
  const waitsFor = dependencies.filter(({ status }) => isUnfinished(status));
  if (job.ifFailed === 'run') {
    if (waitsFor.length === 0) return ['released'];
    return waitsFor.every(({ wasDead }) => wasDead) ? ['suspended', 'released'] : ['suspended'];
  }
  if (dependencies.some(({ status }) => status === 'cancelled')) {
    // Whichever failure is processed first ends the job.
    const mayBeDead = job.status === 'failed' || dependencies.some(({ wasDead }) => wasDead);
    return mayBeDead ? ['cancelled', 'failed'] : ['cancelled'];
  }
  if (dependencies.some(({ status }) => isDead(status))) return ['failed'];
  return [waitsFor.length === 0 ? 'released' : 'suspended'];
}

function mayHaveEnded(job: ModelJob): boolean {
  if (!isUnfinished(job.status) || job.wasDead) return true;
  const mayStop = (dependency: ModelJob) => dependency.status !== 'completed' && mayHaveEnded(dependency);
  return job.status === 'suspended' && job.ifFailed === 'stop' && job.after.some(mayStop);
}

/** Whether the job's dependencies still determine its status. */
function isUndecided({ status, isRemoved }: ModelJob): boolean {
  return !isRemoved && (status === 'suspended' || status === 'failed');
}

function isDead(status: Status): boolean {
  return status === 'dead' || status === 'failed';
}
