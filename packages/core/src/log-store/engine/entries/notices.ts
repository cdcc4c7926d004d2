import { type Clock, type JobError, type JobId, LogCorruptError } from '@holdfast/contract';
import {
  type Cancellation,
  cancelEntry,
  DEATH_COPIES_BYTES_MAX,
  DEATHS_NAMESPACE,
  type DeathCopy,
  type DeathEntry,
  type DeathNotice,
  deathCopyEntries,
  deathEntry,
  expiryCountEntry,
  expiryCountKey,
  LOST_NOTICE_TAG,
  NOTICES_NAMESPACE,
  type Notice,
  needsDeathCopies,
  noticeKey,
  noticeValue,
} from '@holdfast/contract/internal';
import { RECORD_HEADER_BYTES, type RecordSource } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type EntryFields, encodeEntry, entryBodyBytes } from '../../state/records/entry-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits, DurableCall } from '../commit/commits.js';
import { entryFlags } from '../commit/log-features.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { Tokens } from '../leases/tokens.js';
import type { Payloads } from '../payloads/payloads.js';
import { type CancelPlan, planCancelNotices } from './cancel-plan.js';
import { deathCopyOf, noticedJob } from './death-notice.js';
import { readEntries } from './entry-page.js';

export interface NoticeParts {
  readonly table: JobTable;
  readonly log: Pick<SegmentedLog, 'nextLocation'> & RecordSource;
  readonly clock: Clock;
  readonly commits: Commits;
  readonly payloads: Payloads;
  readonly diskBudget: DiskBudget;
  readonly storeTag: string;
  /** The source of entry versions. */
  readonly versions: Tokens;
  onEntriesChanged(namespaces: readonly string[]): void;
  onDeathUnreported(id: JobId): void;
}

interface NoticeSync extends DurableCall {
  readonly namespaces: Set<string>;
}

interface Death {
  readonly slot: number;
  readonly notice: DeathNotice;
}

type WithoutHead<Each> = Each extends unknown ? Omit<Each, 'tag' | 'atMs'> : never;

/** What a notice reports about its job. */
export type NoticeEvent = WithoutHead<Notice>;

/**
 * Writes end notices and the notices that workers report. Whatever ends or revives a job calls `prepare` before it
 * reserves its own record, and `append` after it has filled it. Both records are then in one frame, so no crash keeps
 * only one.
 */
export class Notices {
  readonly #parts: NoticeParts;
  #prepared: { readonly tag: string; readonly event: NoticeEvent }[] = [];
  #death: Death | undefined;
  #cancelled: CancelPlan | undefined;
  /** A dead job is read when it is copied. A cancelled one has been read, because retention may delete it at once. */
  #uncopied: { readonly source: number | DeathCopy; readonly noticeKey: string }[] = [];
  /** The size of the payloads that were copied since notices were last synced. */
  #copiedBytes = 0;
  #lastNumber: number;
  /** Waits for the sync of the newest frame with notices. `undefined` once that frame is durable. */
  #awaitedSync: NoticeSync | undefined;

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

  /** For a job that is about to die other than by a call of `fail`. */
  prepareDeath(slot: number, error: JobError): void {
    this.#death = { slot, notice: { job: noticedJob(this.#parts.table, slot, this.#parts.storeTag), error } };
  }

  /** For jobs that are about to be cancelled other than by a call of `fail`. Running jobs are skipped. */
  prepareCancellation(slots: Iterable<number>, cancellation: Cancellation, atMs: number): void {
    this.#cancelled = planCancelNotices(this.#parts, slots, cancellation, atMs, (slot) => this.#readCopy(slot));
  }

