import { isDeepStrictEqual } from 'node:util';
import type { ActionOrigin, JobStore, LimitScope, SetLimitsBody } from '@holdfast/contract';
import { checkedLimitScope, checkedLimitTarget, checkedOverride } from '@holdfast/contract/internal';
import { Limits } from '../../queue-settings/limits/limits.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { checkQueueName, rejectInternalQueue } from '../checks/queue-names.js';
import type { SimilarNames } from '../checks/similar-names.js';
import { changedLimits, replacesUnseenLimits } from '../checks/unseen-changes.js';
import { ChangedMeanwhileError } from '../operator-error.js';

/** How many of the newest audit entries are searched for the person who has reset a limit. */
const RECENT_ENTRIES = 200;

/** Overrides limits and ends holds. Each action returns whether it changed anything. */
export class LimitActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  readonly #names: SimilarNames;

  constructor(store: JobStore, activity: ActivityLog, names: SimilarNames) {
    this.#store = store;
    this.#activity = activity;
    this.#names = names;
  }

  async set(
    request: Omit<SetLimitsBody, 'reason'>,
    by: ActingPerson,
  ): Promise<{ changed: boolean; warnings?: string[] }> {
    const { target, limits: override, expected, allowNewQueue } = request;
    const limits = new Limits(this.#store).checking(({ override: current }) => {
      if (replacesUnseenLimits(current, expected, override)) throw changedLimits(current?.limits, expected, current);
    });
    const { kind, ...names } = checkedLimitTarget('target', target);
    if (override !== null) checkedOverride('limits', kind, override);
    if ('queue' in names) await checkQueueName(this.#store, { queue: names.queue, allowNewQueue }, 'target.queue');
    const checksGroup = target.kind === 'group' && override !== null && !request.allowNewGroup;
    const warnings = checksGroup ? await this.#names.checkGroup(target.queue, target.group, 'target.group') : [];
    const action = kind === 'groups' ? 'setGroupDefaults' : 'setLimits';
    const run = () =>
      limits.set(target, override, actionOrigin(by)).catch(async (error: unknown) => {
        if (!(error instanceof ChangedMeanwhileError) || error.current !== null) throw error;
        throw changedLimits(undefined, expected, await this.#whoReset(action, names));
      });
    const changed = await this.#activity.recordLimits(by, action, names, override, run);
    return { changed, ...(warnings.length > 0 && { warnings }) };
  }

  async clearHold(scope: LimitScope, by: ActingPerson): Promise<boolean> {
    const limits = new Limits(this.#store);
    const { kind: _kind, ...names } = checkedLimitScope('scope', scope);
    if ('queue' in names) rejectInternalQueue(names.queue, 'scope.queue');
    return this.#activity.record(by, 'clearHold', names, () => limits.clearHold(scope));
  }

  /** A reset deletes the override together with its author, so only the audit trail has that name. */
  async #whoReset(action: string, names: object): Promise<ActionOrigin | undefined> {
    const page = await this.#activity.list(RECENT_ENTRIES, undefined).catch(() => undefined);
    const last = page?.entries.find(
      ({ act, target, status }) => act === action && status === 'done' && isDeepStrictEqual(target, names),
    );
    return last?.limits === null ? last : undefined;
  }
}
