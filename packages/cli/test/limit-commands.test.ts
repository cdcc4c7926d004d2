import { Limits, openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

const HOSTILE = 'a\u001b[2J b';

/** An application with a limited queue, in which one job of the group `acme` is running and two are waiting. */
async function application(shared: boolean) {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared });
  onTestFinished(() => store.close());
  const limits = new Limits(store);
  await limits.declare({
    limiters: { crm: { rate: { max: 100, perMs: 3_600_000 } } },
    queues: { sync: { limits: { concurrency: 5, limiters: ['crm'] }, groups: { concurrency: 2 } } },
  });
  await limits.set({ kind: 'group', queue: 'sync', group: 'acme' }, { weight: 3 }, { actor: 'ada', reason: 'paid' });
  await store.enqueue(Array(3).fill({ queue: 'sync', name: 'push', payload: '{}', group: 'acme' }));
  const claim = () => store.claim({ queues: ['sync'], limit: 1, leaseMs: 60_000, worker: 'w' });
  await claim();
  const run = (command: string, ...words: string[]) =>
    holdfast([command, directory, ...words], { env: { USER: 'bo' } });
  return { store, claim, run };
}

it.each([true, false])('shows limits and groups while an application runs (shared: %s)', async (shared) => {
  const { run } = await application(shared);
  const { out } = await run('limits', 'sync');
  expect(out).toMatch(/^queue +1 of 5 +no limit\neach group +2 +no limit\nlimiter crm +no limit +1 of 100 per 1 h$/m);
  expect(out).toMatch(/^acme +2 +1 +\S+Z +1 of 2 +no limit +weight 3; overridden by ada \(paid\)$/m);
  expect(JSON.parse((await run('limits', 'sync', '--prefix=x', '--json')).out)).toMatchObject({ groups: [] });
  expect(await run('limits', 'snyc')).toMatchObject({ code: 2, err: expect.stringContaining('no queue "snyc"') });
});

it('enqueues, lists, pauses and cancels by group', async () => {
  const { store, claim, run } = await application(true);
  const id = (await run('enqueue', 'sync', 'push', '{}', '--group', HOSTILE, '--cost', '4')).out.trim();
  expect(await store.job(id)).toMatchObject({ group: HOSTILE, cost: 4 });
  const { out } = await run('jobs', `group:"${HOSTILE}"`);
  expect(out.trim().split('\n')).toEqual([expect.stringContaining('GROUP'), expect.stringContaining('a\\u001b[2J b')]);

  expect((await run('pause', 'sync', '--group', 'acme')).out).toBe(
    'Group "acme" of queue "sync" is paused by cli:bo.\n',
  );
  expect([await claim(), await claim()]).toMatchObject([[{ id }], []]);
  expect((await run('resume', 'sync', '--group', 'acme')).out).toBe('Resumed group "acme" of queue "sync".\n');
  expect(await claim()).toMatchObject([{ group: 'acme' }]);
  expect((await run('cancel', 'group:acme')).out).toBe('Cancelled 3 jobs.\n');
});

it('rejects an empty group instead of applying the command to the whole queue', async () => {
  const { store, run } = await application(true);
  for (const words of [['pause'], ['resume'], ['enqueue', 'push', '{}']]) {
    expect((await run(words[0]!, 'sync', ...words.slice(1), '--group', '')).code).toBe(2);
  }
  const [queue] = await store.queues(['sync']);
  expect([queue?.paused, queue?.counts.ready]).toEqual([undefined, 2]);
});
