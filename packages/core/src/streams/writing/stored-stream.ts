import type { Clock, EntryWrite, JobStore, LeasedJob } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { oldestPagesFirst, readDropped, wholeValues } from '../storage/read-pages.js';
import { readHead } from '../storage/read-stream.js';
import { deleteKeys, deletePages } from '../storage/stream-cleanup.js';
import {
  headWrite,
  noValues,
  randomId,
  STREAMS_NAMESPACE,
  type StreamHead,
  type StreamValue,
  streamKeys,
} from '../storage/stream-records.js';
import { storedBytes } from '../storage/value-parts.js';
import { type PageChanges, StoredPages } from './stored-pages.js';
import { ValueList } from './value-list.js';

const WRITERS_MAX = 16;

type HeadFields = Omit<StreamHead, 'jobId' | 'identity' | 'token' | 'atMs'>;

/** The entries of one job's stream, as one run sees and changes them. */
export class StoredStream {
  /** Absent if the job has no stream yet. */
  head: StreamHead | undefined;
  /** Whether `load` must be called, because a commit has conflicted or has an unknown outcome. */
  isOutdated = true;
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #job: LeasedJob;
  readonly #identity: string;
  /** Present from `readList` until another run changes the stream. */
  #pages: StoredPages | undefined;
  /** A commit is repeated unchanged until it has succeeded, because an earlier try may have taken effect. */
  #pending: { readonly head: HeadFields; readonly pages: PageChanges } | undefined;
  /** The earlier generations and the dropped pages that are still to be deleted. */
  readonly #replaced = new Set<string>();
  #droppedKeys: readonly string[] = [];
  #version: string | null = null;
  #headBytes = 0;
  #writer: string | undefined;
  /** The store's time minus the monotonic time. */
  #offsetMs = 0;

  constructor(store: JobStore, clock: Clock, job: LeasedJob) {
    this.#store = store;
    this.#clock = clock;
    this.#job = job;
    this.#identity = identityOf(job);
  }

  /** Whether this run has committed, after which no earlier run can. */
  get isOwn(): boolean {
    return this.head?.token === this.#job.token;
  }

  /** Whether the list from `readList` still applies. */
  get isRead(): boolean {
    return this.#pages !== undefined;
  }

  /** Whether `save` must be called again before the list changes. */
  get isSaving(): boolean {
    return this.#pending !== undefined;
  }

  /** The size of all entries after the last `save`. */
  get bytes(): number {
    return this.#headBytes + this.#pages!.bytes;
  }

