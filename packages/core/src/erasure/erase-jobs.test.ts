import { type JobStore, StoreFailedError } from '@holdfast/contract';
import { HEARTBEAT_NAMESPACES, HISTORY_NAMESPACE, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { Coordinator } from '../coordinator/coordinator.js';
import { WorkRecorder } from '../history/work-recorder.js';
import type { StoredAlert } from '../operator/alerts/alert-state.js';
import { StoredAlerts } from '../operator/alerts/alert-storage.js';
import { Queue } from '../producer/queue.js';
import { startWorker } from '../start-worker.js';

const NAMESPACES = ['steps', 'steps.spawns', 'streams', 'flows', 'notices'].map((name) => `holdfast.${name}`);

function open() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(7) });
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const work = async (handler, counts: object) => {
    const worker = startWorker({ store, clock, queue: 'orders', handler });
    await expect.poll(() => clock.advance(10).then(() => queue.counts()), { interval: 1 }).toMatchObject(counts);
    await worker.close();
  };
  const storedIn = async (...namespaces: string[]) =>
    JSON.stringify(
      await Promise.all(namespaces.map((namespace) => store.entries({ namespace, prefix: '', limit: 99 }))),
    );
  return { clock, store, queue, work, storedIn };
}

/** Fails every change from the given one on, as if the process had been killed there. */
function killedAt(store: JobStore, change: number): JobStore {
  let changes = 0;
  const unlessKilled =
    (method) =>
    async (...args) => {
      if (changes++ >= change) throw new StoreFailedError('The process was killed.');
      return store[method](...args);
    };
  return storeView(store, { commit: unlessKilled('commit'), remove: unlessKilled('remove') });
}

it.each(['a repeated call', 'a coordinator'])('is finished by %s after a crash at any point', async (finisher) => {
  for (let change = 1; ; change++) {
    const { clock, store, queue, work, storedIn } = open();
    const { id } = await queue.enqueue('batch', null);
    await work(
      async ({ name, payload }, { step, stream }) => {
        if (payload !== null) stream(payload);
        const next = { batch: 'order', order: 'label', label: 'print' }[name];
        if (next !== undefined) await step.spawn('next', [queue.draft(next, 'lovelace')]);
        return payload;
      },
      { completed: 4 },
    );
    const [order] = await Array.fromAsync(queue.jobs({ name: 'order' }));
    const killed = new Queue('orders', { store: killedAt(store, change) });
    if (await killed.erase([order.id]).catch(() => undefined)) return expect(change).toBeGreaterThan(10);

    if (finisher === 'a repeated call') await queue.erase([order.id]);
    else await clock.advance(60_000).then(() => new Coordinator({ store, clock }).runUntilIdle());
    expect(await Array.fromAsync(queue.jobs()), `after ${change} changes`).toMatchObject([{ id }]);
    expect(await storedIn(...NAMESPACES), `after ${change} changes`).not.toContain('lovelace');
  }
});

it('finds the jobs of a spawn whose flow retention deletes meanwhile', async () => {
  const { store, queue, work } = open();
  const { id } = await queue.enqueue('order', null);
  const label = new Queue('labels', { store }).draft('print', 'lovelace');
  await work((_, { step }) => step.spawn('labels', [label]), { scheduled: 1 });
  const { entries } = await store.entries({ namespace: 'holdfast.flows', prefix: '', limit: 99 });
  const deletions = entries.map(({ key }) => ({ namespace: 'holdfast.flows', key, value: null }));
  // The erasure has read the flows by the time of its first commit.
  const commit = (change) => store.commit({ ...change, writes: [...deletions.splice(0), ...change.writes] });
  expect(await new Queue('orders', { store: storeView(store, { commit }) }).erase([id])).toMatchObject({ spawned: 1 });
});

it('does not affect a job that later gets an id which was unknown', async () => {
  const { id } = await open().queue.enqueue('ship', null);
  const { clock, store, queue, work } = open();
  expect(await queue.erase([id])).toEqual({ matched: 1, done: 0, skipped: { missing: 1 }, spawned: 0 });
  expect(await queue.enqueue('ship', null)).toMatchObject({ id });
  await work((_, { step }) => step.run('pack', () => 1), { completed: 1 });
  await clock.advance(60_000);
  await new Coordinator({ store, clock }).runUntilIdle();
  expect(await queue.steps(id)).toHaveLength(1);
});

it('rejects anything but ids and a valid actor, before it changes anything', async () => {
  const { queue, storedIn } = open();
  const { id } = await queue.enqueue('ship', null);
  const calls = [() => queue.erase('allDead'), () => queue.erase([id, 7]), () => queue.erase([id], { actor: '' })];
  for (const call of calls) await expect(call()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  expect(await queue.erase([])).toMatchObject({ matched: 0 });
  expect(await storedIn('holdfast.erasures')).not.toContain(id);
  expect(await queue.job(id)).toMatchObject({ state: 'ready' });
});

it.each(['before', 'after'])('deletes the error of a job from a history that is written %s it', async (when) => {
  const { clock, store, queue, work, storedIn } = open();
  const recorder = new WorkRecorder({ store, clock, maxAgeMs: 86_400_000 });
  const [{ id }] = await queue.enqueueMany([0, 1].map((payload) => ({ name: `job${payload}`, payload })));
  await work(({ payload }) => Promise.reject(new Error(`No card for ${['lovelace', 'hopper'][payload]}`)), { dead: 2 });
  if (when === 'before') await recorder.flush();
  await queue.erase([id]);
  await recorder.flush();
  recorder.stop();
  expect((await storedIn(HISTORY_NAMESPACE)).match(/lovelace|hopper/g)).toEqual(['hopper', 'hopper']);
});

it('replaces the texts of the alerts that quote the job', async () => {
  const { store, queue, storedIn } = open();
  const { id } = await queue.enqueue('ship', null);
  const alert = (text: string, evidence: StoredAlert['evidence']): StoredAlert => {
    return {
      id: text,
      key: 'key',
      kind: 'failureRate',
      tone: 'danger',
      severity: 'critical',
      firedAtMs: 1,
      text: `No ${text}`,
      evidence,
    };
  };
  await new StoredAlerts(store).update(({ state, cleared }) => {
    state.firing.push({ alert: alert('a', { jobId: id }), clearAfterMs: 0, isAnnounced: true });
    cleared.push(alert('b', { quotedJobId: id }), alert('c', { jobId: id, quotedJobId: 'other' }));
  });
  await queue.erase([id]);
  expect((await storedIn(HEARTBEAT_NAMESPACES.alerts)).match(/No \w/g)).toEqual(['No c']);
});
