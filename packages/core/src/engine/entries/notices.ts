import { LogCorruptError } from '@holdfast/contract';
import { LOST_NOTICE_TAG, NOTICES_NAMESPACE, type Notice, noticeKey, noticeValue } from '@holdfast/contract/rules';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { encodeEntry, entryBodyBytes } from '../../state/records/entry-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits, DurableCall } from '../commit/commits.js';
import type { Tokens } from '../leases/tokens.js';
import type { Payloads } from '../payloads/payloads.js';

export interface NoticeParts {
  readonly table: JobTable;
  readonly log: Pick<SegmentedLog, 'nextLocation'>;
  readonly commits: Commits;
  readonly payloads: Payloads;
  /** The source of entry versions. */
  readonly versions: Tokens;
  onEntriesChanged(namespaces: readonly string[]): void;
}

type WithoutHead<Each> = Each extends unknown ? Omit<Each, 'tag' | 'atMs'> : never;

/** What a notice reports about its job. */
export type NoticeEvent = WithoutHead<Notice>;

/**
 * Writes the end notices of jobs that have a tag. Whatever ends or revives a job calls `prepare` before it reserves
 * its own record, and `append` after it has filled it. Both records are then in one frame, so no crash keeps only one.
 */
export class Notices {
  readonly #parts: NoticeParts;
  #prepared: { readonly tag: string; readonly event: NoticeEvent }[] = [];
  #lastNumber: number;
  /** Waits for the sync of the newest frame with notices. `undefined` once that frame is durable. */
  #awaitedSync: DurableCall | undefined;

  constructor(parts: NoticeParts) {
    this.#parts = parts;
    this.#lastNumber = highestNoticeNumber(parts.table);
  }

  get areDurable(): boolean {
    return this.#awaitedSync === undefined;
  }

  /** Does nothing for a job without a tag. An I/O error propagates, because the job must not end without its notice. */
  prepare(slot: number, event: NoticeEvent): void {
    const { table, payloads } = this.#parts;
    if (!table.columns.tagged.has(slot)) return;
    try {
      this.#prepared.push({ tag: payloads.extrasOf(slot)!.noticeTag!, event });
    } catch (error) {
      if (!(error instanceof LogCorruptError)) throw error;
      // The tag of a corrupt job is lost for good, so the coordinators must find out which flow it belongs to.
      this.#prepared.push({ tag: LOST_NOTICE_TAG, event: { event: 'removed' } });
    }
  }

  /** Appends the prepared notices to the current frame, however full it is. */
  append(atMs: number): void {
    if (this.#prepared.length === 0) return;
    const { table, log, commits, versions } = this.#parts;
    for (const { tag, event } of this.#prepared) {
      // Locations are also the end orders, which `holdfast move` carries over to other stores.
      this.#lastNumber = Math.max(this.#lastNumber + 1, log.nextLocation);
      const head = { namespace: NOTICES_NAMESPACE, key: noticeKey(this.#lastNumber), version: versions.next() };
      const entry = { ...head, dueAtMs: undefined, jobIds: [], value: noticeValue({ ...event, tag, atMs }) };
      const record = commits.reserve(RECORD.entry, entryBodyBytes(entry, 0));
      encodeEntry(record, entry);
      table.entries.apply(entry, record);
    }
    this.#prepared = [];
    this.#awaitSync();
  }

  /** An ack does not wait for a sync, so the notices of a frame request one. */
  #awaitSync(): void {
    const isFrameCovered = this.#awaitedSync?.seq === 0;
    if (isFrameCovered) return;
    const call: DurableCall = {
      seq: 0,
      bytes: 0,
      durable: () => {
        if (this.#awaitedSync === call) this.#awaitedSync = undefined;
      },
      finish: (error) => {
        if (error === undefined) this.#parts.onEntriesChanged([NOTICES_NAMESPACE]);
      },
    };
    this.#awaitedSync = call;
    this.#parts.commits.completeWhenDurable(call);
  }
}

/** 0 if there is no notice. In a repaired log, this can be above all locations. */
export function highestNoticeNumber({ entries }: JobTable): number {
  for (const slot of entries.namespace(NOTICES_NAMESPACE)?.withPrefix({ prefix: '', descending: true }) ?? []) {
    const number = Number(entries.rows.key[slot]);
    if (Number.isSafeInteger(number)) return number;
  }
  return 0;
}
