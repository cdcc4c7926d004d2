import type { Clock, EntryWrite, JobStore, LeasedJob } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { readHead } from './read-stream.js';
import { deletePages } from './stream-cleanup.js';
import type { StreamContent } from './stream-content.js';
import {
  hasSameOwner,
  headWrite,
  noValues,
  type Page,
  randomId,
  STREAMS_NAMESPACE,
  type StreamHead,
  type StreamValue,
  streamKeys,
  toGroups,
} from './stream-records.js';

/** Every commit rewrites the values in the head, so those of earlier commits move to a page at this length. */
const PAGE_LENGTH_MIN = 1024;
/** A whole stream in pages of this length fits into one commit. */
const PAGE_LENGTH_MAX = 16 * 1024;
const WRITERS_MAX = 16;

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
  /** The earlier generations whose pages are still to be deleted. */
  readonly #replaced = new Set<string>();
  #version: string | null = null;
  #writer = { id: '', generation: '' };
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

  /** Reads the head. Returns false if a later lease has written it, or if it was deleted with its job. */
  async load(): Promise<boolean> {
    const { id, token } = this.#job;
    const { entry, nowMs } = await readHead(this.#store, id);
    const head: StreamHead | undefined = entry && JSON.parse(entry.value);
    if (this.isOwn ? head?.token !== token : head !== undefined && head.token > token) return false;
    const isOfReplacedJob = head !== undefined && head.identity !== this.#identity;
    if (isOfReplacedJob) await deletePages(this.#store, [streamKeys.pages(id, head.identity)]);
    this.#offsetMs = nowMs - this.#clock.monotonicMs();
    this.#adopt(isOfReplacedJob ? undefined : head, entry?.version ?? null);
    return true;
  }

  /** Stores what has changed. Returns false after a conflict. */
  async save(content: StreamContent, isFinal: boolean): Promise<boolean> {
    const { generation, count, gaps } = content;
    const base = this.head?.generation === generation ? this.head : undefined;
    if (this.isOwn && base?.count === count && isFinal === (base.isFinal === true)) return true;
    const from = base?.paged ?? 0;
    const values = content.valuesFrom(from);
    const ends = pageEnds(values, (base?.count ?? 0) - from);
    const inPages = ends.at(-1) ?? 0;
    const head = this.#headWith({
      generation,
      writers: base?.count === count ? base.writers : this.#writersAfter(base, content),
      count,
      gaps,
      paged: from + inPages,
      tail: toGroups(values.slice(inPages)),
      isFinal: isFinal || undefined,
      isCut: this.head?.isCut,
    });
    const pages = ends.map((end, index): EntryWrite => {
      const start = ends[index - 1] ?? 0;
      const page: Page = [from + start, toGroups(values.slice(start, end))];
      return { namespace: STREAMS_NAMESPACE, key: streamKeys.page(head, from + end), value: JSON.stringify(page) };
    });
    return await this.#commit(head, pages, false);
  }

  /** Marks the stream as incomplete, and leaves its values as they are. Returns false after a conflict. */
  async cut(): Promise<boolean> {
    if (this.head?.isCut && (this.head.isFinal || !this.isOwn)) return true;
    const head = this.#headWith({ ...(this.head ?? noValues()), isFinal: this.isOwn || undefined, isCut: true });
    return await this.#commit(head, [], true);
  }

  /** Pages that a crash leaves behind are deleted with the job. */
  async deleteReplacedPages(): Promise<void> {
    if (this.#replaced.size === 0) return;
    const prefixes = [...this.#replaced].map((generation) =>
      streamKeys.pages(this.#job.id, this.#identity, generation),
    );
    await deletePages(this.#store, prefixes);
    this.#replaced.clear();
  }

  async #commit(head: StreamHead, pages: readonly EntryWrite[], essential: boolean): Promise<boolean> {
    this.isOutdated = true;
    const result = await this.#store.commit({ writes: [headWrite(head, this.#version), ...pages], essential });
    if (result.outcome === 'committed') this.#adopt(head, result.written[0]!.version!);
    return !this.isOutdated;
  }

  #adopt(head: StreamHead | undefined, version: string | null): void {
    const last = this.head;
    if (last !== undefined && last.paged > 0 && last.generation !== head?.generation)
      this.#replaced.add(last.generation);
    this.head = head;
    this.#version = version;
    this.isOutdated = false;
  }

  #headWith(fields: Omit<StreamHead, 'jobId' | 'identity' | 'token' | 'atMs'>): StreamHead {
    const { id: jobId, token } = this.#job;
    const atMs = Math.round(this.#offsetMs + this.#clock.monotonicMs());
    return Object.assign(fields, { jobId, identity: this.#identity, token, atMs });
  }

  #writersAfter(base: StreamHead | undefined, { generation, count }: StreamContent): StreamHead['writers'] {
    if (this.#writer.generation !== generation) this.#writer = { id: randomId(), generation };
    const { id } = this.#writer;
    const others = base?.writers.filter(([other]) => other !== id) ?? [];
    return [...others.slice(1 - WRITERS_MAX), [id, count]];
  }
}

/**
 * Divides values into pages, and returns the index at which each ends. A small commit leaves its new values in the
 * head, so that a reader which keeps up needs no page.
 * @param stored How many of the values are in the head already.
 */
function pageEnds(values: readonly StreamValue[], stored: number): number[] {
  const ends: number[] = [];
  let length = 0;
  for (const [index, value] of values.entries()) {
    const { step = '', place = '', data } = value;
    length += data.length + 3 + (hasSameOwner(value, values[index - 1]) ? 0 : step.length + place.length);
    if (length < (index + 1 === stored ? PAGE_LENGTH_MIN : PAGE_LENGTH_MAX)) continue;
    ends.push(index + 1);
    length = 0;
  }
  return ends;
}
