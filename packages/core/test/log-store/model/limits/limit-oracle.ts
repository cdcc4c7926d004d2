import type {
  GroupDefaults,
  GroupLimits,
  Hold,
  JobState,
  LimitBounds,
  LimiterLimits,
  LimitScope,
  LimitSettings,
  LimitTarget,
  QueueLimits,
} from '@holdfast/contract';
import { limitKey } from '@holdfast/contract/internal';
import { QUEUES, RATE_MS } from './limit-operations.js';

export interface SeenJob {
  readonly id: number;
  readonly queue: string;
  readonly name: string;
  readonly state: JobState;
  readonly priority: number;
  readonly group: string | undefined;
  readonly cost: number;
}

/** What one attempt has done to a scope. */
export interface Effect {
  readonly scope: LimitScope;
  readonly id: number;
  readonly attemptIndex: number;
  /** The store may have forgotten it, because of a power failure or because the scope has been without a rate. */
  isOptional: boolean;
}

/** What the limits allow, computed from plain lists and without the rules that the stores share. */
export class LimitOracle {
  /** All jobs, as the engine lists them. */
  jobs: readonly SeenJob[] = [];
  readonly positions = new Map<number, number>();
  readonly starts: (Effect & { readonly atMs: number; readonly cost: number })[] = [];
  holds: (Effect & { readonly untilMs: number })[] = [];
  /** The claims since the last restart, and the queues that have had a costly job. */
  claims: { readonly queues: readonly string[]; readonly names?: readonly string[] | undefined }[] = [];
  readonly costlyQueues = new Set<string>();
  readonly #settings = new Map<string, LimitSettings>();

  set(target: LimitTarget, settings: LimitSettings | null): void {
    if (settings === null) this.#settings.delete(limitKey(target));
    else this.#settings.set(limitKey(target), JSON.parse(JSON.stringify(settings)));
    for (const start of this.starts) start.isOptional ||= !this.#bounds(start.scope).rate;
  }

  groupDefaults(queue: string): GroupDefaults {
    return this.#declared({ kind: 'groups', queue });
  }

  holdsDeadJobs(queue: string): boolean {
    const { ordered, onDead } = this.groupDefaults(queue);
    return ordered === true && onDead === 'hold';
  }

  members(queue: string, group: string): SeenJob[] {
    const states = ['scheduled', 'ready', 'leased', ...(this.holdsDeadJobs(queue) ? ['dead'] : [])];
    const position = ({ id }: SeenJob) => this.positions.get(id) ?? id;
    return this.jobs
      .filter((job) => job.queue === queue && job.group === group && states.includes(job.state))
      .sort((one, other) => position(one) - position(other));
  }

