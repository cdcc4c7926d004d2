import { isDeepStrictEqual } from 'node:util';
import {
  type ActionOrigin,
  type GroupLimits,
  type GroupPage,
  type GroupStatus,
  type GroupsRequest,
  InvalidArgumentError,
  type JobDetail,
  type JobStore,
  type LimitReason,
  type LimitScope,
  type LimitSettings,
  type LimitTarget,
  type PauseOptions,
  type QueueLimitStatus,
  type QueuePause,
} from '@holdfast/contract';
import {
  checkedActor,
  checkedGroupsRequest,
  checkedLimits,
  checkedLimitTarget,
  checkedOverride,
  checkedPause,
  checkedStore,
  checkOptions,
  checkText,
  STORE_LIMITS as LIMITS,
  optionsOf,
} from '@holdfast/contract/internal';
import { type DeclaredQueue, declaredTargets, type LimitDeclaration } from './limit-declaration.js';
import { readReasons } from './limit-reasons.js';
import { readGroup, readGroups, readQueueStatus } from './limit-status.js';
import { type LimitChange, LimitTable } from './limit-table.js';

/**
 * Declares, changes and reads the limits of all queues of a store. A change is durable once it resolves, holds from the
 * next claim of any process, and never aborts a running job. `Limits` holds no resources.
 * @example
 * await new Limits(store).declare({
 *   limiters: { crm: { rate: { max: 100, perMs: 10_000 } } },
 *   queues: { sync: { limits: { limiters: ['crm'] }, groups: { concurrency: 2 } } },
 * });
 */
export class Limits {
  readonly #store: JobStore;
  readonly #table: LimitTable;
  #check: ((settings: LimitSettings) => void) | undefined;

  constructor(store: JobStore) {
    this.#store = checkedStore(store);
    this.#table = new LimitTable(this.#store);
  }

  /**
   * Returns a copy that passes a target's settings to `check`, and changes exactly those settings unless it throws.
   * @internal
   */
  checking(check: (settings: LimitSettings) => void): Limits {
    const copy = new Limits(this.#store);
    copy.#check = check;
    return copy;
  }

  /**
   * Stores the application's limits, and keeps overrides. It writes only what differs, so call it at every start,
   * before starting workers.
   * @throws InvalidArgumentError naming the field, before anything is written
   */
  async declare(declaration: LimitDeclaration): Promise<void> {
    const targets = declaredTargets(declaration);
    const { limiters = {}, queues = {} } = declaration;
    for (const [queue, { limits }] of Object.entries(queues)) {
      for (const [index, name] of (limits?.limiters ?? []).entries()) {
        if (Object.hasOwn(limiters, name)) continue;
        await this.#requireLimiter(`queues.${queue}.limits.limiters[${index}]`, name, Object.keys(limiters));
      }
    }
    await this.#table.update(
      targets.map(({ target, limits }) => ({
        target,
        apply: (settings) => ({ ...settings, declared: unlessEmpty(limits) }),
      })),
    );
  }

  /** Returns what is declared for a queue, without overrides. */
  async declared(queue: string): Promise<DeclaredQueue> {
    checkText('queue', queue, LIMITS.queueNameBytesMax);
    const [limits, groups] = [
      { kind: 'queue', queue },
      { kind: 'groups', queue },
    ] as const;
    const stored = await this.#table.read([limits, groups]);
    return { limits: stored.of(limits).declared, groups: stored.of(groups).declared };
  }

