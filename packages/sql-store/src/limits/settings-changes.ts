import type { EntryWrite } from '@holdfast/contract';
import { LIMITS_NAMESPACE, parseLimitKey } from '@holdfast/contract/internal';
import { newVersion } from '../rows/entry-rows.js';
import type { Queries } from '../statements.js';
import { lockScopes } from './scope-locks.js';

export function isLimitWrite({ namespace }: EntryWrite): boolean {
  return namespace === LIMITS_NAMESPACE;
}

/** Makes the next claim notice changed settings. Call it last in the transaction that writes them. */
export async function noteSettingsChange(queries: Queries, writes: readonly EntryWrite[]): Promise<void> {
  const targets = writes.filter(isLimitWrite).map(({ key }) => parseLimitKey(key));
  const groups = targets.flatMap((target) => (target?.kind === 'group' ? [{ ...target, kind: target.kind }] : []));
  // A wake-up needs the queue to exist. Without the lock, a new queue could close a lane under the old settings.
  if (groups.length > 0) await lockScopes(queries, groups);
  const wakeups = groups.map(({ queue, group }) => ({ queue, group_key: group }));
  await queries.run('saveLimits', [{ wakeups, ...(groups.length < targets.length && { revision: newVersion() }) }]);
}
