import type { JobStore, QueuePause } from '@holdfast/contract';
import { checkedPause, checkText, STORE_LIMITS } from '@holdfast/contract/internal';
import { Limits } from '../../queue-settings/limits/limits.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { checkQueueName, type NamedQueue } from '../checks/queue-names.js';
import type { SimilarNames } from '../checks/similar-names.js';
import { rejectUnseenPause, type SeenPause } from '../checks/unseen-changes.js';

/** A queue, or one of its groups. */
interface PauseTarget extends NamedQueue {
  readonly group?: string | undefined;
  readonly expected?: SeenPause;
}

/** Pauses and resumes queues and their groups. */
export class QueueActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  readonly #names: SimilarNames;

  constructor(store: JobStore, activity: ActivityLog, names: SimilarNames) {
    this.#store = store;
    this.#activity = activity;
    this.#names = names;
  }

  /** @returns the pause, and whether the queue did not exist before */
  async pause(
    request: PauseTarget & { readonly forMs?: number | undefined; readonly allowNewGroup?: boolean | undefined },
    by: ActingPerson,
  ): Promise<{ paused: QueuePause; isNew: boolean; warnings?: string[] }> {
    const { queue, group, forMs } = request;
    const options = forMs === undefined ? {} : { forMs };
    const { isNew } = await checkQueueName(this.#store, request);
    checkedPause(queue, actionOrigin(by), options);
    const check = (current: QueuePause | undefined) => rejectUnseenPause(current, request.expected, { ...by, forMs });
    if (group === undefined) {
      await this.#checkQueue(request, check);
      const run = () => this.#store.pause(queue, actionOrigin(by), options);
      return { paused: await this.#activity.record(by, 'pause', { queue }, run), isNew };
    }
    const limits = this.#limitsFor(group).checking(({ paused }) => check(paused));
    const warnings = request.allowNewGroup ? [] : await this.#names.checkGroup(queue, group, 'group');
    const run = () => limits.pauseGroup(queue, group, actionOrigin(by), options);
    const paused = await this.#activity.record(by, 'pauseGroup', { queue, group }, run);
    return { paused, isNew, ...(warnings.length > 0 && { warnings }) };
  }

  /** @returns whether it was paused */
  async resume(request: PauseTarget, by: ActingPerson): Promise<boolean> {
    const { queue, group } = request;
    await checkQueueName(this.#store, request);
    const check = (current: QueuePause | undefined) => rejectUnseenPause(current, request.expected);
    if (group === undefined) {
      await this.#checkQueue(request, check);
      return this.#activity.record(by, 'resume', { queue }, () => this.#store.resume(queue, actionOrigin(by)));
    }
    const limits = this.#limitsFor(group).checking(({ paused }) => check(paused));
    const run = () => limits.resumeGroup(queue, group, actionOrigin(by));
    return this.#activity.record(by, 'resumeGroup', { queue, group }, run);
  }

  /** A store cannot pause or resume a queue conditionally, so a change right after this check is not noticed. */
  async #checkQueue({ queue, expected }: PauseTarget, check: (current: QueuePause | undefined) => void): Promise<void> {
    if (expected !== undefined) check((await this.#store.queues([queue])).find(({ name }) => name === queue)?.paused);
  }

  /** Rejects an invalid group before it gets an audit entry. */
  #limitsFor(group: string): Limits {
    const limits = new Limits(this.#store);
    checkText('group', group, STORE_LIMITS.groupBytesMax);
    return limits;
  }
}
