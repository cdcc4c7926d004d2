import type { JobError, JobId, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';

/** A memory store on a clock that stands still, with call recording and fault injection. */
export function faultyStore(): FaultInjector {
  return new FaultInjector<JobStore>(memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }));
}

/** The store as the first release sees it, and as a third-party store without entries would be. */
export function withoutEntries(store: JobStore): JobStore {
  return without(withoutLimits(store), ['entries', 'commit', 'jobStates', 'onEntriesChanged']);
}

export function withoutLimits(store: JobStore): JobStore {
  return without(store, ['limitUsage', 'groups', 'clearHold']);
}

function without(store: JobStore, hidden: readonly PropertyKey[]): JobStore {
  return new Proxy(store, {
    get(_, name) {
      const member: unknown = hidden.includes(name) ? undefined : Reflect.get(store, name);
      return typeof member === 'function' ? member.bind(store) : member;
    },
  });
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
