import { LIMITS } from '../../bounds.js';
import { FRAME_HEADER_BYTES } from '../../log/format/frame-codec.js';
import { RECORD_HEADER_BYTES, recordMatches } from '../../log/format/record-codec.js';
import type { ReadWindow } from '../../log/reading/read-window.js';
import type { Damage } from './segment-walk.js';

/** The records salvaged from a damaged range. Offsets are valid until the read window moves. */
export interface SalvagedRecords {
  /** The window offset at which the damaged range starts. */
  readonly at: number;
  /** The window offsets of the headers of intact records, in order. */
  readonly intact: readonly number[];
  /** The number of unrecoverable records. `undefined` if unknown. */
  readonly lost: number | undefined;
}

interface Region {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  readonly start: number;
  readonly end: number;
}

/**
 * Finds the provably intact records in a damaged range. Each must match its checksum and start at a known record
 * boundary: the start of a frame, the end of an intact record, or the start of a sequence of intact records that has
 * the expected count and ends exactly at the frame's end. Looking like a record is not enough, because a payload can
 * contain such bytes.
 */
export function findIntactRecords(window: ReadWindow, damage: Damage): SalvagedRecords {
  const { offset, end, header, heldNoRecords } = damage;
  const none = { at: 0, intact: [], lost: heldNoRecords ? 0 : undefined };
  const bytes = Math.min(end - offset, LIMITS.frameBytesMax);
  if (heldNoRecords || offset === 0 || bytes < FRAME_HEADER_BYTES + RECORD_HEADER_BYTES) return none;
  const at = window.load(offset, bytes);
  if (at < 0) return none;
  const start = at + FRAME_HEADER_BYTES;
  const region = { bytes: window.buffer, view: window.view, start, end: at + bytes };
  if (header === undefined) return { at, ...ofUnknownFrame(region, damage) };
  return { at, ...ofKnownFrame({ ...region, end: Math.min(region.end, start + header.recordsBytes) }, header) };
}

function ofKnownFrame(region: Region, header: { readonly recordsBytes: number; readonly recordCount: number }) {
  const isComplete = region.end - region.start === header.recordsBytes;
  const chain = isComplete ? chainFrom(region, region.start, header.recordCount) : undefined;
  if (chain !== undefined) {
    const intact = chain.filter((at) => isIntact(region, at));
    return { intact, lost: header.recordCount - intact.length };
  }
  const first = intactFrom(region, region.start, header.recordCount);
  const last = isComplete ? rowAtEnd(region, first.end, header.recordCount - first.intact.length - 1) : [];
  const intact = [...first.intact, ...last];
  return { intact, lost: header.recordCount - intact.length };
}

/** Without a frame header, only the position of the first record is known. */
function ofUnknownFrame(region: Region, { firstSeq, lastSeq }: Damage) {
  const { intact, end } = intactFrom(region, region.start, Number.POSITIVE_INFINITY);
  const padding = region.bytes.subarray(end, region.end);
  const fillsOneFrame = firstSeq === lastSeq && padding.length < 8 && padding.every((byte) => byte === 0);
  return { intact, lost: fillsOneFrame && intact.length > 0 ? 0 : undefined };
}

/** Collects up to `limit` consecutive intact records. */
function intactFrom(region: Region, from: number, limit: number): { readonly intact: number[]; readonly end: number } {
  const intact: number[] = [];
  let at = from;
  while (intact.length < limit && isIntact(region, at)) {
    intact.push(at);
    at = recordEnd(region, at);
  }
  return { intact, end: at };
}

/**
 * Finds `count` consecutive intact records after `after` that end with the frame. Returns none if that is ambiguous.
 */
function rowAtEnd(region: Region, after: number, count: number): readonly number[] {
  if (count <= 0) return [];
  let found: readonly number[] | undefined;
  for (let at = after + 1; at + RECORD_HEADER_BYTES <= region.end; at++) {
    const row = isPossible(region, at) ? chainFrom(region, at, count) : undefined;
    if (row === undefined || !row.every((record) => isIntact(region, record))) continue;
    if (found !== undefined) return [];
    found = row;
  }
  return found ?? [];
}

/**
 * Follows the lengths of `count` records from `from`. Returns `undefined` unless they end exactly at the region's end.
 */
function chainFrom(region: Region, from: number, count: number): number[] | undefined {
  const chain: number[] = [];
  let at = from;
  while (chain.length < count) {
    if (at + RECORD_HEADER_BYTES > region.end) return undefined;
    chain.push(at);
    at = recordEnd(region, at);
  }
  return at === region.end ? chain : undefined;
}

function isIntact(region: Region, at: number): boolean {
  if (!isPossible(region, at)) return false;
  return recordMatches(region.bytes, region.view, at, recordEnd(region, at) - at);
}

function isPossible({ bytes, view, end }: Region, at: number): boolean {
  if (at + RECORD_HEADER_BYTES > end || bytes[at + 8] === 0) return false;
  return RECORD_HEADER_BYTES + view.getUint32(at, true) <= end - at;
}

function recordEnd({ view }: Region, at: number): number {
  return at + RECORD_HEADER_BYTES + view.getUint32(at, true);
}
