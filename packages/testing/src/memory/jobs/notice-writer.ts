import type { Entry, EntryWrite, JobError, Retention } from '@holdfast/contract';
import {
  attemptLimitOf,
  type Cancellation,
  cancelEntry,
  deathCopyEntries,
  deathEntry,
  expiryCountEntry,
  expiryCountKey,
  listenedUntilMs,
  NOTICES_NAMESPACE,
  type Notice,
  needsDeathCopies,
  noticeKey,
  noticeValue,
} from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

/** What a notice says about its job. */
type NoticeBody<Kind = Notice> = Kind extends Notice ? Omit<Kind, 'tag' | 'atMs'> : never;

/** Writes the notices that workers report, and the end notices of tagged jobs, with keys in the order of events. */
export class NoticeWriter {
  /** Stores the entry of each notice. */
  write: (entry: EntryWrite) => void = () => {};
  /** Reads an entry in the namespace of the death notices. */
  read: (key: string) => Entry | undefined = () => undefined;
  #lastNumber = 0;

  /** Does nothing for a job without a tag. */
  add({ noticeTag: tag }: MemoryJob, atMs: number, body: NoticeBody): void {
    if (tag === undefined) return;
    const value = noticeValue({ tag, atMs, ...body });
    this.write({ namespace: NOTICES_NAMESPACE, key: noticeKey(++this.#lastNumber), value });
  }

  addDeath(dead: MemoryJob, atMs: number, error: JobError, retention: Retention): void {
    const notice = deathEntry({ job: noticedJob(dead), error }, atMs, noticeKey(++this.#lastNumber));
    this.write(notice);
    if (needsDeathCopies(retention, dead.shape.queue)) this.#copy(dead, notice.key, atMs);
  }

  /** For a job that was waiting. */
  addCancellation(cancelled: MemoryJob, atMs: number, cancellation: Cancellation): void {
    const job = noticedJob(cancelled);
    const untilMs = listenedUntilMs(cancellation, job, atMs, (key) => this.read(key)?.dueAtMs);
    if (untilMs !== undefined) {
      const notice = cancelEntry({ job, cancellation }, untilMs, noticeKey(++this.#lastNumber));
      this.write(notice);
      this.#copy(cancelled, notice.key, atMs);
    } else if (cancellation.by === 'expiry') {
      this.write(expiryCountEntry(job, 1, this.read(expiryCountKey(job))?.value, atMs));
    }
  }

  #copy({ extras, payload }: MemoryJob, key: string, atMs: number): void {
    for (const entry of deathCopyEntries(key, { ...extras, payload }, atMs)) this.write(entry);
  }
}

function noticedJob({ id, shape, attempts, enqueuedAtMs, group, runMeta }: MemoryJob) {
  const maxAttempts = attemptLimitOf(shape.maxAttempts, runMeta);
  return { ...shape, id, attempt: attempts, maxAttempts, enqueuedAtMs, ...(group && { group }) };
}
