import type { EntryWrite } from '@holdfast/contract';
import { NOTICES_NAMESPACE, type Notice, noticeKey, noticeValue } from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

/** What a notice says about its job. */
type NoticeBody<Kind = Notice> = Kind extends Notice ? Omit<Kind, 'tag' | 'atMs'> : never;

/** Turns the ends and revivals of tagged jobs into entries, whose keys are in the order of the events. */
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
}
