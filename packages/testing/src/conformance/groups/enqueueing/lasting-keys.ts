import type { Dedupe } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, JOB, type TestGroup, untyped } from '../../fixture.js';

const BY = { actor: 'olga' };
const KEY = 'order 7';
const UNTIL_DELETED = { dedupe: { key: KEY, until: 'deleted' } } as const;
const FOR_AN_HOUR = { dedupe: { key: KEY, windowMs: 3_600_000 } };

function holder(fixture: Fixture, queue = 'mail'): Promise<string | undefined> {
  return fixture.store.keyHolder(queue, KEY);
}

async function expectFree(fixture: Fixture, queue = 'mail'): Promise<void> {
  expect(await holder(fixture, queue)).toBeUndefined();
}

/** Every kind of enqueue must be a duplicate of the job. */
async function expectHeld(
  fixture: Fixture,
  id: string,
  state: string,
  conflicts: readonly NonNullable<Dedupe['onConflict']>[] = ['keep', 'replace', 'runOnceMore'],
): Promise<void> {
  const jobs = [UNTIL_DELETED, FOR_AN_HOUR, ...conflicts.map((onConflict) => ({ dedupe: { key: KEY, onConflict } }))];
  expect(await fixture.enqueue(...jobs)).toEqual(jobs.map(() => ({ id, state, outcome: 'duplicate' })));
  expect(await holder(fixture)).toBe(id);
}

async function expectHeldUntilCompleted(fixture: Fixture, id: string): Promise<void> {
  await expectHeld(fixture, id, 'ready');
  const leased = await fixture.claimOne();
  await expectHeld(fixture, id, 'leased');
  await fixture.fail(leased, 'dead');
  await fixture.reopen('closed');
  await expectHeld(fixture, id, 'dead');
  await fixture.store.redrive({ ids: [id] }, BY);
  await expectHeld(fixture, id, 'ready');
  await fixture.ack(await fixture.claimOne());
  await expectHeld(fixture, id, 'completed');
}

