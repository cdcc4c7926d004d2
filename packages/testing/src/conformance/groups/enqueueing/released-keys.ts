// These tests never wait for the store to cancel or delete a job: a key must be free before that.
import type { NewJob, RetentionBounds } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, JOB, type TestGroup } from '../../fixture.js';
import { limitTests } from '../limits/limit-fixture.js';

const HOUR_MS = 3_600_000;
const BRIEF_MS = 20;

const untilDeleted = (key: string) => ({ dedupe: { key, until: 'deleted' } }) as const;

function holder(fixture: Fixture, key: string, queue = JOB.queue): Promise<string | undefined> {
  return fixture.store.keyHolder(queue, key);
}

async function retain(fixture: Fixture, bounds: Partial<RetentionBounds>): Promise<void> {
  const value = JSON.stringify({ completed: bounds, dead: bounds });
  await fixture.store.commit({ writes: [{ namespace: RETENTION_NAMESPACE, key: retentionKey(JOB.queue), value }] });
}

/** Enqueues a job that must take the key. It is delayed, so that no later claim returns it. */
async function takeKey(fixture: Fixture, { dedupe }: Required<Pick<NewJob, 'dedupe'>>): Promise<string> {
  expect(await holder(fixture, dedupe.key), dedupe.key).toBeUndefined();
  const results = await fixture.enqueue({ dedupe, delayMs: HOUR_MS });
  const id = await holder(fixture, dedupe.key);
  expect(results, dedupe.key).toEqual([{ id, state: 'scheduled', outcome: 'created' }]);
  return id!;
}

export const releasedKeyRules: TestGroup = {
  async 'an expired job holds no key, whatever the conflict mode'(fixture) {
    const modes = ['keep', 'replace', 'runOnceMore'] as const;
    const plain = modes.map((onConflict) => ({ dedupe: { key: onConflict, onConflict, forMs: HOUR_MS } }));
    for (const job of [...plain, untilDeleted('until')]) {
      await fixture.add({ ...job, expiresInMs: BRIEF_MS });
      await fixture.time.advance(2 * BRIEF_MS);
      await takeKey(fixture, job);
    }
  },

  async 'a job that a retention of 0 does not keep holds no key'(fixture) {
    for (const bound of ['count', 'bytes']) {
      await retain(fixture, { [bound]: 0 });
      const [completed, dead] = [untilDeleted(`completed ${bound}`), untilDeleted(`dead ${bound}`)];
      await fixture.ack(await fixture.leased(completed));
      await takeKey(fixture, completed);
      await fixture.dead(dead);
      await takeKey(fixture, { dedupe: { key: dead.dedupe.key } });
    }
  },

  async 'a job past its age limit holds no key, and its deletion leaves the key with the next job'(fixture) {
    await retain(fixture, { ageMs: BRIEF_MS });
    const first = await fixture.dead(untilDeleted('k'));
    await fixture.time.advance(2 * BRIEF_MS);
    const second = await takeKey(fixture, untilDeleted('k'));
    await fixture.eventually(async () => expect(await fixture.state(first)).toBeUndefined());
    await fixture.reopen('killed');
    expect(await holder(fixture, 'k')).toBe(second);
  },

  async 'the age limit releases a key before any timer has fired'(fixture) {
    await retain(fixture, { ageMs: HOUR_MS });
    await fixture.dead(untilDeleted('k'));
    await fixture.setWall(2 * HOUR_MS);
    const second = await fixture.add(untilDeleted('k'));
    await fixture.reopen('killed');
    expect(await holder(fixture, 'k')).toBe(second);
  },

  async 'a retention of 0 affects neither timed keys nor other queues'(fixture) {
    await retain(fixture, { count: 0 });
    for (const job of [
      { queue: JOB.queue, dedupe: { key: 'for', forMs: HOUR_MS } },
      { queue: JOB.queue, dedupe: { key: 'window', windowMs: HOUR_MS } },
      { queue: 'print', ...untilDeleted('until') },
    ]) {
      const leased = await fixture.leased(job);
      await fixture.ack(leased);
      expect(await holder(fixture, job.dedupe.key, job.queue)).toBe(leased.id);
    }
  },

  ...limitTests({
    async 'a dead job that blocks its ordered group keeps its key under a retention of 0'(limits, fixture) {
      await retain(fixture, { count: 0 });
      await limits.limitGroups({ ordered: true });
      const id = await fixture.dead({ ...untilDeleted('k'), group: 'A' });
      expect(await fixture.enqueue(untilDeleted('k'))).toEqual([{ id, state: 'dead', outcome: 'duplicate' }]);
      await limits.limitGroups({ ordered: true, onDead: 'continue' });
      await takeKey(fixture, untilDeleted('k'));
    },
  }),
};