  /** Records the start of a job that `jobs` shows as leased. @returns the limits that this has broken */
  start(job: SeenJob, attemptIndex: number, atMs: number): string[] {
    const broken: string[] = [];
    for (const scope of this.#scopes(job)) {
      if (!this.#allows(scope, job, atMs, false)) broken.push(limitKey(scope));
      if (this.#bounds(scope).rate)
        this.starts.push({ scope, id: job.id, attemptIndex, atMs, cost: job.cost, isOptional: false });
    }
    return this.#isInOrder(job) ? broken : [...broken, 'order'];
  }

  hold(job: SeenJob, attemptIndex: number, { forMs, limiter }: Hold, nowMs: number): void {
    const scopes = this.#scopes(job);
    const named = scopes.find((scope) => scope.kind === 'limiter' && scope.limiter === limiter);
    this.holds.push({
      scope: named ?? scopes[job.group === undefined ? 0 : 1]!,
      id: job.id,
      attemptIndex,
      untilMs: nowMs + forMs,
      isOptional: false,
    });
  }

  /**
   * Whether a claim must get a job from this queue. It need not if the group whose turn it is may have a job that is
   * too costly for the queue, if another queue may be first in a limiter's line, or if a claim for other names may
   * have reserved a rate for a costly job.
   */
  mustOffer(queue: string, names: readonly string[] | undefined, nowMs: number): boolean {
    const others = QUEUES.filter((other) => other !== queue).flatMap((other) => this.#limiters(other));
    if (this.#limiters(queue).some((limiter) => others.includes(limiter))) return false;
    const ready = this.jobs.filter(
      (job) =>
        job.queue === queue && job.state === 'ready' && (names?.includes(job.name) ?? true) && this.#isInOrder(job),
    );
    // The oracle does not know ranks, so any job of the best priority may be its group's next.
    const next = ready.filter(
      (job) => !ready.some(({ group, priority }) => group === job.group && priority < job.priority),
    );
    const hasRate = (job: SeenJob) => this.#scopes(job).some((scope) => this.#bounds(scope).rate);
    if (this.#hasCostLine(queue, names) && next.some(hasRate)) return false;
    const fits = (job: SeenJob) => this.#scopes(job).every((scope) => this.#allows(scope, job, nowMs, true));
    const wholeScopes = (job: SeenJob) => this.#scopes({ ...job, group: undefined });
    return (
      next.some(({ group }) => next.every((job) => job.group !== group || fits(job))) &&
      next.every((job) => wholeScopes(job).every((scope) => this.#allows(scope, job, nowMs, true)))
    );
  }

  #hasCostLine(queue: string, names: readonly string[] | undefined): boolean {
    const hasRival = this.claims.some((claim) => claim.queues.includes(queue) && String(claim.names) !== String(names));
    return hasRival && this.costlyQueues.has(queue);
  }

  #isInOrder({ id, queue, group }: SeenJob): boolean {
    return group === undefined || !this.groupDefaults(queue).ordered || this.members(queue, group)[0]?.id === id;
  }

  #allows(scope: LimitScope, job: SeenJob, atMs: number, countsOptional: boolean): boolean {
    const key = limitKey(scope);
    const { concurrency, rate } = this.#bounds(scope);
    const isIn = (other: SeenJob) => this.#scopes(other).some((its) => limitKey(its) === key);
    const leased = this.jobs.filter((other) => other.state === 'leased' && other.id !== job.id && isIn(other));
    const started = this.starts
      .filter((start) => start.atMs + RATE_MS > atMs && (countsOptional || !start.isOptional))
      .reduce((sum, start) => sum + (limitKey(start.scope) === key ? start.cost : 0), 0);
    return (
      leased.length < (concurrency ?? Number.POSITIVE_INFINITY) &&
      (!rate || started === 0 || started + job.cost <= rate.max) &&
      !this.holds.some(
        (hold) => hold.untilMs > atMs && (countsOptional || !hold.isOptional) && limitKey(hold.scope) === key,
      ) &&
      (this.#settings.get(key)?.paused?.untilMs ?? 0) <= atMs
    );
  }

  #scopes({ queue, group }: SeenJob): LimitScope[] {
    const scopes: LimitScope[] = [{ kind: 'queue', queue }];
    if (group !== undefined) scopes.push({ kind: 'group', queue, group });
    for (const limiter of this.#limiters(queue)) {
      if (!this.#declared<LimiterLimits>({ kind: 'limiter', limiter }).perGroup)
        scopes.push({ kind: 'limiter', limiter });
      else if (group !== undefined) scopes.push({ kind: 'limiter', limiter, group });
    }
    return scopes;
  }

  #limiters(queue: string): readonly string[] {
    return this.#declared<QueueLimits>({ kind: 'queue', queue }).limiters ?? [];
  }

  #bounds(scope: LimitScope): LimitBounds {
    if (scope.kind === 'queue') return this.#declared(scope);
    if (scope.kind === 'limiter') {
      const limits = this.#declared<LimiterLimits>({ kind: 'limiter', limiter: scope.limiter });
      return (limits.perGroup === true) === (scope.group !== undefined) ? limits : {};
    }
    const defaults = this.groupDefaults(scope.queue);
    return { ...defaults, ...this.#declared<GroupLimits>(scope), ...(defaults.ordered && { concurrency: 1 }) };
  }

  #declared<Limits>(target: LimitTarget): Limits {
    return (this.#settings.get(limitKey(target))?.declared ?? {}) as Limits;
  }
}
