import { describe, expect, it } from 'vitest';
import { ExpiryHeap } from '../scheduling/job-heaps.js';
import { JobColumns, NONE } from './job-columns.js';
import { STATE } from './job-state.js';

const FIELDS = { enqueuedAtMs: 1000, runAtMs: 5000, priority: 3, expiresAtMs: 0 };
const ROWS = 300_000;

/** The size of one row, summed over the columns. */
function bytesPerRow(columns: JobColumns): number {
  return columns.reservedBytes / columns.capacity;
}

describe('JobColumns', () => {
  it('uses 77 bytes per job, and preserves values when growing past the in-place threshold', () => {
    const columns = new JobColumns();
    for (let row = 0; row < ROWS; row++) {
      const slot = columns.allocate();
      columns.fill(slot, { ...FIELDS, id: row + 1, payloadBytes: row }, 7, row * 2 ** 20, row + 60);
    }
    for (const slot of [0, 1023, 1024, 65_475, 65_535, 65_536, ROWS - 1]) {
      expect(columns.id[slot]).toBe(slot + 1);
      expect(columns.state[slot]).toBe(STATE.hidden);
      expect(columns.priority[slot]).toBe(3);
      expect(columns.enqueueLocation[slot]).toBe(slot * 2 ** 20);
      expect(columns.payloadBytes.at(slot)).toBe(slot);
      expect(columns.enqueueBytes.at(slot)).toBe(slot + 60);
      expect(columns.updatedAtMsOf(slot)).toBe(1000);
    }
    expect(columns.state[ROWS]).toBe(STATE.free);
    expect(bytesPerRow(columns)).toBe(77);
    expect(columns.payloadBytes.wideSizes).toBe(ROWS - 0xffff);
    for (let slot = 0; slot < ROWS; slot++) columns.free(slot);
    expect(columns.payloadBytes.wideSizes).toBe(0);
  });

  it('grows a long column in place', () => {
    const columns = new JobColumns();
    for (let row = 0; row < 70_000; row++) columns.allocate();
    const { id } = columns;
    const { capacity } = columns;
    for (let row = 70_000; row < ROWS; row++) columns.allocate();
    expect(columns.capacity).toBeGreaterThan(capacity);
    expect(columns.id.buffer).toBe(id.buffer);
    expect(columns.id.length).toBe(columns.capacity);
  });

  it('offers each new row for prefaulting at most once, shortly before its use', () => {
    const columns = new JobColumns();
    const named = new Uint8Array(2 * ROWS);
    for (let row = 0; row < ROWS; row++) {
      const [ids] = columns.rowsAhead() ?? [];
      if (ids !== undefined) {
        const from = (ids.byteOffset - columns.id.byteOffset) / Float64Array.BYTES_PER_ELEMENT;
        const end = from + ids.byteLength / Float64Array.BYTES_PER_ELEMENT;
        expect([from >= row, end <= row + 65_536, named.subarray(from, end).includes(1)]).toEqual([true, true, false]);
        named.fill(1, from, end);
      }
      columns.allocate();
    }
    // Every row except those that made the columns grow.
    expect(named.subarray(0, ROWS).filter((isNamed) => isNamed === 0).length).toBeLessThan(16);
  });

  it('stores an expiry in the attempts and update time columns, and still derives both', () => {
    const columns = new JobColumns();
    const expiries = new ExpiryHeap(columns);
    const slots = [9000, 7000, 8000].map((expiresAtMs, index) => {
      const slot = columns.allocate();
      columns.fill(slot, { ...FIELDS, id: index + 1, payloadBytes: 2 }, 0, 0, 60);
      expiries.note(slot, expiresAtMs);
      expiries.enter(slot);
      return slot;
    });
    const [first, second, third] = slots as [number, number, number];
    expect(expiries.nextMs).toBe(7000);
    for (const slot of slots) {
      expect(columns.attemptsOf(slot)).toBe(0);
      columns.state[slot] = STATE.scheduled;
      expect(columns.updatedAtMsOf(slot)).toBe(1000);
      columns.setUpdatedAtMs(slot, 1200);
      expect(columns.updatedAtMsOf(slot)).toBe(1200);
      columns.state[slot] = STATE.ready;
      columns.setUpdatedAtMs(slot, 5000);
      expect(columns.updatedAtMsOf(slot)).toBe(5000);
    }
    expiries.drop(second);
    expect([columns.attemptsOf(second), columns.expiresAtMs(second), columns.updatedAtMs[second]]).toEqual([
      0, 0, 5000,
    ]);
    expect(expiries.firstDue(8000, 9)).toEqual([third]);
    expiries.drop(third);
    expiries.drop(first);
    expect([expiries.size, expiries.nextMs]).toEqual([0, Number.POSITIVE_INFINITY]);
    columns.setAttempts(first, 2);
    columns.free(first);
    expect(columns.position[first]).toBe(NONE);
  });

  it('dates a job with an expiry before its enqueue only if it was run early after the clock was set back', () => {
    const columns = new JobColumns();
    const slot = columns.allocate();
    columns.fill(slot, { ...FIELDS, id: 1, runAtMs: 400, payloadBytes: 2 }, 0, 0, 60);
    columns.setExpiry(slot, 9000);
    columns.state[slot] = STATE.ready;
    expect(columns.updatedAtMsOf(slot)).toBe(1000);
    columns.setUpdatedAtMs(slot, 400);
    expect(columns.updatedAtMsOf(slot)).toBe(400);
  });
});
