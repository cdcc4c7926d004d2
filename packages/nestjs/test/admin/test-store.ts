import type { JobError, JobId, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';

/** A memory store on a clock that stands still, with call recording and fault injection. */
export function faultyStore(): FaultInjector {
  return new FaultInjector<JobStore>(memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }));
}

/**
 * Turns the audit entries and bulk operations of a store into delayed jobs, which is how the first release kept them.
 * @param changes For each operation.
 * @returns the new ids of the operations
 */
export async function moveRecordsToJobs(store: JobStore, changes = {}): Promise<JobId[]> {
  const add = async (queue: string, name: string, key: string, value: object): Promise<JobId> => {
    const [{ id }] = await store.enqueue([
      { queue, name, payload: JSON.stringify(value), delayMs: 1e9, dedupe: { key } },
    ]);
    return id;
  };
  const take = async (namespace: string) => {
    const { entries } = await store.entries({ namespace, prefix: '', limit: 100 });
    const writes = entries.map(({ key }) => ({ namespace, key, value: null }));
    if (writes.length > 0) await store.commit({ writes });
    return entries.filter(({ key }) => key.startsWith('record/')).map(({ value }) => JSON.parse(value));
  };
  for (const { key, value } of await take('holdfast.activity')) await add('holdfast.activity', value.act, key, value);
  const ids: JobId[] = [];
  for (const { key, value } of await take('holdfast.operations')) {
    const wishId = await add('holdfast.operation-wishes', 'note', key, { wish: value.requested ?? 'run' });
    const activity = { key, entry: value.activity.entry };
    ids.push(
      await add('holdfast.operations', 'unfinished', key, { ...value, activity, wishKey: key, wishId, ...changes }),
    );
  }
  return ids;
}

/** Enqueues a job and claims it. */
export async function addRunningJob(store: JobStore, job: Partial<NewJob> = {}): Promise<LeasedJob> {
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{"a":1}', ...job }]);
  const [leased] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 30_000, worker: 'w' });
  return leased!;
}

export async function addDeadJob(
  store: JobStore,
  job: Partial<NewJob> = {},
  error: JobError = { class: 'Error', message: 'no mailbox' },
): Promise<JobId> {
  const { id, token } = await addRunningJob(store, job);
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
  await store.fail([{ id, token, error, then: 'dead' }]);
  return id;
}
