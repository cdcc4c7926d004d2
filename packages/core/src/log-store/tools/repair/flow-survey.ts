import type { FlowId } from '@holdfast/contract';
import { deathEntry, LOST_NOTICE_TAG, NOTICES_NAMESPACE, noticeKey, noticeValue } from '@holdfast/contract/internal';
import { FlowInventory } from '../../../flows/storage/flow-inventory.js';
import { FLOWS_NAMESPACE } from '../../../flows/storage/flow-keys.js';
import { noticedJob } from '../../engine/entries/death-notice.js';
import type { LogRecord } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeExtras, readEnqueue } from '../../state/records/enqueue-record.js';
import { DELETED, decodeEntry, decodeEntryHead, type EntryFields } from '../../state/records/entry-record.js';
import { decodeMove } from '../../state/records/move-record.js';
import type { RecordBody } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { AppliedRecords } from './applied-records.js';
import { decoding } from './damaged-record.js';
import type { EntrySurvey } from './entry-survey.js';
import type { LostFlow } from './loss.js';

/** Its key sorts first, so that coordinators see it before any notice that they may have counted already. */
const LOSS_NOTICE: EntryFields = {
  namespace: NOTICES_NAMESPACE,
  key: noticeKey(0),
  version: 1,
  dueAtMs: undefined,
  jobIds: [],
  value: noticeValue({ tag: LOST_NOTICE_TAG, atMs: 0, event: 'removed' }),
};

export interface FlowRecovery {
  readonly storeTag: string;
  /** Whether the new log gets a notice that makes coordinators reconcile its flows. */
  readonly reconciles: boolean;
  readonly incomplete: ReturnType<FlowInventory['incompleteFlows']>;
}

/** Part of the first pass of a repair: finds out which flows can continue. */
export class FlowSurvey {
  readonly #inventory = new FlowInventory();

  record(record: LogRecord): void {
    decoding(
      () => this.#read(record),
      () => {},
    );
  }

  /** Call after the last record. Removes the entries that must not be copied from `entries`. */
  finish(entries: EntrySurvey, storeTag: string): FlowRecovery {
    if (!entries.hasGaps) return { storeTag, reconciles: false, incomplete: new Map() };
    const incomplete = this.#inventory.incompleteFlows();
    for (const { keys } of incomplete.values()) {
      for (const key of keys) entries.omit({ namespace: FLOWS_NAMESPACE, key });
    }
    // An earlier repair may have left one.
    entries.omit(LOSS_NOTICE);
    return { storeTag, reconciles: this.#inventory.hasCompleteFlow, incomplete };
  }

  #read(record: LogRecord): void {
    if (record.kind === RECORD.enqueue) this.#readJob(record);
    else if (record.kind === RECORD.move) this.#readJob(decodeMove(record).enqueue);
    else if (record.kind === RECORD.entry && decodeEntryHead(record).namespace === FLOWS_NAMESPACE) {
      const { key, version, value, jobIds } = decodeEntry(record);
      this.#inventory.entry(key, version === DELETED ? null : value, jobIds);
    }
  }

  #readJob(body: RecordBody): void {
    const { id, hasNoticeTag } = readEnqueue(body);
    if (hasNoticeTag) this.#inventory.job(id, decodeExtras(body)?.noticeTag);
  }
}

/** Requests the reconciliation, and fails the suspended jobs that nothing could release any more. */
export function writeFlowRecovery(
  flows: FlowRecovery,
  table: JobTable,
  write: AppliedRecords,
  atMs: number,
): LostFlow[] {
  if (flows.reconciles) write.newEntry(LOSS_NOTICE);
  return [...flows.incomplete].flatMap(([flow, { keys, jobIds }]) => {
    const decided = { outcome: 'dead', error: flowLost(flow) } as const;
    const jobsFailed = jobIds.filter((id) => {
      const slot = table.ids.find(id);
      return slot !== NONE && table.acceptsDecision(slot, decided);
    });
    for (const id of jobsFailed) {
      const slot = table.ids.find(id);
      const notice = { job: noticedJob(table, slot, flows.storeTag), error: decided.error };
      write.newDecision(slot, decided, atMs);
      write.newEntry({ ...deathEntry(notice, atMs, 'repair'), version: 1, jobIds: [] });
    }
    return keys.length + jobsFailed.length > 0 ? [{ flow, jobsFailed }] : [];
  });
}

function flowLost(id: FlowId) {
  return {
    class: 'FlowLost',
    message: `This job waited in the flow or batch ${id}, which was in a damaged part of the log. Enqueue it again.`,
  };
}
