import type { StoreEvent } from '@holdfast/contract';
import { BackgroundTasks, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { JobIds } from '../rows/job-ids.js';
import type { EventRow, SqlDatabase } from '../statements.js';
import { EventFeed } from './event-feed.js';

const NAMES = new JobIds('0'.repeat(32), 'a test');
const EVERYTHING = {};

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/** A fake of the event table. */
class EventTable implements SqlDatabase {
  isDown = false;
  queries = 0;
  readonly #rows: EventRow[] = [];

  pause(queue: string): void {
    const nothing = { number: null, name: null, attempt: null, worker: null, error_class: null, error_message: null };
    const id = this.#rows.length + 1;
    this.#rows.push({ id, at_ms: Date.now(), kind: 'paused', queue, ...nothing, actor: 'olga', count: null });
  }

  async run(name: string, values: readonly unknown[]): Promise<never[]> {
    this.queries++;
    if (this.isDown) throw new Error('database is down');
    return this.#result(name, values) as never[];
  }

  async transaction<Result>(): Promise<Result> {
    throw new Error('This fake does not support transactions.');
  }

  #result(name: string, values: readonly unknown[]): readonly object[] {
    if (name === 'lastEvent') return [{ id: this.#rows.length }];
    if (name !== 'events') return [];
    const [after, seen] = values as [number, number[]];
    return this.#rows.filter(({ id }) => id > after && !seen.includes(id));
  }
}

function listening(signal?: AbortSignal) {
  const table = new EventTable();
  const feed = new EventFeed(table, NAMES, 1, new BackgroundTasks().create('event feed'));
  const events = feed.listen(EVERYTHING, signal);
  return { table, feed, events };
}

/** Returns an array that grows as events arrive. */
function collectKinds(events: AsyncIterable<StoreEvent>): readonly string[] {
  const kinds: string[] = [];
  void (async () => {
    for await (const event of events) kinds.push('queue' in event ? `${event.kind} ${event.queue}` : event.kind);
  })();
  return kinds;
}

/** Counts the queries in one minute, starting after the linger period. */
async function queriesLater(table: EventTable): Promise<number> {
  await vi.advanceTimersByTimeAsync(120_000);
  table.queries = 0;
  await vi.advanceTimersByTimeAsync(60_000);
  return table.queries;
}

it('polls for events from the call to listen() for as long as there is a listener', async () => {
  const { table, feed, events } = listening();
  await vi.advanceTimersByTimeAsync(1000);
  table.pause('mail');
  const kinds = collectKinds(events);
  await vi.advanceTimersByTimeAsync(1000);
  expect(kinds).toEqual(['paused mail']);
  expect(await queriesLater(table)).toBeGreaterThan(100);
  feed.end();
});

it('stops polling if the listener returns before reading an event', async () => {
  const { table, feed, events } = listening();
  await events.return?.();
  expect(await queriesLater(table)).toBe(0);
  feed.end();
});

it('stops polling if the signal aborts before the listener reads an event', async () => {
  const stop = new AbortController();
  const { table, feed } = listening(stop.signal);
  stop.abort();
  expect(await queriesLater(table)).toBe(0);
  feed.end();
});

it('lets a listener return while it waits for an event', async () => {
  const { table, feed, events } = listening();
  const next = events.next();
  await vi.advanceTimersByTimeAsync(1000);
  await events.return?.();
  expect(await next).toEqual({ done: true, value: undefined });
  expect(await queriesLater(table)).toBe(0);
  feed.end();
});

it('reports a gap and no earlier events if the database was down when listening began', async () => {
  const table = new EventTable();
  table.pause('before');
  table.isDown = true;
  const [tasks, log] = [new BackgroundTasks(), vi.fn()];
  tasks.logger = { log, error: log };
  const feed = new EventFeed(table, NAMES, 1, tasks.create('event feed'));
  const kinds = collectKinds(feed.listen(EVERYTHING, undefined));
  await vi.advanceTimersByTimeAsync(1000);
  table.isDown = false;
  await vi.advanceTimersByTimeAsync(1000);
  table.pause('mail');
  await vi.advanceTimersByTimeAsync(1000);
  expect(kinds).toEqual(['gap', 'paused mail']);
  expect(log.mock.calls.flat()).toEqual([
    expect.stringContaining('database is down'),
    expect.stringContaining('has recovered'),
  ]);
  feed.end();
});