  /** An upper bound for what `prepareDeath` adds to the log. */
  deathBytes(slot: number, error: JobError): number {
    const notice = { job: noticedJob(this.#parts.table, slot, this.#parts.storeTag), error };
    return RECORD_HEADER_BYTES + entryBodyBytes(deathEntry(notice, 0, Number.MAX_SAFE_INTEGER), 0);
  }

  /** Appends the prepared notices to the current frame, however full it is. */
  append(atMs: number): void {
    if (this.#death !== undefined) this.#appendDeath(this.#death, atMs);
    if (this.#cancelled !== undefined) this.#appendCancelled(this.#cancelled, atMs);
    if (this.#prepared.length === 0) return;
    const { log, versions } = this.#parts;
    for (const { tag, event } of this.#prepared) {
      // Locations are also the end orders, which `holdfast move` carries over to other stores.
      this.#lastNumber = Math.max(this.#lastNumber + 1, log.nextLocation);
      const head = { namespace: NOTICES_NAMESPACE, key: noticeKey(this.#lastNumber), version: versions.next() };
      this.#write({ ...head, dueAtMs: undefined, jobIds: [], value: noticeValue({ ...event, tag, atMs }) });
    }
    this.#prepared = [];
  }

  /**
   * Writes the copies for the notices just appended, as far as the disk has space to spare. Call it in the same
   * turn, before retention runs, but outside `inOneFrame`, because the copies of one commit can exceed a frame.
   */
  copyJobs(atMs: number): void {
    for (const { source, noticeKey } of this.#uncopied.splice(0)) {
      const copy = typeof source === 'number' ? this.#readCopy(source) : source;
      if (copy === undefined) continue;
      // The copy shares the frame of its notice, unless that is full already.
      this.#parts.commits.ensureFits(0);
      this.#writeIfSpare(deathCopyEntries(noticeKey, copy, atMs));
    }
  }

  #appendDeath({ slot, notice }: Death, atMs: number): void {
    const { table, versions, diskBudget } = this.#parts;
    this.#death = undefined;
    const version = versions.next();
    const entry = { ...deathEntry(notice, atMs, version), version, jobIds: [] };
    // Space was set aside for the notice. If that is gone, being able to open the log and remove jobs matters more.
    if (RECORD_HEADER_BYTES + entryBodyBytes(entry, 0) > diskBudget.bytesFor('deathNotice')) {
      this.#parts.onDeathUnreported(notice.job.id);
      return;
    }
    this.#write(entry);
    if (needsDeathCopies(table.shapes.retention, notice.job.queue))
      this.#uncopied.push({ source: slot, noticeKey: entry.key });
  }

  /** No space is set aside for these notices, and a full store must still be able to cancel jobs. */
  #appendCancelled({ notices, counts }: CancelPlan, atMs: number): void {
    const { versions, onDeathUnreported } = this.#parts;
    this.#cancelled = undefined;
    for (const { notice, untilMs, copy } of notices) {
      const entry = cancelEntry(notice, untilMs, versions.next());
      if (!this.#writeIfSpare([entry])) onDeathUnreported(notice.job.id);
      else if (copy !== undefined) this.#uncopied.push({ source: copy, noticeKey: entry.key });
    }
    for (const { latest, count } of counts) {
      const [, page] = readEntries(this.#parts, { namespace: DEATHS_NAMESPACE, keys: [expiryCountKey(latest)] });
      this.#writeIfSpare([expiryCountEntry(latest, count, page?.entries[0]?.value, atMs)]);
    }
  }

  /** Returns `undefined` if the job is corrupt, or too much has been copied since the last sync. */
  #readCopy(slot: number): DeathCopy | undefined {
    const { table, payloads } = this.#parts;
    const copiedBytes = this.#copiedBytes + table.columns.payloadBytes.at(slot);
    const copy = copiedBytes <= DEATH_COPIES_BYTES_MAX ? deathCopyOf(payloads, slot) : undefined;
    if (copy !== undefined) this.#copiedBytes = copiedBytes;
    return copy;
  }

  /** Writes all of the entries to the current frame, or none if the disk has no space to spare. */
  #writeIfSpare(entries: readonly DeathEntry[]): boolean {
    const { diskBudget, versions } = this.#parts;
    const bytes = entries.reduce((sum, entry) => sum + RECORD_HEADER_BYTES + entryBodyBytes(entry, 0), 0);
    if (!diskBudget.admitsRecords(bytes)) return false;
    for (const entry of entries) this.#write({ ...entry, version: versions.next(), jobIds: [] });
    return true;
  }

  #write(entry: EntryFields): void {
    const { table, commits } = this.#parts;
    const record = commits.reserve(RECORD.entry, entryBodyBytes(entry, 0), entryFlags(entry.namespace));
    encodeEntry(record, entry);
    table.entries.apply(entry, record);
    this.#awaitSync().namespaces.add(entry.namespace);
  }

  /** An ack does not wait for a sync, so the notices of a frame request one. */
  #awaitSync(): NoticeSync {
    const isFrameCovered = this.#awaitedSync?.seq === 0;
    if (isFrameCovered) return this.#awaitedSync!;
    const call: NoticeSync = {
      namespaces: new Set(),
      seq: 0,
      bytes: 0,
      durable: () => {
        this.#copiedBytes = 0;
        if (this.#awaitedSync === call) this.#awaitedSync = undefined;
      },
      finish: (error) => {
        if (error === undefined) this.#parts.onEntriesChanged([...call.namespaces]);
      },
    };
    this.#awaitedSync = call;
    this.#parts.commits.completeWhenDurable(call);
    return call;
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
