import { type JobStore, type StoreReadOnly, StoreReadOnlyError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { SqlStore } from './sql-store.js';

/** The calls that run only SELECT statements. `events`, `waitForEnd` and `maxPlanAgeMs` write. */
const READS = [
  'browse',
  'close',
  'deadGroups',
  'entries',
  'findDeadGroups',
  'groups',
  'job',
  'jobDetails',
  'jobNames',
  'jobStates',
  'keyHolder',
  'lastAttempts',
  'leaseExpiries',
  'leases',
  'limitUsage',
  'metrics',
  'onEntriesChanged',
  'plan',
  'queues',
  'retentionInForce',
  'storage',
  'workers',
] as const;

const WRITES = [
  'ack',
  'cancel',
  'claim',
  'clearHold',
  'clone',
  'commit',
  'endJobs',
  'enqueue',
  'extend',
  'fail',
  'note',
  'pause',
  'redrive',
  'release',
  'remove',
  'reprioritise',
  'reschedule',
  'resume',
  'runNow',
  'transfer',
  'waitForEnd',
] as const;

/** Exposes the queries of a store that was opened with `isView`, and rejects all changes. */
export function readOnlyView<Transaction>(store: SqlStore<Transaction>, { because }: StoreReadOnly): JobStore {
  const { sealNotice } = store;
  const readOnly = { because: sealNotice ?? because };
  const reject = (): Promise<never> => Promise.reject(new StoreReadOnlyError(readOnly.because));
  const reads = Object.fromEntries(READS.map((name) => [name, store[name].bind(store)]));
  const writes = Object.fromEntries(WRITES.map((name) => [name, reject]));
  return {
    ...(reads as Pick<SqlStore<Transaction>, (typeof READS)[number]>),
    ...(writes as Record<(typeof WRITES)[number], typeof reject>),
    capabilities: { ...store.capabilities, readOnly },
    events() {
      throw new StoreReadOnlyError(readOnly.because);
    },
    // A view holds no leases.
    onLeasesCancelled: () => () => {},
    health: () => ({ ...store.health(), ...(sealNotice && { warnings: [sealNotice] }), asOfMs: realTime.now() }),
  };
}
