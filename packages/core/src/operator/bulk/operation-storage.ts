import type { BulkTarget, EntryStore, JobStore } from '@holdfast/contract';
import { filtersByDuration } from '@holdfast/contract/internal';
import { EntryRecords } from '../records/entry-records.js';
import { JobRecords } from '../records/job-records.js';
import type { CreatedRecord, Records } from '../records/records.js';
import { needsRetrySearch } from '../search/retry-search.js';
import { filterOf } from './bulk-plan.js';
import { isOver, type OperationRecord, type RequestedState } from './operation-record.js';

/** How long an operation is retained after its last change. */
const RETENTION_MS = 30 * 86_400_000;
/** The job name of a record until its operation ends. */
const UNFINISHED = 'unfinished';

/** A release claims only the names that it knows, so it leaves alone the operations whose records it cannot read. */
export type RunName = 'run' | EntryRunName;
type EntryRunName = keyof typeof NAMESPACES;

const NAMESPACES = {
  runEntry: 'holdfast.operations',
  runExtended: 'holdfast.operations.extended',
  runTimed: 'holdfast.operations.timed',
  runRetries: 'holdfast.operations.retries',
} as const;
export const ENTRY_RUN_NAMES = Object.keys(NAMESPACES) as EntryRunName[];
const FIRST_ACTIONS: readonly string[] = ['redrive', 'runNow', 'cancel', 'remove', 'drain', 'reprioritise', 'transfer'];

export function entryRunName(target: BulkTarget): EntryRunName {
  const filter = filterOf(target) ?? {};
  if (needsRetrySearch(filter)) return 'runRetries';
  // Releases up to 0.3.0 pass the bounds of a duration to stores that may ignore them.
  if (filtersByDuration(filter)) return 'runTimed';
  const { act } = target;
  // Release 0.1.0 runs an unknown action as a deletion, and ignores unknown options.
  const isExtended = !FIRST_ACTIONS.includes(act.kind) || (act.kind === 'redrive' && act.resetFailedStep === true);
  return isExtended ? 'runExtended' : 'runEntry';
}

/** Keeps the progress and the requested state of operations. Writing one never overwrites the other. */
export interface OperationStorage {
  /** The name of the jobs that run these operations. */
  readonly runName: RunName;
  readonly records: Records<OperationRecord>;
  unfinishedIds(): Promise<string[]>;
  has(key: string): Promise<boolean>;
  create(record: OperationRecord): Promise<CreatedRecord<OperationRecord>>;
  save(record: OperationRecord): Promise<void>;
  requestedState(record: OperationRecord): Promise<RequestedState>;
  request(record: OperationRecord, requested: RequestedState): Promise<void>;
}

/** Keeps an operation in one record, which its runner and operators change with compare-and-set. */
export class EntryOperationStorage implements OperationStorage {
  readonly runName: RunName;
  readonly records: EntryRecords<OperationRecord>;

  constructor(store: EntryStore, runName: EntryRunName) {
    this.runName = runName;
    const isUnfinished = (record: OperationRecord) => !isOver(record);
    this.records = new EntryRecords(store, {
      namespace: NAMESPACES[runName],
      retentionMs: RETENTION_MS,
      isUnfinished,
    });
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
  readonly runName = 'run';
  readonly records: JobRecords<OperationRecord>;
  readonly #requests: JobRecords<{ readonly wish: RequestedState }>;

  constructor(store: JobStore) {
    const retentionMs = RETENTION_MS;
    const nameOf = (record: OperationRecord) => (isOver(record) ? 'note' : UNFINISHED);
    this.records = new JobRecords(store, { queue: 'holdfast.operations', retentionMs, nameOf });
    this.#requests = new JobRecords(store, { queue: 'holdfast.operation-wishes', retentionMs, nameOf: () => 'note' });
  }

  unfinishedIds(): Promise<string[]> {
    return this.records.ids(UNFINISHED);
  }

  async has(key: string): Promise<boolean> {
    return (await this.records.findRecent(key)) !== undefined;
  }

  async create(record: OperationRecord): Promise<CreatedRecord<OperationRecord>> {
    const { id: wishId } = await this.#requests.create(record.key, { wish: 'run' });
    return this.records.create(record.key, { ...record, wishKey: record.key, wishId });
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
