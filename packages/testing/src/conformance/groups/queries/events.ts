import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { CLAIM, type Fixture, present } from '../../fixture.js';

const BY = { actor: 'olga' };
/** A database can take seconds to cancel thousands of jobs, and the contract sets no limit. */
const BULK_MS = 30_000;

/** Returns the kinds of the events except `enqueued`, whose timing is up to the store. */
function kindsOf(seen: readonly { readonly kind: string }[]): string[] {
  return seen.map(({ kind }) => kind).filter((kind) => kind !== 'enqueued');
}

async function triggerEachEvent(fixture: Fixture): Promise<void> {
  await fixture.ack(await fixture.leased());
  const failing = await fixture.leased({ maxAttempts: 2 });
  await fixture.fail(failing, 0);
  await fixture.eventually(async () => expect(await fixture.state(failing.id)).toBe('ready'));
  await fixture.fail(await fixture.claimOne());
  await fixture.store.redrive({ ids: [failing.id] }, BY);
  await fixture.store.cancel({ ids: [failing.id] }, BY);
  await fixture.store.remove({ ids: [failing.id] }, BY);
  await fixture.store.pause('mail', BY);
  await fixture.store.resume('mail', BY);
}

const EXPECTED_KINDS = ['completed', 'retried', 'dead', 'redriven', 'cancelled', 'removed', 'paused', 'resumed'];

export const eventRules: TestGroup = {
  async 'report changes in order, with increasing cursors'(fixture) {
    const { seen, stop, ended } = fixture.listen();
    await triggerEachEvent(fixture);
    await fixture.eventually(async () => expect(kindsOf(seen)).toEqual(EXPECTED_KINDS));
    const cursors = seen.map(({ cursor }) => cursor);
    expect(cursors).toEqual(cursors.toSorted());
    expect(new Set(cursors).size).toBe(cursors.length);
    expect(seen.find(({ kind }) => kind === 'retried')).toMatchObject({
      queue: 'mail',
      name: 'send',
      attempt: 1,
      error: { class: 'TypeError', message: 'no such thing' },
    });
    expect(seen.find(({ kind }) => kind === 'paused')).toMatchObject({ queue: 'mail', actor: 'olga' });
    stop.abort();
    await ended;
  },

  async 'count enqueued jobs per queue'(fixture) {
    const { seen, stop, ended } = fixture.listen({ kinds: ['enqueued'] });
    await fixture.enqueue({}, {}, { queue: 'other' });
    await fixture.enqueue({});
    const counted = () => {
      const sums: Record<string, number> = {};
      for (const event of seen) {
        if (event.kind === 'enqueued') sums[event.queue] = (sums[event.queue] ?? 0) + event.count;
      }
      return sums;
    };
    await fixture.eventually(async () => expect(counted()).toEqual({ mail: 3, other: 1 }));
    stop.abort();
    await ended;
  },

  async 'report an expired lease, then the retry'(fixture) {
    const { seen, stop, ended } = fixture.listen();
    const { id } = await fixture.leased({}, { leaseMs: 500 });
    await fixture.time.advance(600);
    await fixture.eventually(async () => expect(kindsOf(seen)).toEqual(['leaseExpired', 'retried']));
    expect(seen.find(({ kind }) => kind === 'leaseExpired')).toMatchObject({ id, attempt: 1, worker: CLAIM.worker });
    stop.abort();
    await ended;
  },

  async 'resume from a cursor'(fixture) {
    const first = fixture.listen({ kinds: ['completed'] });
    await fixture.ack(await fixture.leased());
    await fixture.eventually(async () => expect(first.seen).toHaveLength(1));
    first.stop.abort();
    await first.ended;
    const missed = await fixture.leased();
    await fixture.ack(missed);
    const again = fixture.listen({ after: present(first.seen[0]).cursor, kinds: ['completed'] });
    await fixture.eventually(async () => expect(again.seen).toMatchObject([{ kind: 'completed', id: missed.id }]));
    again.stop.abort();
    await again.ended;
  },

  async 'reach every subscriber'(fixture) {
    const listeners = [fixture.listen({ kinds: ['dead'] }), fixture.listen({ kinds: ['dead'] })];
    await fixture.dead();
    for (const { seen } of listeners) await fixture.eventually(async () => expect(kindsOf(seen)).toEqual(['dead']));
    for (const { stop, ended } of listeners) {
      stop.abort();
      await ended;
    }
  },

  async 'report a gap if the buffer has overflowed'(fixture) {
    const first = fixture.listen({ kinds: ['paused'] });
    await fixture.store.pause('mail', BY);
    await fixture.eventually(async () => expect(first.seen).toHaveLength(1));
    first.stop.abort();
    await first.ended;
    const jobs = await fixture.enqueue(...Array.from({ length: 5000 }, () => ({})));
    let done = 0;
    void fixture.store.cancel({ ids: jobs.map(({ id }) => id) }, BY).then((outcome) => {
      done = outcome.done;
    });
    await fixture.eventually(async () => expect(done).toBe(5000), BULK_MS);
    const again = fixture.listen({ after: present(first.seen[0]).cursor });
    await fixture.eventually(async () => expect(again.seen.length).toBeGreaterThan(4000));
    expect(again.seen[0]?.kind).toBe('gap');
    expect(again.seen.filter(({ kind }) => kind === 'gap')).toHaveLength(1);
    again.stop.abort();
    await again.ended;
  },

  async 'let a subscriber stop while it is waiting'(fixture) {
    const events = fixture.store.events()[Symbol.asyncIterator]();
    const next = events.next();
    await fixture.time.settle();
    await events.return?.();
    expect(await next).toEqual({ done: true, value: undefined });
    expect(await events.next()).toEqual({ done: true, value: undefined });
  },

  async 'reject an invalid cursor or kind'(fixture) {
    const events = fixture.listen();
    expect(() => fixture.store.events({ after: 'yesterday' })).toThrow(
      expect.objectContaining({ code: 'CURSOR_INVALID' }),
    );
    expect(() => fixture.store.events({ kinds: ['done'] as never })).toThrow(
      expect.objectContaining({ code: 'INVALID_ARGUMENT' }),
    );
    events.stop.abort();
    await events.ended;
  },

  async 'end when the store closes'(fixture) {
    const { ended } = fixture.listen();
    await fixture.time.settle();
    await fixture.store.close();
    await ended;
    expect(() => fixture.store.events()).toThrow(expect.objectContaining({ code: 'STORE_CLOSED' }));
  },
};