  /** Reads the head. Returns false if a later lease has written it, or if it was deleted with its job. */
  async load(): Promise<boolean> {
    const { id, token } = this.#job;
    const { entry, nowMs } = await readHead(this.#store, id);
    const head: StreamHead | undefined = entry && JSON.parse(entry.value);
    if (this.isOwn ? head?.token !== token : head !== undefined && head.token > token) return false;
    const isOfReplacedJob = head !== undefined && head.identity !== this.#identity;
    if (isOfReplacedJob) await deletePages(this.#store, [streamKeys.pages(id, head.identity)]);
    this.#offsetMs = nowMs - this.#clock.monotonicMs();
    const version = entry?.version ?? null;
    // Until this run has committed, an earlier one can change the stream.
    if (head?.token !== token && version !== this.#version) this.#pages = this.#pending = undefined;
    this.#adopt(isOfReplacedJob ? undefined : head, version);
    return true;
  }

  /** Reads what earlier runs have stored, up to the first page that is missing. */
  async readList(): Promise<{ list: ValueList; isIntact: boolean }> {
    const { head } = this;
    const pages = new StoredPages({ jobId: this.#job.id, identity: this.#identity });
    const groups = head === undefined ? [] : await readDropped(this.#store, head);
    const list = new ValueList(groups ?? [{ count: head!.dropped!, gaps: 0 }]);
    if (list.count > 0) pages.droppedBytes = storedBytes(`t${JSON.stringify(groups)}`);
    for await (const page of head === undefined ? [] : oldestPagesFirst(this.#store, head)) {
      const values = await wholeValues(this.#store, head!, page);
      if (values === undefined) break;
      for (const value of values.slice(list.count - page.start)) list.load(value);
      const { start, end, revision, parts, bytes } = page;
      const partsBytes = parts === 0 ? 0 : storedBytes(values.at(-1)!.data);
      if (start < head!.paged) pages.add({ start, end, revision, parts, bytes: bytes + partsBytes });
    }
    const isIntact = groups !== undefined && list.count === (head?.count ?? 0);
    if (!isIntact) list.changedFrom = 0;
    this.#pages = pages;
    return { list, isIntact };
  }

  /** Reads the values that a list has released. Returns false if a page is missing. */
  async restore(list: ValueList): Promise<boolean> {
    const released: StreamValue[] = [];
    for await (const page of oldestPagesFirst(this.#store, this.head!)) {
      if (page.start >= list.released) break;
      const values = await wholeValues(this.#store, this.head!, page);
      if (values === undefined) break;
      released.push(...values);
    }
    if (released.length === list.released) list.restore(released);
    return list.released === 0;
  }

  /** Stores what has changed. Returns false after a conflict. */
  async save(list: ValueList, isFinal: boolean): Promise<boolean> {
    if (this.#pending === undefined && this.isOwn && !this.#differsFrom(list, isFinal)) return true;
    this.#pending ??= this.#prepare(list, isFinal);
    const { head, pages } = this.#pending;
    const writes = [...pages.writes].map(([key, value]): EntryWrite => ({ namespace: STREAMS_NAMESPACE, key, value }));
    if (!(await this.#commit({ ...head, isCut: this.head?.isCut }, writes, false))) return false;
    this.#droppedKeys = this.#droppedKeys.concat(pages.droppedKeys);
    this.#pending = undefined;
    return true;
  }

  /** Marks the stream as incomplete, and leaves its values as they are. Returns false after a conflict. */
  async cut(): Promise<boolean> {
    this.#pending = undefined;
    if (this.head?.isCut && (this.head.isFinal || !this.isOwn)) return true;
    return await this.#commit(
      { ...(this.head ?? noValues()), isFinal: this.isOwn || undefined, isCut: true },
      [],
      true,
    );
  }

  /** Pages that a crash leaves behind are deleted with the job. */
  async deleteUnusedPages(): Promise<void> {
    if (this.#replaced.size === 0 && this.#droppedKeys.length === 0) return;
    await deleteKeys(this.#store, this.#droppedKeys);
    this.#droppedKeys = [];
    await deletePages(this.#store, [...this.#replaced]);
    this.#replaced.clear();
  }

  #differsFrom({ count, dropped, changedFrom, movedFrom }: ValueList, isFinal: boolean): boolean {
    const head = this.head!;
    if (Math.min(changedFrom, movedFrom) < head.count || isFinal !== (head.isFinal === true)) return true;
    return count !== head.count || dropped.count !== (head.dropped ?? 0);
  }

  #prepare(list: ValueList, isFinal: boolean): { head: HeadFields; pages: PageChanges } {
    const writers = this.#writersOf(list);
    const pages = this.#pages!.update(this.head, list);
    const hidden = list.dropped.count + this.#pages!.splitValues;
    const counts = { count: list.count, gaps: list.gaps + hidden, hidden: hidden || undefined };
    return { head: { ...pages.layout, writers, ...counts, isFinal: isFinal || undefined }, pages };
  }

  /** The cursors up to the first changed value stay valid. */
  #writersOf({ count, changedFrom }: ValueList): StreamHead['writers'] {
    const { writers = [], count: stored = 0 } = this.head ?? {};
    if (changedFrom < stored) this.#writer = undefined;
    else if (count === stored && writers.length > 0) return writers;
    this.#writer ??= randomId();
    const others = writers
      .map(([id, reached]) => [id, Math.min(reached, changedFrom)] as const)
      .filter(([id, reached]) => id !== this.#writer && reached > 0);
    return [...others.slice(1 - WRITERS_MAX), [this.#writer, count]];
  }

  async #commit(fields: HeadFields, pages: readonly EntryWrite[], essential: boolean): Promise<boolean> {
    const { id: jobId, token } = this.#job;
    const atMs = Math.round(this.#offsetMs + this.#clock.monotonicMs());
    const head = Object.assign(fields, { jobId, identity: this.#identity, token, atMs });
    const write = headWrite(head, this.#version);
    this.isOutdated = true;
    const result = await this.#store.commit({ writes: [write, ...pages], essential });
    if (result.outcome !== 'committed') return false;
    this.#adopt(head, result.written[0]!.version!);
    this.#headBytes = Buffer.byteLength(write.value!);
    return true;
  }

  #adopt(head: StreamHead | undefined, version: string | null): void {
    const last = this.head;
    if (last !== undefined && last.paged > 0 && last.generation !== head?.generation)
      this.#replaced.add(streamKeys.generation(last));
    this.head = head;
    this.#version = version;
    this.isOutdated = false;
  }
}
