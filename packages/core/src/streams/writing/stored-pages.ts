import { toStored } from '../../steps/storage/step-records.js';
import {
  GAP,
  type Generation,
  hasSameOwner,
  type Page,
  type PageFacts,
  randomId,
  type StoredPage,
  type StreamHead,
  type StreamValue,
  streamKeys,
  toGroups,
} from '../storage/stream-records.js';
import { needsParts, toParts } from '../storage/value-parts.js';
import type { ValueList } from './value-list.js';

/** Every commit rewrites the values in the head, so those of earlier commits move to a page at this length. */
const PAGE_LENGTH_MIN = 1024;
/** A whole stream in pages of this length fits into one commit. */
const PAGE_LENGTH_MAX = 16 * 1024;
/** So does the deletion of this many pages, beside it. */
const REPLACED_PAGES_MAX = 300;
/** Rewriting less than this costs little, and release 0.5.0 notices a new generation sooner than a revision. */
const REUSED_BYTES_MIN = 64 * 1024;

type Layout = Pick<
  StreamHead,
  'generation' | 'revision' | 'dropped' | 'droppedParts' | 'paged' | 'pageLength' | 'tail'
>;

export interface PageChanges {
  /** What the head must say. */
  readonly layout: Layout;
  /** To be committed with the head. */
  readonly writes: ReadonlyMap<string, string | null>;
  /** To be deleted afterwards. */
  readonly droppedKeys: readonly string[];
}

/** The pages of a stream's current generation. It decides which of them a commit writes and deletes. */
export class StoredPages {
  /** The number of values that are in parts. */
  splitValues = 0;
  /** The size of the parts that describe the dropped values. */
  droppedBytes = 0;
  readonly #of: Omit<Generation, 'generation'>;
  readonly #pages: StoredPage[] = [];
  #bytes = 0;

  constructor(of: Omit<Generation, 'generation'>) {
    this.#of = of;
  }

  get bytes(): number {
    return this.#bytes + this.droppedBytes;
  }

  add(page: StoredPage): void {
    this.#pages.push(page);
    this.#measure(page, 1);
  }

  /** Returns what turns the stream of `head` into `list`, and assumes from then on that it has been stored. */
  update(head: StreamHead | undefined, list: ValueList): PageChanges {
    const changedFrom = Math.min(list.changedFrom, list.movedFrom);
    const replaced = this.#take(this.#pages.findLastIndex(({ end }) => end <= changedFrom) + 1, this.#pages.length);
    const base = this.#canContinue(head, changedFrom, replaced) ? head : undefined;
    if (base === undefined) this.#take(0, this.#pages.length);
    const of = { ...this.#of, generation: base?.generation ?? randomId() };
    const isRevised = base !== undefined && replaced.length > 0;
    const revision = base === undefined ? 0 : isRevised ? base.revision! + 1 : base.revision;
    const keysOf = (page: PageFacts): string[] => [streamKeys.page(of, page.end), ...streamKeys.valueParts(of, page)];
    const writes = new Map<string, string | null>(isRevised ? replaced.flatMap(keysOf).map((key) => [key, null]) : []);

    const dropped = list.dropped.count;
    const firstKept = this.#pages.findIndex(({ end }) => end > dropped);
    const droppedKeys = this.#take(0, firstKept === -1 ? this.#pages.length : firstKept).flatMap(keysOf);
    const droppedParts = dropped === (base?.dropped ?? 0) ? base?.droppedParts : this.#writeDropped(of, list, writes);
    if (dropped === 0) this.droppedBytes = 0;

    const from = this.#pages.at(-1)?.end ?? dropped;
    const values = list.takeFrom(from);
    // The pages of release 0.5.0 have an unknown length.
    let pageLength = base === undefined ? 0 : base.pageLength;
    let paged = from;
    for (const end of pageEnds(values, Math.min(base?.count ?? 0, changedFrom) - from)) {
      const length = this.#writePage(of, revision ?? 0, paged, values.slice(paged - from, end), writes);
      if (pageLength !== undefined) pageLength = Math.max(pageLength, length);
      paged = from + end;
    }
    const tail = toGroups(values.slice(paged - from));
    const { generation } = of;
    const layout = { generation, revision, dropped: dropped || undefined, droppedParts, paged, pageLength, tail };
    return { layout, writes, droppedKeys };
  }

  /** Whether the pages before the replaced ones can stay. Otherwise the stream is rewritten as a new generation. */
  #canContinue(head: StreamHead | undefined, changedFrom: number, replaced: readonly StoredPage[]): boolean {
    if (head === undefined || changedFrom === 0) return false;
    if (changedFrom >= head.paged) return true;
    return head.revision !== undefined && this.#bytes >= REUSED_BYTES_MIN && replaced.length <= REPLACED_PAGES_MAX;
  }

  /** Returns the length of the page without its parts. */
  #writePage(
    of: Generation,
    revision: number,
    start: number,
    values: StreamValue[],
    writes: Map<string, string | null>,
  ): number {
    const { step, place, data } = values.at(-1)!;
    const parts = needsParts(data) ? toParts(data) : [];
    const groups = toGroups(parts.length === 0 ? values : values.with(-1, { step, place, data: GAP }));
    const text = JSON.stringify([start, groups, revision, parts.length] satisfies Page);
    const facts = { start, end: start + values.length, revision, parts: parts.length };
    writes.set(streamKeys.page(of, facts.end), text);
    this.add({
      ...facts,
      bytes: Buffer.byteLength(text) + writeParts(streamKeys.valueParts(of, facts), parts, writes),
    });
    return text.length;
  }

  /** Returns the number of parts. */
  #writeDropped(of: Generation, list: ValueList, writes: Map<string, string | null>): number {
    const parts = toParts(toStored(JSON.stringify(list.dropped.groups)));
    this.droppedBytes = writeParts(streamKeys.droppedParts(of, parts.length), parts, writes);
    return parts.length;
  }

  #take(start: number, end: number): StoredPage[] {
    const pages = this.#pages.splice(start, end - start);
    for (const page of pages) this.#measure(page, -1);
    return pages;
  }

  #measure({ bytes, parts }: StoredPage, change: 1 | -1): void {
    this.#bytes += change * bytes;
    if (parts > 0) this.splitValues += change;
  }
}

/** Returns their size. */
function writeParts(keys: readonly string[], parts: readonly string[], writes: Map<string, string | null>): number {
  for (const [index, key] of keys.entries()) writes.set(key, parts[index]!);
  return parts.reduce((bytes, part) => bytes + part.length, 0);
}

/**
 * Divides values into pages, and returns the index at which each ends. A large value ends its page. A small commit
 * leaves its new values in the head, so that a reader which keeps up needs no page.
 * @param stored How many of the values were stored before.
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
