import type { BulkTarget, JobStore } from '@holdfast/contract';
import { filtersByDuration } from '@holdfast/contract/internal';
import { EntryRecords } from '../records/entry-records.js';
import { JobRecords } from '../records/job-records.js';
import type { CreatedRecord, Records } from '../records/records.js';
import { needsRetrySearch } from '../search/retry-search.js';
import { excludedIds, filterOf } from './bulk-plan.js';
import { isOver, OPERATION_RETENTION_MS, type OperationRecord, type RequestedState } from './operation-record.js';

/** The job name of a record until its operation ends. */
const UNFINISHED = 'unfinished';

/**
 * An operation's action and filter determine its namespace. The rule is part of the stored format: every release uses
 * it to decide where to save the progress of an operation that it has read.
 */
export const NAMESPACES = {
  plain: 'holdfast.operations',
  extended: 'holdfast.operations.extended',
  timed: 'holdfast.operations.timed',
  retries: 'holdfast.operations.retries',
  subset: 'holdfast.operations.subset',
} as const;
const PLAIN_ACTIONS: readonly string[] = ['redrive', 'runNow', 'cancel', 'remove', 'drain', 'reprioritise', 'transfer'];

export function namespaceOf(target: BulkTarget): string {
  const filter = filterOf(target) ?? {};
  // Release 0.5.0 would ignore the exclusions, or fail on the filter. It does not read this namespace.
  if (excludedIds(target).size > 0 || filter.operation !== undefined) return NAMESPACES.subset;
  if (needsRetrySearch(filter)) return NAMESPACES.retries;
  if (filtersByDuration(filter)) return NAMESPACES.timed;
  const { act } = target;
  const isExtended = !PLAIN_ACTIONS.includes(act.kind) || (act.kind === 'redrive' && act.resetFailedStep === true);
  return isExtended ? NAMESPACES.extended : NAMESPACES.plain;
}

/** Whether an operation has changed jobs without recording them, as 0.5.0 does, or any release on a full disk. */
export async function hasUnrecordedJobs(store: JobStore, id: string): Promise<boolean> {
  for (const namespace of Object.values(NAMESPACES)) {
    const record = await new EntryOperationStorage(store, namespace).records.get(id);
    if (record !== undefined) return (record.recorded ?? 0) < record.done;
  }
  return false;
}

/** Keeps the progress and the requested state of operations. Writing one never overwrites the other. */
export interface OperationStorage {
  readonly records: Records<OperationRecord>;
  unfinishedIds(): Promise<string[]>;
  save(record: OperationRecord): Promise<void>;
  requestedState(record: OperationRecord): Promise<RequestedState>;
  request(record: OperationRecord, requested: RequestedState): Promise<void>;
}

/** Keeps an operation in one record, which its runner and operators change with compare-and-set. */
export class EntryOperationStorage implements OperationStorage {
  readonly namespace: string;
  readonly records: EntryRecords<OperationRecord>;

  constructor(store: JobStore, namespace: string) {
    this.namespace = namespace;
    const isUnfinished = (record: OperationRecord) => !isOver(record);
    this.records = new EntryRecords(store, { namespace, retentionMs: OPERATION_RETENTION_MS, isUnfinished });
  }

  unfinishedIds(): Promise<string[]> {
    return this.records.unfinishedIds();
  }

  has(key: string): Promise<boolean> {
    return this.records.has(key);
  }

  create(record: OperationRecord): Promise<CreatedRecord<OperationRecord>> {
    return this.records.create(record.key, record);
  }

  async save(record: OperationRecord): Promise<void> {
    await this.records.update(record.key, (current) => ({ ...record, requested: current?.requested ?? 'run' }));
  }

  async requestedState({ requested = 'run' }: OperationRecord): Promise<RequestedState> {
    return requested;
  }

  /** An abort is final, even if another process is resuming the operation at the same time. */
  async request(record: OperationRecord, requested: RequestedState): Promise<void> {
    await this.records.update(record.key, (current = record) =>
      current.requested === 'abort' ? current : { ...current, requested },
    );
  }
}

/** The format of the first release. Jobs have no compare-and-set, so the requested state is a record of its own. */
export class JobOperationStorage implements OperationStorage {
  readonly records: JobRecords<OperationRecord>;
  readonly #requests: JobRecords<{ readonly wish: RequestedState }>;

  constructor(store: JobStore) {
    const retentionMs = OPERATION_RETENTION_MS;
    const nameOf = (record: OperationRecord) => (isOver(record) ? 'note' : UNFINISHED);
    this.records = new JobRecords(store, { queue: 'holdfast.operations', retentionMs, nameOf });
    this.#requests = new JobRecords(store, { queue: 'holdfast.operation-wishes', retentionMs, nameOf: () => 'note' });
  }

  unfinishedIds(): Promise<string[]> {
    return this.records.ids(UNFINISHED);
  }

  save(record: OperationRecord): Promise<void> {
    return this.records.put(record.key, record);
  }

  async requestedState({ wishId }: OperationRecord): Promise<RequestedState> {
    return (wishId === undefined ? undefined : await this.#requests.get(wishId))?.wish ?? 'run';
  }

  request({ key }: OperationRecord, wish: RequestedState): Promise<void> {
    return this.#requests.put(key, { wish });
  }
}
