import { STEPS_NAMESPACE } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { eraseDeletedData } from '../../producer/erase-deleted-data.js';

const HOUR_MS = 3_600_000;
const REPLACE = { dedupe: { key: 'k', onConflict: 'replace' } } as const;

async function storedText({ store }) {
  const { entries } = await store.entries({ namespace: STEPS_NAMESPACE, prefix: '', limit: 1000 });
  return entries.map(({ value }) => value).join();
}

it('erases the steps, errors and messages of a replaced job, and keeps those of other jobs', async () => {
  const f = stepFixture(
    async ({ run }, { payload }) => {
      // The result is large enough to be moved to a page.
      await run('look up', () => `${payload} result`.padEnd(5000));
      await run('mail', () => Promise.reject(new Error(`${payload} error`)));
    },
    { steps: { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } } },
  );
  const [id, other] = [await f.start(REPLACE, 'old'), await f.start({}, 'other')];
  await f.queue.send(id, 'note', 'old message');
  await f.queue.send(other, 'note', 'other message');
  await f.start({ ...REPLACE, delayMs: HOUR_MS }, 'new');
  await f.queue.send(id, 'note', 'new message');
  await eraseDeletedData(f.store);
  const kept = new Set((await storedText(f)).match(/(old|new|other) (result|error|message)/g));
  expect(kept).toEqual(new Set(['new message', 'other result', 'other error', 'other message']));
});

it('keeps the steps of the replacement', async () => {
  const f = stepFixture(({ run, sleep }, { payload }) => run('a', () => payload).then(() => sleep('b', HOUR_MS)));
  await f.start(REPLACE, 'old');
  const id = await f.start(REPLACE, 'new');
  await eraseDeletedData(f.store);
  expect(await f.queue.steps(id)).toMatchObject([{ result: 'new' }, { state: 'waiting' }]);
});

it('ends the children of a replaced job before it erases its steps', async () => {
  const f = stepFixture(async ({ spawn, sleep }, { name }) => {
    if (name === 'child') fail();
    await spawn('children', [f.queue.draft('child', null)]);
    await sleep('wait', HOUR_MS);
  });
  await f.start(REPLACE, 'old');
  await f.advance(1000);
  await f.worker.close();
  await f.start({ ...REPLACE, delayMs: HOUR_MS }, 'new');
  await eraseDeletedData(f.store);
  expect([await f.keys(), await f.queue.counts()]).toMatchObject([[], { scheduled: 1, dead: 0 }]);
});

it('does not abort a replacement that is discarding the same steps', async () => {
  const f = stepFixture(({ sleep, run }, { payload }) => (payload === 'old' ? sleep('a', HOUR_MS) : run('b', () => 1)));
  await f.start(REPLACE, 'old');
  const erasures: unknown[] = [];
  f.faults.override('commit', async (commit, change) => {
    if (change.writes[0].key.startsWith('j/') && erasures.length === 0) erasures.push(await eraseDeletedData(f.store));
    return commit(change);
  });
  const id = await f.start(REPLACE, 'new');
  await f.advance(1000);
  expect([erasures.length, await f.queue.job(id)]).toMatchObject([1, { state: 'completed', attempts: 1 }]);
});

it('wakes a job that can be replaced, even if the plan has omitted it', async () => {
  const f = stepFixture(({ receive }) => receive('review', { messages: ['yes'], timeoutMs: HOUR_MS }));
  const outdated = await f.store.plan({ ids: [] });
  f.faults.override('plan', async () => outdated);
  const id = await f.start(REPLACE);
  await f.queue.send(id, 'yes');
  await f.advance(5000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
});
