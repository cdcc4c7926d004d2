import type { QueueRetentionOptions, RetentionOptions } from '@holdfast/contract';
import { checkedRetention, checkQueueRetention, limitKey, retentionText } from '@holdfast/contract/internal';
import { type DeclaredQueue, declaredTargets, type LimitDeclaration } from '../limits/limit-declaration.js';
import { retentionSetting, type SettingValue, type SettingValues } from './setting-table.js';

interface QueueDeclaration extends DeclaredQueue {
  readonly retention?: QueueRetentionOptions | undefined;
}

/** Limits and retention. A part that is omitted stays as it is stored, and `{}` clears it. */
export interface SettingsDeclaration extends LimitDeclaration {
  readonly retention?: RetentionOptions | undefined;
  readonly queues?: Readonly<Record<string, QueueDeclaration>> | undefined;
}

/** @throws InvalidArgumentError naming the field */
export function declaredValues({ retention, queues = {}, ...rest }: SettingsDeclaration): SettingValues {
  const values: Record<string, SettingValue> = {};
  const queueLimits = Object.entries(queues).map(([queue, { retention: _, ...limits }]) => [queue, limits]);
  for (const { target, limits } of declaredTargets({ ...rest, queues: Object.fromEntries(queueLimits) })) {
    values[limitKey(target)] = unlessEmpty(JSON.stringify(limits));
  }
  for (const [queue, declared] of Object.entries(queues)) {
    if (declared.retention === undefined) continue;
    checkQueueRetention(`queues.${queue}.retention`, declared.retention);
    values[retentionSetting(queue)] = unlessEmpty(retentionText(declared.retention));
  }
  checkedRetention(retention);
  // Stored even if it is empty: without an entry, each process would fall back on its own option.
  if (retention !== undefined) values[retentionSetting()] = retentionText(retention);
  return values;
}

function unlessEmpty(json: string): SettingValue {
  return json === '{}' ? null : json;
}