export const lastingKeyRules: TestGroup = {
  async 'replace and debounce pass a finished job of another name, which keeps its key for other calls'(fixture) {
    const terms = [{ until: 'deleted' }, { windowMs: 3_600_000 }, { forMs: 3_600_000 }] as const;
    const holders = new Map<string, string>();
    for (const term of terms) {
      const key = JSON.stringify(term);
      const digest = await fixture.leased({ name: 'digest', dedupe: { key, ...term } });
      holders.set(key, digest.id);
      await fixture.ack(digest);
      for (const onConflict of ['replace', 'debounce'] as const) {
        const save = { name: 'save', dedupe: { key, onConflict } };
        const results = await fixture.enqueue({ ...save, name: 'digest' }, save, save);
        expect(results.map(({ outcome }) => outcome)).toEqual(['duplicate', 'created', 'replaced']);
        await fixture.ack(await fixture.claimOne());
      }
    }
    await fixture.afterEachRestart(async () => {
      for (const [key, id] of holders) {
        const others = [{ key }, { key, onConflict: 'runOnceMore' } as const].map((dedupe) => ({
          name: 'save',
          dedupe,
        }));
        expect(await fixture.enqueue(...others)).toEqual(
          others.map(() => ({ id, state: 'completed', outcome: 'duplicate' })),
        );
      }
    });
  },

  async 'replace passes a deleted job, unless it asks for a window itself'(fixture) {
    await fixture.store.remove({ ids: [await fixture.add(FOR_AN_HOUR)] }, BY);
    const dedupe = { key: KEY, onConflict: 'replace' } as const;
    const results = await fixture.enqueue({ dedupe: { ...dedupe, forMs: 1000 } }, { dedupe });
    expect(results.map(({ outcome }) => outcome)).toEqual(['duplicate', 'created']);
  },

  async 'keyHolder finds the waiting job before the running one, and only in its queue'(fixture) {
    await expectFree(fixture);
    const job = { dedupe: { key: KEY, onConflict: 'runOnceMore' } } as const;
    const running = await fixture.leased(job);
    expect(await holder(fixture)).toBe(running.id);
    const waiting = await fixture.add(job);
    expect(await holder(fixture)).toBe(waiting);
    await expectFree(fixture, 'print');
    await fixture.ack(running);
    await fixture.ack(await fixture.claimOne());
    await expectFree(fixture);
  },

  async 'until deleted lasts through death, retry and completion'(fixture) {
    await expectFree(fixture);
    const id = await fixture.add(UNTIL_DELETED);
    await expectHeldUntilCompleted(fixture, id);
    await fixture.store.remove({ ids: [id] }, BY);
    await expectFree(fixture);
  },

  async 'until deleted ends with a cancellation, and stays with the next job'(fixture) {
    await expectFree(fixture);
    const first = await fixture.add(UNTIL_DELETED);
    await fixture.store.cancel({ ids: [first] }, BY);
    await expectFree(fixture);
    const second = await fixture.add(UNTIL_DELETED);
    await fixture.store.remove({ ids: [first] }, BY);
    await expectHeld(fixture, second, 'ready');
  },

  async 'until deleted ends with a transfer, even if the job returns'(fixture) {
    await expectFree(fixture);
    const ids = [await fixture.add(UNTIL_DELETED)];
    for (const queue of ['print', 'mail']) {
      await fixture.store.transfer({ ids }, queue, BY);
      await expectFree(fixture, queue);
    }
  },

  async 'until deleted ends when retention deletes the job'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps a second';
    await expectFree(fixture, queue);
    await fixture.ack(await fixture.leased({ ...UNTIL_DELETED, queue }));
    await fixture.time.advance(1000);
    await fixture.eventually(() => expectFree(fixture, queue));
    expect(await fixture.enqueue({ ...UNTIL_DELETED, queue })).toMatchObject([{ outcome: 'created' }]);
  },

  async 'windowMs lasts through death, retry, completion and deletion'(fixture) {
    await expectFree(fixture);
    const id = await fixture.add(FOR_AN_HOUR);
    await expectHeldUntilCompleted(fixture, id);
    await fixture.store.remove({ ids: [id] }, BY);
    await fixture.reopen('killed');
    await expectHeld(fixture, id, 'completed', ['keep', 'runOnceMore']);
  },

  async 'windowMs ends while its job waits, but not with a cancellation'(fixture) {
    await expectFree(fixture);
    const first = await fixture.add({ dedupe: { key: KEY, windowMs: 200 } });
    await fixture.time.advance(200 + fixture.time.graceMs);
    const second = await fixture.add(FOR_AN_HOUR);
    expect(await fixture.store.cancel({ ids: [first, second] }, BY)).toMatchObject({ done: 2 });
    await expectHeld(fixture, second, 'cancelled');
  },

  async 'one job is stored for concurrent calls, and within a call'(fixture) {
    await expectFree(fixture);
    for (const [queue, options] of Object.entries({ mail: UNTIL_DELETED, print: FOR_AN_HOUR })) {
      const job = { ...options, queue, delayMs: 60_000 };
      const results = (await Promise.all([1, 2, 3].map(() => fixture.enqueue(job, job)))).flat();
      expect(results).toMatchObject(Array(6).fill({ id: await holder(fixture, queue), state: 'scheduled' }));
    }
  },

  async 'contradictory options are rejected'(fixture) {
    await expectFree(fixture);
    for (const extra of [{ windowMs: 5 }, { forMs: 5 }, { onConflict: 'replace' }, { until: 'done' }]) {
      const dedupe = untyped<never>({ ...UNTIL_DELETED.dedupe, ...extra });
      await expect(fixture.enqueue({ dedupe })).rejects.toThrow('dedupe.until');
    }
    await expect(fixture.enqueue({ dedupe: { key: KEY, windowMs: 0 } })).rejects.toThrow('dedupe.windowMs');
    await fixture.store.enqueue([{ ...JOB, dedupe: { key: KEY } }], { requestId: 'r' });
    const changed = fixture.store.enqueue([{ ...JOB, ...UNTIL_DELETED }], { requestId: 'r' });
    await expect(changed).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
  },

  async 'a filter finds every job that was enqueued with a key'(fixture) {
    const ids = [await fixture.dead({ dedupe: { key: KEY } }), await fixture.add({ dedupe: { key: KEY } })];
    await fixture.enqueue({}, { dedupe: { key: 'Order 7' } }, { dedupe: { key: 'order 70' } });
    const { rows } = await fixture.store.browse({ key: KEY }, { limit: 10 });
    expect(rows.map(({ id }) => id)).toEqual(ids.toReversed());
    const { asOf } = await fixture.store.plan({ all: { key: KEY } });
    const outcome = await fixture.store.cancel({ all: { state: 'ready', key: KEY }, asOf, limit: 10 }, BY);
    expect(outcome).toMatchObject({ matched: 1, done: 1 });
  },
};
