import type {
  AttentionFact,
  Clock,
  EntryStore,
  GroupDefaults,
  GroupStatus,
  JobStore,
  LimitBounds,
  LimitUse,
  QueueLimitStatus,
  QueuePause,
  QueueSummary,
  WorkerSummary,
} from '@holdfast/contract';
import { readPrefix } from '@holdfast/contract/internal';
import {
  deadJobsHold,
  LIMITS_NAMESPACE,
  limitKey,
  limitsInForce,
  parseLimitEntry,
  STORE_LIMITS,
} from '@holdfast/contract/rules';
import { handlesName, presentWorkers } from '../../worker/present-workers.js';
import { hasLimits } from '../checks/store-support.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import type { LimitReader } from '../views/limit-reader.js';
import type { QueueSnapshots } from '../views/queue-snapshots.js';
import { SharedQueries } from '../views/shared-queries.js';

/** A queue must be idle for a minute before it is reported, so a slightly older verdict is good enough. */
const VERDICT_SHARED_MS = 10_000;

type GroupPauses = Map<string, (QueuePause & { readonly group: string })[]>;

/** Reads what the attention list needs to know about limits. Queues are read one at a time, to spare the store. */
export class LimitWarnings {
  readonly #store: JobStore;
  readonly #limits: LimitReader;
  readonly #redacted: RedactedJobs;
  readonly #snapshots: QueueSnapshots;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #verdicts: SharedQueries<boolean>;
  readonly #pauses: SharedQueries<GroupPauses>;

  constructor(
    store: JobStore,
    limits: LimitReader,
    redacted: RedactedJobs,
    snapshots: QueueSnapshots,
    clock: Pick<Clock, 'now' | 'monotonicMs'>,
  ) {
    this.#store = store;
    this.#limits = limits;
    this.#redacted = redacted;
    this.#snapshots = snapshots;
    this.#clock = clock;
    this.#verdicts = new SharedQueries(clock, VERDICT_SHARED_MS);
    this.#pauses = new SharedQueries(clock, 0);
  }

  /** The pauses of groups, by queue. */
  async groupPauses(): Promise<GroupPauses> {
    const store = this.#store;
    if (!hasLimits(store)) return new Map();
    return this.#pauses.get(String(this.#snapshots.generation), () => readGroupPauses(store));
  }

  /** One item for each queue in which dead jobs hold ordered groups. */
  async heldGroups(queues: readonly QueueSummary[]): Promise<AttentionFact[]> {
    if (!hasLimits(this.#store)) return [];
    const withDeadJobs = queues.filter(({ counts }) => counts.dead > 0).map(({ name }) => name);
    const facts: AttentionFact[] = [];
    for (const queue of await whereDeadJobsHold(this.#store, withDeadJobs)) {
      const { groups, total } = await this.#limits.unredactedGroups({ queue, limit: 1, heldByDeadJob: true });
      if (groups[0]?.head === undefined) continue;
      const { head, waiting } = groups[0];
      const group = await this.#redacted.groupKey(queue, groups[0]);
      facts.push({ kind: 'groupsHeldByDeadJobs', queue, groups: total, first: { group, jobId: head.id, waiting } });
    }
    return facts;
  }

  /**
   * The names of the idle queues that only their limits keep from running.
   * @param othersMax The search ends once this many queues are idle for another reason.
   */
  async heldQueues(
    idle: readonly QueueSummary[],
    workers: readonly WorkerSummary[],
    othersMax: number,
  ): Promise<Set<string>> {
    const held = new Set<string>();
    if (!hasLimits(this.#store)) return held;
    for (const [index, queue] of idle.entries()) {
      if (index - held.size >= othersMax) break;
      const key = JSON.stringify([this.#snapshots.generation, queue.name]);
      if (await this.#verdicts.get(key, () => this.#isHeld(queue, workers))) held.add(queue.name);
    }
    return held;
  }

  async #isHeld({ name: queue, counts }: QueueSummary, workers: readonly WorkerSummary[]): Promise<boolean> {
    const status = await this.#limits.ofQueue(queue);
    if (holdsWholeQueue(status)) return true;
    const { groups } = await this.#limits.unredactedGroups({ queue, limit: STORE_LIMITS.pageRowsMax });
    if (holdsAllGroups(groups, counts.ready, status.groups.limits.ordered === true)) return true;
    // The usage does not show every limit: there may be more groups, a limiter per group, or a job with a high cost.
    const mayBeHeld = groups.length > 0 || status.limiters.length > 0 || Boolean(status.queue.limits.rate);
    return mayBeHeld && this.#hasWorkers(queue, workers);
  }

  /** Whether workers are asking for the queue's newest ready jobs. If so, only a limit can withhold those jobs. */
  async #hasWorkers(queue: string, workers: readonly WorkerSummary[]): Promise<boolean> {
    const present = presentWorkers(workers, queue, this.#clock.now());
    if (present.length === 0) return false;
    const { rows } = await this.#store.browse({ queue, state: 'ready' }, { limit: STORE_LIMITS.pageRowsMax });
    return rows.every(({ name }) => present.some((worker) => handlesName(worker, name)));
  }
}

async function readGroupPauses(store: EntryStore): Promise<GroupPauses> {
  const byQueue: GroupPauses = new Map();
  for await (const { entries, nowMs } of readPrefix(store, LIMITS_NAMESPACE, 'group/')) {
    for (const { target, settings } of entries.map(({ key, value }) => parseLimitEntry(key, value))) {
      const { paused } = settings;
      if (target.kind !== 'group' || paused === undefined || (paused.untilMs ?? Infinity) <= nowMs) continue;
      const pauses = byQueue.get(target.queue) ?? [];
      pauses.push({ ...paused, group: target.group });
      byQueue.set(target.queue, pauses);
    }
  }
  return byQueue;
}

async function whereDeadJobsHold(store: EntryStore, queues: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (let from = 0; from < queues.length; from += STORE_LIMITS.entriesMax) {
    const keys = queues.slice(from, from + STORE_LIMITS.entriesMax).map((queue) => limitKey({ kind: 'groups', queue }));
    for (const { key, value } of (await store.entries({ namespace: LIMITS_NAMESPACE, keys })).entries) {
      const { target, settings } = parseLimitEntry(key, value);
      if (target.kind === 'groups' && deadJobsHold(limitsInForce<GroupDefaults>(settings))) found.push(target.queue);
    }
  }
  return found;
}

/** Whether the queue's own limits or a shared limiter stop all of its jobs. */
function holdsWholeQueue({ queue, limiters }: QueueLimitStatus): boolean {
  return [queue, ...limiters].some(({ limits, use }) => use !== undefined && isExhausted(limits, use));
}

/** Whether the groups that cannot run account for all ready jobs, as far as the listing shows. */
function holdsAllGroups(groups: readonly GroupStatus[], ready: number, isOrdered: boolean): boolean {
  const isHeld = ({ paused, limits, use, head }: GroupStatus) =>
    paused !== undefined || isExhausted(limits, use) || (isOrdered && head?.state !== 'ready');
  const held = groups.filter(isHeld).reduce((sum, { waiting }) => sum + waiting, 0);
  // `waiting` includes scheduled jobs, so the sum alone could hide a group that can run.
  return held >= ready && groups.every((group) => isHeld(group) || group.head?.state !== 'ready');
}

function isExhausted({ concurrency }: LimitBounds, { leased, nextStartAtMs, heldUntilMs }: LimitUse): boolean {
  return (
    heldUntilMs !== undefined || nextStartAtMs !== undefined || leased >= (concurrency ?? Number.POSITIVE_INFINITY)
  );
}
