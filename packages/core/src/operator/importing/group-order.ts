import type { JobState, JobStore } from '@holdfast/contract';
import type { DeclaredQueue } from '../../queue-settings/limits/limit-declaration.js';
import { Limits } from '../../queue-settings/limits/limits.js';

/** Whether a job has a place in the order of its group, or `undefined` if its queue declares nothing for groups. */
export type OrderReader = (queue: string, state: JobState | undefined) => Promise<boolean | undefined>;

/** Reads the declaration of each queue once. */
export function orderReader(store: JobStore): OrderReader {
  const known = new Map<string, Promise<DeclaredQueue>>();
  return async (queue, state) => {
    const { groups } = await known.getOrInsertComputed(queue, () => new Limits(store).declared(queue));
    return groups && groups.ordered === true && !(state === 'dead' && groups.onDead === 'continue');
  };
}
