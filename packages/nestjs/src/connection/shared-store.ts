import { type JobStore } from '@holdfast/contract';
import { unlessFailed } from './unless-failed.js';

/**
 * Whether other applications may be using the store's jobs right now. That is always assumed of a database. A log
 * directory lists its processes, so an application that is alone in one is known to be alone.
 * @returns `undefined` if the log store is unavailable
 */
export async function isSharedNow(store: JobStore): Promise<boolean | undefined> {
  const { kind } = store.capabilities;
  if (kind !== 'log') return kind !== 'memory';
  try {
    const { sharing } = await unlessFailed(store, () => store.storage());
    return (sharing?.processes.filter(({ role }) => role !== 'tool').length ?? 0) > 1;
  } catch {
    return undefined;
  }
}
