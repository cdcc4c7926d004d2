import type { JobStore } from '@holdfast/contract';
import type { StoredPage } from './stream-records.js';
import {
  type DroppedGroup,
  fromGroups,
  type Page,
  STREAMS_NAMESPACE,
  type StreamHead,
  type StreamValue,
  streamKeys,
} from './stream-records.js';
import { readParts } from './value-parts.js';

const READ_LENGTH = 256 * 1024;
/** Applies while the pages may be longer than those that have been read. */
const GUESSED_PAGES_MAX = 16;

/** If it has parts, its last value is a gap, and `bytes` does not include them. */
export interface ReadPage extends StoredPage {
  readonly values: readonly StreamValue[];
}

/**
 * Returns consecutive pages from the one that holds a position: about 256 KiB of them, or one. Only the last can have
 * parts. It stops at a page that has been deleted or replaced since the head was read.
 */
export async function readPages(store: JobStore, head: StreamHead, from: number): Promise<ReadPage[]> {
  const pages: ReadPage[] = [];
  let [position, left, longest] = [from, READ_LENGTH, 0];
  for (let guess = 1; guess > 0 && position < head.paged;) {
    const limit = Math.min(head.paged - position, pagesPerRead(head, left, guess));
    const query = { prefix: streamKeys.generation(head), after: streamKeys.page(head, position), limit };
    const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, ...query });
    if (entries.length === 0) break;
    for (const { value } of entries) {
      const page = pages.length > 0 && value.length > left ? undefined : parsePage(head, value);
      if (page === undefined || page.start > position) return pages;
      pages.push(page);
      if (page.parts > 0) return pages;
      position = page.end;
      left -= value.length;
      longest = Math.max(longest, value.length);
    }
    guess = Math.min(4 * limit, GUESSED_PAGES_MAX, Math.floor(left / longest));
  }
  return pages;
}

/** Yields the pages and then the tail, as a page of no size. It stops at a page that has been deleted or replaced. */
export async function* oldestPagesFirst(store: JobStore, head: StreamHead): AsyncGenerator<ReadPage> {
  for (let position = head.dropped ?? 0; position < head.paged;) {
    const pages = await readPages(store, head, position);
    if (pages.length === 0) return;
    yield* pages;
    position = pages.at(-1)!.end;
  }
  yield tailPage(head);
}

/** The reverse of `oldestPagesFirst`. */
export async function* newestPagesFirst(store: JobStore, head: StreamHead): AsyncGenerator<ReadPage> {
  yield tailPage(head);
  const { dropped = 0 } = head;
  for (let [end, guess] = [head.paged, 1]; end > dropped; guess = Math.min(4 * guess, GUESSED_PAGES_MAX)) {
    const limit = Math.min(end - dropped, pagesPerRead(head, READ_LENGTH, guess));
    const query = { prefix: streamKeys.generation(head), after: streamKeys.page(head, end + 1), limit };
    const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, ...query, descending: true });
    if (entries.length === 0) return;
    for (const { key, value } of entries) {
      const page = end > dropped && key === streamKeys.page(head, end) ? parsePage(head, value) : undefined;
      if (page === undefined) return;
      yield page;
      end = page.start;
    }
  }
}

/** Returns the values of a page, including the one in its parts, or `undefined` if those have been deleted. */
export async function wholeValues(
  store: JobStore,
  head: StreamHead,
  page: ReadPage,
): Promise<readonly StreamValue[] | undefined> {
  if (page.parts === 0) return page.values;
  const data = await readParts(store, streamKeys.valueParts(head, page));
  return data === undefined ? undefined : page.values.with(-1, { ...page.values.at(-1), data });
}

/** Returns `undefined` if the parts have been deleted or replaced since the head was read. */
export async function readDropped(store: JobStore, head: StreamHead): Promise<DroppedGroup[] | undefined> {
  if (head.droppedParts === undefined) return [];
  const data = await readParts(store, streamKeys.droppedParts(head, head.droppedParts));
  const groups: DroppedGroup[] | undefined = data && JSON.parse(data.slice(1));
  return groups?.reduce((sum, { count }) => sum + count, 0) === head.dropped ? groups : undefined;
}

function pagesPerRead({ pageLength }: StreamHead, length: number, guess: number): number {
  return Math.min(1000, Math.max(guess, pageLength ? Math.floor(length / pageLength) : 0));
}

/** Returns `undefined` if the page is newer than the head. */
function parsePage(head: StreamHead, text: string): ReadPage | undefined {
  const [start, groups, revision = 0, parts = 0]: Page = JSON.parse(text);
  if (start >= head.paged || revision > (head.revision ?? revision)) return undefined;
  const values = fromGroups(groups);
  return { start, end: start + values.length, revision, parts, bytes: Buffer.byteLength(text), values };
}

function tailPage({ paged, count, tail }: StreamHead): ReadPage {
  return { start: paged, end: count, revision: 0, parts: 0, bytes: 0, values: fromGroups(tail) };
}
