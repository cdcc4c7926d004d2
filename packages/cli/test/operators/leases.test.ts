import { hostname } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { codeOf, linesOf, start } from '../harness/child.js';
import { SETUPS, serve } from './setups.js';

const jobs = (count: number, fields: object) =>
  Array.from({ length: count }, () => ({ name: 'run', payload: '{}', maxAttempts: 1, ...fields }));

it.for(SETUPS)(
  'lists the leases of a killed worker once, after its witness has ended, on $kind',
  async (setup, context) => {
    const deployment = await setup.deploy(context);
    const witness = await deployment.open();
    onTestFinished(() => witness.close());
    const enqueued = await witness.enqueue(jobs(4, { queue: 'video' }));
    const worker = start('hold-leases', deployment.place);
    await linesOf(worker, 1);
    worker.kill('SIGKILL');
    await expect.poll(async () => (await witness.queues(['video']))[0]?.counts.dead).toBe(4);
    const [attempt] = (await witness.job(enqueued[0].id))!.attemptLog;
    await witness.close();
    if (deployment.owner?.kill('SIGKILL')) await codeOf(deployment.owner);

    const lost = { process: `${hostname()}:${worker.pid}`, queue: 'video', noticedAtMs: expect.any(Number) };
    for (let restarts = 0; restarts < 2; restarts++) {
      const { get, close } = await serve(deployment);
      const { expiries } = await get('leases');
      expect(expiries).toMatchObject(Array(4).fill(lost));
      const { atMs, noticedAtMs } = expiries.find(({ id }) => id === enqueued[0].id);
      expect([atMs, noticedAtMs]).toEqual([attempt.error!.lastSeenAtMs, attempt.endedAtMs]);
      // A log notices a crash at once. A database only knows when the lease was last renewed.
      if (deployment.schema) expect(atMs).toBe(attempt.startedAtMs);
      expect((await get(`leases?toMs=${atMs}`)).expiries).toHaveLength(4);
      expect((await get(`leases?toMs=${atMs - 1000}`)).expiries).toEqual([]);
      const { events } = await get('history/events?kind=leaseExpired,leaseInterrupted');
      expect(events).toMatchObject(Array(4).fill({ atMs }));
      const charted = async () => {
        const { totals } = await get(`history?fromMs=${atMs - 60_000}`);
        return totals.leaseExpiries + (totals.interruptedLeases ?? 0);
      };
      await expect.poll(charted).toBe(4);
      await close();
    }
  },
);

it.for(SETUPS)('says what holds the ready jobs while none is running, on $kind', async (setup, context) => {
  const deployment = await setup.deploy(context);
  const { get, post } = await serve(deployment);
  const store = await deployment.open();
  onTestFinished(() => store.close());
  const claim = (queue: string) =>
    store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: `web:1/${queue}` });
  await store.enqueue([
    ...jobs(5, { queue: 'grouped', group: 'acme' }),
    ...jobs(3, { queue: 'mixed' }),
    ...jobs(1, { queue: 'mixed', group: 'acme' }),
    ...jobs(3, { queue: 'limited' }),
    ...jobs(9, { queue: 'paused' }),
  ]);
  await post('groups/pause', { queue: 'grouped', group: 'acme' });
  await post('groups/pause', { queue: 'mixed', group: 'acme' });
  await post('queues/pause', { queue: 'paused' });
  const [running] = await claim('limited');
  expect(await get('leases')).toMatchObject({ total: 1, idleQueues: [] });
  await store.release([{ id: running.id, token: running.token, hold: { forMs: 60_000 } }]);

  const holds = async () =>
    (await get('leases')).idleQueues.map(({ queue, ready, holds }) => [
      queue,
      ready,
      ...holds.map(({ reason }) => reason.kind),
    ]);
  await expect
    .poll(holds)
    .toEqual([
      ['grouped', 5, 'groupPaused'],
      ['mixed', 4, 'noHandler', 'groupPaused'],
      expect.arrayContaining(['limited', 3, 'rateLimited']),
      ['paused', 9, 'queuePaused'],
    ]);
});
