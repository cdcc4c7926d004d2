import { checkedClaim, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { QueueRegistry } from '../queue-registry.js';
import type { Queries } from '../statements.js';
import { Claimer } from './claimer.js';

const MANY = Array.from({ length: 10_000 }, (_, index) => String(index));
const CLAIM = { queues: MANY, limit: 10, leaseMs: 1000, worker: 'one' };
const STATEMENT_MS = 10;

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/** Queue `n` has one job, with the number `n`. Counts the queues and names that statements receive. */
class CountingDatabase implements Queries {
  readonly ready = new Set(MANY.map(Number));
  sent = 0;

  async run(name: string, values: readonly unknown[]): Promise<never[]> {
    for (const value of values) if (Array.isArray(value)) this.sent += value.length;
    return this.#rows(name, values) as never[];
  }

  #rows(name: string, [first, second, third]: readonly unknown[]): object[] {
    if (name === 'nextNames') return MANY.slice(0, second as number).map((each) => ({ name: each }));
    if (name === 'queueIds') {
      vi.advanceTimersByTime(STATEMENT_MS);
      return (first as string[]).map((queue) => ({ id: Number(queue), name: queue }));
    }
    const ids = (first as number[]).filter((id) => this.ready.has(id));
    const heads = ids.map((id) => ({ queue_id: id, priority: 0, rank_ms: 0, number: id }));
    if (name === 'queueHeads') return heads;
    for (const id of ids.slice(0, third as number)) this.ready.delete(id);
    return heads.slice(0, third as number);
  }
}

async function warmClaimer() {
  const database = new CountingDatabase();
  const limited = {
    isInLine: () => false,
    isBusy: () => false,
    claimWithin: () => undefined,
    claim: () => expect.unreachable('No queue is limited.'),
  };
  const claimer = new Claimer(database, new QueueRegistry(database), limited);
  const claim = async (changes = {}) =>
    (await claimer.claim(checkedClaim({ ...CLAIM, ...changes }))).map(({ number }) => number);
  await claim();
  database.sent = 0;
  return { database, claimer, claim };
}

it('reads only the queues near the front', async () => {
  const { database, claim } = await warmClaimer();
  expect(await claim()).toEqual([10, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
  expect(database.sent).toBeLessThanOrEqual(3 * CLAIM.limit);
});

it('reads a queue again when it gets a job', async () => {
  const { database, claimer, claim } = await warmClaimer();
  await claim();
  database.ready.add(3);
  claimer.changes.add([3]);
  expect((await claim())[0]).toBe(3);
  expect(database.sent).toBeLessThan(10 * CLAIM.limit);
});

it.each<[string, (claimer: Claimer) => void]>([
  ['ten times the duration of a full read', () => vi.advanceTimersByTime(10 * STATEMENT_MS)],
  ['notifications were missed', ({ changes }) => changes.add(undefined)],
  ['more changes than are remembered', ({ changes }) => changes.add(new Array(100_000).fill(5))],
])('finds an unannounced job after %s', async (_, pass) => {
  const { database, claimer, claim } = await warmClaimer();
  await claim();
  database.ready.add(3);
  pass(claimer);
  expect((await claim())[0]).toBe(3);
});

it('does not read all queues for a waiting claim that finds nothing', async () => {
  const { database, claim } = await warmClaimer();
  database.ready.clear();
  await claim({ waitMs: 1000 });
  database.sent = 0;
  expect(await claim({ waitMs: 1000 })).toEqual([]);
  expect(database.sent).toBe(0);
});

it('sends only the names of the next jobs', async () => {
  const { database, claim } = await warmClaimer();
  expect(await claim({ queues: ['77'], names: MANY })).toEqual([77]);
  expect(database.sent).toBeLessThan(10 * CLAIM.limit);
});
