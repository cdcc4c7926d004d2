import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LogStoreHarness } from '../../test/conformance/log-store-harness.js';
import { SimDisk } from '../../test/sim/sim-disk.js';
import { Operator } from './start-operator.js';

const KIB = 1024;
const ADA = { actor: 'ada', role: 'admin' } as const;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const MAIL = { queue: 'mail' };

async function open() {
  const disk = new SimDisk();
  const harness = new LogStoreHarness({ disk, segmentBytes: 64 * KIB, diskReserveBytes: 256 * KIB });
  const store = await harness.open();
  onTestFinished(() => harness.close());
  await store.enqueue([JOB, JOB]);
  const warn = vi.fn();
  const operator = new Operator({ store, warn, clock: harness.clock });
  return {
    disk,
    harness,
    store,
    warn,
    operator,
    trail: async () => (await operator.activity.list(10, undefined)).entries,
  };
}

it('computes warnings from a store alone, and shows the effect of an action at once', async () => {
  const { operator } = await open();
  expect(await operator.warnings.list()).toEqual({ items: [], total: 0 });
  await operator.actions.queue.pause(MAIL, ADA);
  expect((await operator.warnings.list()).items).toMatchObject([{ kind: 'pausedQueue', queue: 'mail' }]);
});

it('acts on a full disk, even without space to record it', async () => {
  const { disk, harness, store, warn, operator, trail } = await open();
  const { queue, selection } = operator.actions;
  // Less than the reserve is free.
  disk.capacityBytes = disk.usedBytes + 160 * KIB;
  await harness.clock.advance(60_000);
  await expect(store.enqueue([JOB])).rejects.toThrow(StoreFullError);
  await queue.pause(MAIL, ADA);
  expect(await trail()).toMatchObject([{ act: 'pause', status: 'done' }]);

  for (let count = 0; count < 1000 && warn.mock.calls.length === 0; count++) {
    await queue.pause(MAIL, { ...ADA, reason: 'x'.repeat(500) });
  }
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('missing from the activity log'));
  expect(await selection.apply(await selection.plan('cancel', { filter: MAIL }), ADA)).toBe(2);
});

it('returns the result of an action whose outcome cannot be recorded', async () => {
  const { store, warn, operator, trail } = await open();
  const commit = store.commit!.bind(store);
  vi.spyOn(store, 'commit').mockImplementationOnce(commit).mockRejectedValue(new StoreFailedError('rejected', 'Down.'));
  expect(await operator.actions.enqueue.encoded(JOB, ADA)).toMatchObject({ enqueued: { state: 'ready' } });
  expect(warn).toHaveBeenCalledOnce();
  expect(await trail()).toMatchObject([{ act: 'enqueue', status: 'begun' }]);
});

it('records nothing for an invalid pause', async () => {
  const { operator, trail } = await open();
  await expect(operator.actions.queue.pause({ ...MAIL, forMs: 0 }, ADA)).rejects.toThrow('forMs');
  expect(await trail()).toEqual([]);
});

it('records how far a failed action got, but not the text that it searched for', async () => {
  const { store, operator, trail } = await open();
  const job = { ...JOB, payload: '"hunter2"' };
  await store.enqueue([job, { ...job, delayMs: 60_000 }]);
  const cancel = store.cancel.bind(store);
  vi.spyOn(store, 'cancel').mockImplementationOnce(cancel).mockRejectedValue(new StoreFailedError('rejected', 'Down.'));
  const plan = await operator.actions.selection.plan('cancel', { filter: { text: 'hunter2' } });
  await expect(operator.actions.selection.apply(plan, ADA)).rejects.toThrow('Down.');
  expect(await trail()).toMatchObject([
    { status: 'failed', uncertain: true, outcome: { matched: 2, done: 1 }, target: { filter: { text: '[redacted]' } } },
  ]);
});

it.each([
  ['a job outside the paused group waits too', 1, {}, true],
  ['only the paused group waits', 2, {}, false],
  ["the queue's backlogMs is higher", 1, { queues: { mail: { backlogMs: Infinity } } }, false],
])('judges an old backlog when %s', async (_title, limit, thresholds, isReported) => {
  const { store, harness, warn } = await open();
  const operator = new Operator({ store, warn, thresholds, clock: harness.clock });
  await store.enqueue([{ ...JOB, group: 'acme' }]);
  await operator.actions.queue.pause({ ...MAIL, group: 'acme' }, ADA);
  await harness.clock.advance(16 * 60_000);
  await store.claim({ queues: ['mail'], worker: 'slow', limit, leaseMs: 60_000 });
  expect((await operator.warnings.list()).items.some(({ kind }) => kind === 'oldBacklog')).toBe(isReported);
});
