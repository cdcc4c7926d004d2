/** Checks limits against the attempt history of jobs. It shares no code with the stores. */
import type { JobDetail, LimitBounds, Rate } from '@holdfast/contract';
import type { LimitDeclaration } from '@holdfast/core';

export type JobHistory = Pick<JobDetail, 'id' | 'queue' | 'state' | 'group' | 'cost'> & {
  readonly attemptLog: readonly {
    readonly startedAtMs: number;
    readonly endedAtMs?: number;
    readonly unstarted?: true;
  }[];
};

/** One lease, in the store's time. */
interface Run {
  readonly id: string;
  readonly cost: number;
  readonly fromMs: number;
  readonly untilMs: number;
}

interface Scope extends LimitBounds {
  readonly name: string;
  readonly ordered?: boolean;
}

/**
 * Describes the first violation of each limit, and each job that has not completed.
 * @param jobs In enqueue order. None may cost more than the `max` of a rate.
 */
export function findViolations(declaration: LimitDeclaration, jobs: readonly JobHistory[]): string[] {
  const scopes = new Map<string, Scope & { readonly runs: Run[] }>();
  for (const job of jobs) {
    for (const scope of scopesOf(declaration, job)) {
      const runs = scopes.get(scope.name)?.runs ?? [];
      scopes.set(scope.name, { ...scope, runs });
      runs.push(...runsOf(job));
    }
  }
  const violations = [...scopes.values()].flatMap(({ name, concurrency, rate, ordered, runs }) =>
    [
      concurrency && exceededConcurrency(runs, concurrency),
      rate && exceededRate(runs, rate),
      ordered && brokenOrder(runs),
    ]
      .filter((problem) => typeof problem === 'string')
      .map((problem) => `${name}: ${problem}`),
  );
  const unfinished = jobs.filter(({ state }) => state !== 'completed').map(({ id, state }) => `${id} is ${state}`);
  return [...violations, ...unfinished];
}

function scopesOf({ queues = {}, limiters = {} }: LimitDeclaration, { queue, group }: JobHistory): Scope[] {
  const { limits, groups } = queues[queue] ?? {};
  const scopes: Scope[] = [{ name: `queue ${queue}`, ...limits }];
  if (group !== undefined) scopes.push({ name: `group ${group} of queue ${queue}`, ...groups });
  for (const name of limits?.limiters ?? []) {
    const limiter = limiters[name];
    if (!limiter?.perGroup) scopes.push({ name: `limiter ${name}`, ...limiter });
    else if (group !== undefined) scopes.push({ name: `group ${group} of limiter ${name}`, ...limiter });
  }
  return scopes;
}

function runsOf({ id, cost = 1, attemptLog }: JobHistory): Run[] {
  return attemptLog.map(({ startedAtMs, endedAtMs = Number.POSITIVE_INFINITY, unstarted }) => ({
    id,
    cost: unstarted ? 0 : cost,
    fromMs: startedAtMs,
    untilMs: endedAtMs,
  }));
}

/** A lease that ends in the millisecond in which another begins does not overlap it. */
function exceededConcurrency(runs: readonly Run[], concurrency: number): string | undefined {
  for (const { fromMs: atMs } of runs) {
    const live = runs.filter(({ fromMs, untilMs }) => fromMs <= atMs && atMs < untilMs);
    if (live.length > concurrency) return `more than ${concurrency} leases at ${atMs}: ${listed(live)}`;
  }
  return undefined;
}

function exceededRate(runs: readonly Run[], { max, perMs }: Rate): string | undefined {
  for (const { fromMs: atMs } of runs) {
    const started = runs.filter(({ fromMs }) => atMs <= fromMs && fromMs < atMs + perMs);
    const cost = started.reduce((sum, run) => sum + run.cost, 0);
    if (cost > max) return `more than ${max} starts in ${perMs} ms from ${atMs}: ${listed(started)}`;
  }
  return undefined;
}

/** `runs` is ordered by job and attempt, so each must end before the next begins. */
function brokenOrder(runs: readonly Run[]): string | undefined {
  const index = runs.findIndex((run, at) => at > 0 && run.fromMs < runs[at - 1]!.untilMs);
  return index < 0 ? undefined : `out of order: ${listed(runs.slice(index - 1, index + 1))}`;
}

function listed(runs: readonly Run[]): string {
  return runs.map(({ id, fromMs, untilMs }) => `${id} (${fromMs} to ${untilMs})`).join(', ');
}