  /**
   * Replaces the target's override, which outlasts restarts. `null` clears it. Returns whether anything changed.
   * @throws InvalidArgumentError for invalid limits or an unknown limiter
   */
  async set(given: LimitTarget, override: GroupLimits | null, by: ActionOrigin): Promise<boolean> {
    const target = checkedLimitTarget('target', given);
    const limits = override === null ? undefined : unlessEmpty(checkedOverride('limits', target.kind, override));
    const origin = checkedActor(by);
    if (target.kind === 'limiter') await this.#requireLimiter('target.limiter', target.limiter);
    else if (target.kind !== 'queue' && limits !== undefined) await this.#checkAgainstOrder(target.queue, limits);
    return this.#change(target, (settings, atMs) => {
      if (isDeepStrictEqual(settings.override?.limits, limits)) return settings;
      return { ...settings, override: limits && { limits, ...origin, atMs } };
    });
  }

  /** Stops the jobs of one group from starting, as `JobStore.pause` does for a queue. The group need not have jobs. */
  async pauseGroup(queue: string, group: string, by: ActionOrigin, options: PauseOptions = {}): Promise<QueuePause> {
    // A misspelt duration would otherwise pause the group indefinitely.
    checkOptions(optionsOf('pauseGroup'), options, ['forMs']);
    const { forMs, by: origin } = checkedPause(queue, by, options);
    let paused!: QueuePause;
    await this.#change(groupTarget(queue, group), (settings, nowMs) => {
      const end = forMs === undefined ? {} : { untilMs: nowMs + forMs };
      paused = { sinceMs: settings.paused?.sinceMs ?? nowMs, ...end, ...origin };
      return { ...settings, paused };
    });
    return paused;
  }

  /** Returns whether the group was paused. */
  async resumeGroup(queue: string, group: string, by: ActionOrigin): Promise<boolean> {
    checkedPause(queue, by);
    return this.#change(groupTarget(queue, group), (settings) => ({ ...settings, paused: undefined }));
  }

  /** Ends the hold that a `RateLimited` error put on a scope. Returns whether it was held. */
  clearHold(scope: LimitScope): Promise<boolean> {
    return this.#store.clearHold(scope);
  }

  /** Returns the limits of a queue, of its groups and of its limiters, and how much of them is in use. */
  async ofQueue(queue: string): Promise<QueueLimitStatus> {
    checkText('queue', queue, LIMITS.queueNameBytesMax);
    return readQueueStatus(this.#store, this.#table, queue);
  }

  /** Returns the backlog, pause and limits of one group, which need not have jobs. */
  async ofGroup(queue: string, group: string): Promise<GroupStatus> {
    checkText('queue', queue, LIMITS.queueNameBytesMax);
    checkText('group', group, LIMITS.groupBytesMax);
    return readGroup(this.#store, this.#table, queue, group);
  }

  /**
   * Lists a queue's groups by backlog, followed by groups that have only a pause or limits of their own. With
   * `stoppedFirst`, the list begins with the groups that are held by a dead job or paused, however small they are.
   */
  async groups(
    request: GroupsRequest,
    { stoppedFirst = false }: { readonly stoppedFirst?: boolean } = {},
  ): Promise<GroupPage<GroupStatus>> {
    return readGroups(this.#store, this.#table, checkedGroupsRequest(request), stoppedFirst);
  }

  /** Returns the limits that keep a scheduled or ready job from starting. Other jobs have none. */
  async explain(job: JobDetail): Promise<LimitReason[]> {
    return job.state === 'scheduled' || job.state === 'ready' ? readReasons(this.#store, this.#table, job) : [];
  }

  #change(target: LimitTarget, apply: LimitChange['apply']): Promise<boolean> {
    const checked: LimitChange['apply'] = (settings, nowMs) => {
      this.#check?.(settings);
      return apply(settings, nowMs);
    };
    return this.#table.update([{ target, apply: checked }]);
  }

  async #requireLimiter(argument: string, name: string, declared: readonly string[] = []): Promise<void> {
    const known = new Set([...declared, ...(await this.#table.limiterNames())]);
    if (known.has(name)) return;
    const hint = known.size === 0 ? 'There are none.' : `The limiters are ${[...known].sort().join(', ')}.`;
    throw new InvalidArgumentError(argument, name, 'the name of a declared limiter', hint);
  }

  /** Rejects a concurrency that ordered groups would ignore. */
  async #checkAgainstOrder(queue: string, limits: GroupLimits): Promise<void> {
    const defaults = { kind: 'groups', queue } as const;
    const { declared } = (await this.#table.read([defaults])).of(defaults);
    checkedLimits('limits', 'groups', { ...declared, ...limits });
  }
}

function groupTarget(queue: string, group: string): LimitTarget {
  checkText('group', group, LIMITS.groupBytesMax);
  return { kind: 'group', queue, group };
}

function unlessEmpty<Fields extends object>(fields: Fields): Fields | undefined {
  return Object.keys(fields).length === 0 ? undefined : fields;
}
