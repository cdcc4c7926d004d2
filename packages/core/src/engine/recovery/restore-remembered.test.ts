import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { retainLast } from '../../../test/model/retain-last.js';
import type { LogRecord } from '../../log/log-record.js';
import { RequestTable } from '../../state/dedupe/request-table.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { RECORD } from '../../state/records/record-kinds.js';
import {
  decodeRemembered,
  encodeRequests,
  isPlainRequest,
  type Request,
  requestsBodyBytes,
} from '../../state/records/remembered-record.js';
import { SegmentBytes } from '../../state/retention/segment-bytes.js';
import { restoreRemembered } from './restore-remembered.js';

const SEGMENT = 2 ** 32;
const BOUNDS = { requests: 4, jobs: 9 };

/** A request as the enqueue path first writes it. */
function request(id: string, jobs: number, scheduled = 0): Request {
  const answer = { firstId: 7, scheduled: new Uint8Array(jobs).fill(scheduled) };
  return { id, fingerprint: 'ab'.repeat(16), atMs: 5, order: 0, answer };
}

function recordOf(one: Request, location: number): LogRecord {
  const bodyBytes = requestsBodyBytes([one]);
  const buffer = new Uint8Array(3 + bodyBytes);
  const body = { buffer, view: new DataView(buffer.buffer), offset: 3, bodyBytes };
  encodeRequests(body, [one]);
  return { ...body, kind: RECORD.remembered, flags: 0, location, recordBytes: bodyBytes };
}

function tableOf(facts?: SegmentBytes): JobTable {
  return Object.assign(new JobTable(retainLast(0)), { requests: new RequestTable(BOUNDS, facts) });
}

describe('replayed requests', () => {
  it('match those of the live store, each at its latest location', () => {
    const anyStep = fc.record({
      jobs: fc.constantFrom(1, 1, 1, 2, 8),
      scheduled: fc.constantFrom(0, 0, 0, 0, 1),
      again: fc.option(fc.nat(), { freq: 2 }),
    });
    fc.assert(
      fc.property(fc.array(anyStep, { maxLength: 40, size: 'max' }), (steps) => {
        const facts = { live: new SegmentBytes(), replayed: new SegmentBytes() };
        const live = new RequestTable(BOUNDS, facts.live);
        const table = tableOf(facts.replayed);
        const idOf = (index: number) => `${'r'.repeat(index % 5)}${index}`;
        for (const [index, { jobs, scheduled, again }] of steps.entries()) {
          const location = (2 * index + 1) * SEGMENT;
          const made = request(idOf(index), jobs, scheduled);
          live.remember({ ...made, order: location }, location);
          restoreRemembered(table, recordOf(made, location));
          const moved = again === null ? undefined : live.find(idOf(again % (index + 1)), 10);
          if (moved === undefined) continue;
          live.moved([moved], location + SEGMENT);
          restoreRemembered(table, recordOf(moved, location + SEGMENT));
        }
        table.requests.settle();
        const known = (requests: RequestTable, bytes: SegmentBytes) =>
          steps.map((_, index) => [requests.find(idOf(index), 10), bytes.of(2 * index + 1), bytes.of(2 * index + 2)]);
        expect(known(table.requests, facts.replayed)).toEqual(known(live, facts.live));
      }),
    );
  });

  it('are indexed only if they are among the most recent', () => {
    const facts = new SegmentBytes();
    const table = tableOf(facts);
    const added = vi.spyOn(facts, 'add');
    for (let made = 1; made <= 1001; made++) restoreRemembered(table, recordOf(request(`r${made}`, 1), made));
    table.requests.settle();
    expect(added.mock.calls.map(([location]) => location)).toEqual([998, 999, 1000, 1001]);
  });

  it('are decoded lazily only if they are valid, whichever bit is flipped', () => {
    const record = recordOf(request('one', 2), SEGMENT);
    expect(isPlainRequest(record)).toBe(true);
    for (let bit = 0; bit < record.buffer.length * 8; bit++) {
      const buffer = record.buffer.with(bit >> 3, record.buffer[bit >> 3]! ^ (1 << (bit & 7)));
      const changed = { ...record, buffer, view: new DataView(buffer.buffer) };
      if (!isPlainRequest(changed)) continue;
      expect(decodeRemembered(changed, SEGMENT).requests, `bit ${bit}`).toMatchObject([{ order: SEGMENT }]);
    }
  });
});
