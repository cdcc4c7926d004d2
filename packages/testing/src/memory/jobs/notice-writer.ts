import type { EntryWrite, JobError, Retention } from '@holdfast/contract';
import {
  deathCopyEntries,
  deathEntry,
  NOTICES_NAMESPACE,
  type Notice,
  needsDeathCopies,
  noticeKey,
  noticeValue,
} from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

/** What a notice says about its job. */
type NoticeBody<Kind = Notice> = Kind extends Notice ? Omit<Kind, 'tag' | 'atMs'> : never;

/** Writes death notices, and the end notices of tagged jobs, whose keys are in the order of the events. */
export class NoticeWriter {
  /** Stores the entry of each notice. */
  write: (entry: EntryWrite) => void = () => {};
  #lastNumber = 0;

  /** Does nothing for a job without a tag. */
  add({ noticeTag: tag }: MemoryJob, atMs: number, body: NoticeBody): void {
    if (tag === undefined) return;
    const value = noticeValue({ tag, atMs, ...body });
    this.write({ namespace: NOTICES_NAMESPACE, key: noticeKey(++this.#lastNumber), value });
  }

  addDeath(dead: MemoryJob, atMs: number, error: JobError, retention: Retention): void {
    const { id, shape, attempts, enqueuedAtMs, group, payload, extras } = dead;
    const job = { ...shape, id, attempt: attempts, enqueuedAtMs, ...(group && { group }) };
    const notice = deathEntry({ job, error }, atMs, noticeKey(++this.#lastNumber));
    this.write(notice);
    if (!needsDeathCopies(retention, shape.queue)) return;
    for (const entry of deathCopyEntries(notice.key, { ...extras, payload }, atMs)) this.write(entry);
  }
}
