import type { EnqueueBody } from '@holdfast/contract';
import { isPriority } from '../actions/priority-field.js';
import { enqueueText } from './enqueue-text.js';

/** The form's fields, as typed. */
export type JobDraft = Readonly<
  Record<'queue' | 'name' | 'payload' | 'delaySeconds' | 'priority' | 'group' | 'cost' | 'reason', string>
>;

/** Why the draft cannot be sent yet, or `undefined` if it can. The server checks the schema. */
export function draftProblem({ queue, name, payload, delaySeconds, priority, cost }: JobDraft): string | undefined {
  if (queue === '') return enqueueText.needsQueue;
  if (name.trim() === '') return enqueueText.needsName;
  if (!/^(\d+(\.\d+)?)?$/.test(delaySeconds.trim())) return enqueueText.invalidDelay;
  if (priority.trim() !== '' && !isPriority(priority.trim())) return enqueueText.invalidPriority;
  if (!/^([1-9]\d*)?$/.test(cost.trim())) return enqueueText.invalidCost;
  try {
    JSON.parse(payload);
    return undefined;
  } catch (error) {
    return enqueueText.invalidJson((error as SyntaxError).message);
  }
}

export function draftBody({
  queue,
  name,
  payload,
  delaySeconds,
  priority,
  group,
  cost,
  reason,
}: JobDraft): EnqueueBody {
  return {
    queue,
    name: name.trim(),
    payload,
    ...(delaySeconds.trim() === '' ? {} : { delayMs: Math.round(Number(delaySeconds) * 1000) }),
    ...(priority.trim() === '' ? {} : { priority: Number(priority) }),
    ...(group.trim() === '' ? {} : { group: group.trim() }),
    ...(cost.trim() === '' ? {} : { cost: Number(cost) }),
    ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
  };
}
