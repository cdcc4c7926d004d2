import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  decodeRemembered,
  encodeRequests,
  type Request,
  requestBytes,
  requestsBodyBytes,
} from '../records/remembered-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { RequestTable } from './request-table.js';

const DAY_MS = 24 * 3_600_000;
const SEGMENT = 2 ** 32;

function request(order: number, { id = `r${order}`, atMs = order, jobs = 1 } = {}): Request {
  return { id, fingerprint: '0'.repeat(32), atMs, order, answer: { firstId: order, scheduled: new Uint8Array(jobs) } };
}

describe('RequestTable', () => {
  it('evicts the oldest requests beyond the request and job limits', () => {
    const table = new RequestTable({ requests: 3, jobs: 10 });
    const known = () => [1, 2, 3, 4, 5, 6].filter((order) => table.find(`r${order}`, 10) !== undefined);
    for (const order of [1, 2, 3, 4]) table.remember(request(order), order);
    expect(known()).toEqual([2, 3, 4]);
    table.remember(request(5, { jobs: 9 }), 5);
    expect(known()).toEqual([4, 5]);
    table.remember(request(6, { jobs: 10 }), 6);
    expect(known()).toEqual([6]);
  });

  it('expires an id after a day, and accepts it again', () => {
    const table = new RequestTable();
    table.remember(request(1, { id: 'a', atMs: 5 }), 1);
    expect(table.find('a', 5 + DAY_MS - 1)?.order).toBe(1);
    expect(table.find('a', 5 + DAY_MS)).toBeUndefined();
    table.remember(request(2, { id: 'a', atMs: 5 + DAY_MS }), 2);
    expect(table.find('a', 5 + DAY_MS)?.order).toBe(2);
    expect(table.size).toBe(1);
  });

  it('leaks no data from the previous request into a reused row', () => {
    const table = new RequestTable({ requests: 1, jobs: 10 });
    const delayed = {
      ...request(1),
      fingerprint: 'ab'.repeat(16),
      answer: { firstId: 1, scheduled: Uint8Array.of(0, 1) },
    };
    for (const one of [delayed, request(2, { id: 'zwölf' }), request(3, { jobs: 3 }), request(4)]) {
      table.remember(one, one.order);
      expect(table.find(one.id, 10)).toEqual(one);
    }
  });

  it('keeps the later of two requests with one id, in any replay order', () => {
    const table = new RequestTable({ requests: 1, jobs: 10 });
    for (const order of [1, 3, 2]) table.restore(request(order, { id: 'a' }), order);
    table.settle();
    expect(table.find('a', 10)?.order).toBe(3);
    table.remember(request(4), 4);
    expect(table.find('a', 10)).toBeUndefined();
  });

  it('yields the requests of a segment once for compaction', () => {
    const table = new RequestTable();
    for (const order of [1, 2, 3]) table.remember(request(order), order * SEGMENT);
    const batches: number[][] = [];
    for (const requests of table.in(2, 10, 2)) {
      batches.push(requests.map(({ order }) => order));
      table.moved(requests, 3 * SEGMENT);
      // Added during the scan, and therefore in a later segment.
      if (batches.length === 1) table.remember(request(4), 4 * SEGMENT);
    }
    expect(batches).toEqual([[1, 2], [], []]);
    expect([...table.in(2, 10, 10)]).toEqual([[]]);
  });

  it('drops expired requests during compaction once a clock change cannot revive them', () => {
    const metadataBytes = new SegmentBytes();
    const table = new RequestTable(undefined, metadataBytes);
    for (const order of [1, 2, 3]) table.remember(request(order, { atMs: order * 60_000 }), order * SEGMENT);
    const HOUR_MS = 3_600_000;
    const supersede = (nowMs: number) => [...table.in(2, nowMs, 10)].flat().map(({ order }) => order);
    expect(supersede(60_000 + DAY_MS + HOUR_MS - 1)).toEqual([1, 2]);
    expect(supersede(60_000 + DAY_MS + HOUR_MS)).toEqual([2]);
    expect([metadataBytes.of(1), metadataBytes.of(2)]).toEqual([0, requestBytes(request(2))]);
    // This request is in a later segment, so it is not scanned yet.
    expect(supersede(3 * DAY_MS)).toEqual([]);
    expect(table.size).toBe(1);
  });

  it('counts each request in the segment of its latest record', () => {
    const metadataBytes = new SegmentBytes();
    const table = new RequestTable({ requests: 3, jobs: 100 }, metadataBytes);
    const bytes = requestBytes(request(1));
    for (const order of [1, 2, 3, 4]) table.remember(request(order), order * SEGMENT);
    table.remember(request(5, { id: 'r2' }), 5 * SEGMENT);
    expect([1, 2, 3, 4, 5].map((segment) => metadataBytes.of(segment))).toEqual([0, 0, bytes, bytes, bytes]);
    for (const requests of table.in(4, 10, 10)) table.moved(requests, 6 * SEGMENT);
    expect([3, 4, 5, 6].map((segment) => metadataBytes.of(segment))).toEqual([0, 0, bytes, 2 * bytes]);
    expect(metadataBytes.total).toBe(3 * bytes);
  });

  it('restores the same requests after any compaction and in any replay order', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 4 })), fc.array(fc.nat({ max: 50 })), (made, again) => {
        const bounds = { requests: 4, jobs: 9 };
        const live = new RequestTable(bounds);
        const requests = made.map((jobs, index) => request(index + 1, { jobs }));
        for (const one of requests) live.remember(one, one.order);
        const replayed = new RequestTable(bounds);
        for (const one of requests) replayed.restore(one, one.order);
        for (const pick of again) {
          const one = requests[pick % Math.max(1, requests.length)];
          const isKnown = one !== undefined && live.find(one.id, 100) !== undefined;
          // Compaction rewrites only the requests that are still known.
          if (isKnown) replayed.restore(one, 1000 + pick);
        }
        replayed.settle();
        for (const { id } of requests) expect(replayed.find(id, 100)).toEqual(live.find(id, 100));
      }),
    );
  });

  it('round-trips a request with per-job results', () => {
    const each = { ids: Float64Array.of(7, 2 ** 40), states: Uint8Array.of(1, 3), outcomes: Uint8Array.of(0, 1) };
    const one = { ...request(1), answer: { firstId: 0, scheduled: new Uint8Array(0), each } };
    const buffer = new Uint8Array(requestsBodyBytes([one]));
    const body = { buffer, view: new DataView(buffer.buffer), offset: 0, bodyBytes: buffer.length };
    encodeRequests(body, [one]);
    expect(decodeRemembered(body, 7).requests).toEqual([one]);
  });

  it('round-trips a request through its record', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ maxLength: 60 }), fc.uint8Array({ max: 1, minLength: 1 }), fc.nat())),
        (given) => {
          const requests = given.map(([id, scheduled, number], index) => ({
            ...{ id, fingerprint: 'ab'.repeat(16), atMs: number, order: index + 1 },
            answer: { firstId: number, scheduled },
          }));
          const buffer = new Uint8Array(requestsBodyBytes(requests));
          const body = { buffer, view: new DataView(buffer.buffer), offset: 0, bodyBytes: buffer.length };
          encodeRequests(body, requests);
          expect(decodeRemembered(body, 7)).toEqual({ requests, windows: [] });
        },
      ),
    );
  });
});
