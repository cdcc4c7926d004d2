import { describe, expect, it } from 'vitest';
import { retainLast } from '../../../../test/log-store/model/retain-last.js';
import { JobTable } from './job-table.js';
import { encodeTemplate, type Shape } from './shape.js';

const BACKOFF = { kind: 'fixed' as const, baseMs: 1, maxMs: 1, jitter: 'none' as const };
/** More than the number of unused shapes that stay cached. */
const MANY = 3000;

class Table extends JobTable {
  #token = 0;

  shape(name: string): Shape {
    return this.shapes.intern({ queue: 'q', name, maxAttempts: 5, backoff: BACKOFF });
  }

  ready(name: string): number {
    const id = this.nextId;
    const fields = { id, enqueuedAtMs: id, runAtMs: id, priority: 0, payloadBytes: 2, expiresAtMs: 0 };
    const slot = this.enqueue(fields, this.shape(name), 100, 60);
    this.publish(slot);
    return slot;
  }

  run(slot: number): void {
    const token = ++this.#token;
    this.attempt(slot, token, 1, 200, { worker: 'w', atMs: 1, leaseMs: 50, deadlineMs: 60 });
    this.ack(slot, token, 2, 300 + token);
  }

  get queue() {
    return this.shapes.queue('q')!;
  }
}

describe('ShapeTable', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('distinguishes names of %i letters that differ in any one letter', (length) => {
    const table = new Table(retainLast(0));
    const plain = 'a'.repeat(length);
    for (let at = 0; at < length; at++) {
      const other = `${plain.slice(0, at)}b${plain.slice(at + 1)}`;
      expect([table.shape(plain).name, table.shape(other).name]).toEqual([plain, other]);
    }
    expect(table.shapes.size).toBe(1 + length);
  });

  it.each([{ kind: 'exponential' }, { jitter: 'full' }, { baseMs: 2 ** 24 + 1 }, { maxMs: 2 ** 24 + 1 }] as const)(
    'distinguishes policies that differ only in %o',
    (differing) => {
      const table = new Table(retainLast(0));
      const backoff = { ...BACKOFF, ...differing };
      expect(table.shapes.intern({ ...table.shape('a'), backoff }).backoff).toEqual(backoff);
    },
  );

  it('finds and encodes the shapes of a large table, which keeps them packed', () => {
    const table = new Table(retainLast(0));
    for (let number = 0; number < MANY; number++) table.ready(`n${number}`);
    const fields = { queue: 'q', name: 'größe', maxAttempts: 5, backoff: { ...BACKOFF, baseMs: 0xfffe } };
    const shape = table.shapes.intern(fields);
    expect(shape).toMatchObject({ ...fields, index: MANY, template: encodeTemplate(fields) });
    const record = encodeTemplate(fields).fill(7, 0, 4).fill(1, 10, 11).fill(9, 20, 22);
    expect(table.shapes.known(new DataView(record.buffer), 0, record.length)).toBe(shape);
    expect(table.shapes.intern({ ...fields, name: 'grüße' })).not.toBe(shape);
  });

  it('evicts unused shapes and lanes, and reuses their indexes', () => {
    const table = new Table(retainLast(0));
    const numbers = new Set<number>();
    for (let number = 0; number < MANY; number++) {
      const slot = table.ready(`n${number}`);
      numbers.add(table.shapeOf(slot).index);
      table.run(slot);
    }
    expect(table.shapes.size).toBe(1000);
    expect(table.queue.lanes).toBe(1000);
    expect(numbers.size).toBe(1001);
    expect([...table.shapes.queues()].map(({ name }) => name)).toEqual(['q']);
  });

  it('keeps the shapes of retained jobs', () => {
    const table = new Table(retainLast(10));
    const slots = Array.from({ length: MANY }, (_, number) => table.ready(`n${number}`));
    expect(table.shapes.size).toBe(MANY);
    for (const slot of slots.slice(0, -5)) table.run(slot);
    expect(table.shapes.size).toBe(1015);
    for (const slot of slots.slice(-5)) expect(table.shapeOf(slot).name).toBe(`n${slot}`);
    expect(table.queue.counts()).toMatchObject({ ready: 5, completed: 10, leased: 0 });
  });

  it('finds a shape by its fields, even after it was evicted', () => {
    const table = new Table(retainLast(0));
    const first = table.shape('first');
    expect(table.shape('first')).toBe(first);
    for (let number = 0; number < MANY; number++) table.shape(`n${number}`);
    expect(table.shapes.has(first)).toBe(false);
    const again = table.shape('first');
    expect(table.shapes.has(again)).toBe(true);
    expect(again).toMatchObject({ name: 'first', jobs: 0 });
    expect(again.lane).toBe(table.queue.lane('first'));
  });
});

describe('LaneHeap', () => {
  it('contains only lanes with ready jobs, ordered by their first job', () => {
    const table = new Table(retainLast(0));
    const { readyLanes } = table.shape('n0').lane.queue;
    const slots = Array.from({ length: MANY }, (_, number) => table.ready(`n${number % 500}`));
    expect(readyLanes.size).toBe(500);
    const order: number[] = [];
    for (let lane = readyLanes.first; lane !== undefined; lane = readyLanes.first) {
      const slot = table.take(lane);
      order.push(slot);
      table.run(slot);
    }
    expect(order).toEqual(slots);
    expect(readyLanes.size).toBe(0);
    const last = table.ready('last');
    expect([...readyLanes.all()].map(({ name }) => name)).toEqual(['last']);
    table.cancel(last, 3, 400);
    expect(readyLanes.size).toBe(0);
  });
});
