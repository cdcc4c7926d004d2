import type { JobStore } from '@holdfast/contract';
import { Queue, type Step, startWorker } from '@holdfast/core';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { failOnWarnings } from '../../tools/test-run/setup/unexpected-warnings.mjs';
import { AGES, type Age, type ExpectedSteps, recorded, TYPED } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

const WAIT_MS = 30_000;
const OPERATOR = { actor: 'test' };
const GO = { messages: ['go'], timeoutMs: WAIT_MS };
const NOTE = { messages: ['note'], timeoutMs: 0 };
const MAILBOX = { key: 'order/7 ü' };
const sources = await sourcesWith('durable');

/** How each recorded job continues after its step `first`. */
const HANDLERS: Readonly<Record<string, (step: Step) => Promise<unknown>>> = {
  cursor: (step) => step.run('rows', ({ cursor, key }) => ({ cursor, key })),
  nap: (step) => step.sleep('short', 86_400_000).then(() => 'awake'),
  byId: async (step) => [await step.receive('earlier', NOTE), await step.receive('wait', GO)],
  byKey: (step) => step.receive('wait', { ...GO, ...MAILBOX }),
  woken: (step) => step.receive('wait', GO),
  async unread(step) {
    await step.receive('wait', GO);
    return [await step.receive('one', NOTE), await step.receive('two', NOTE), await step.receive('three', NOTE)];
  },
  spawn: (step) => step.spawn('children', []),
  dead: (step) => step.run('charge', ({ key }) => key),
  caught: (step) => step.run('charge', () => 'repeated').catch(() => step.run('refund', () => 'repeated')),
};

let copy: RestoredStore;
let expected: ExpectedSteps;
let store: JobStore;

failOnWarnings();

// The tests share one store. The first reads everything, and each of the others changes its own queue.
describe.each(sources)('steps, keys and retention in the $name', ({ unavailable, restore }) => {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedSteps;
    store = await copy.open();
    return () => store.close().finally(copy.remove);
  });

  it.each(AGES)('%s: returns what the release returned', async (age) => {
    for (const [label, shown] of Object.entries(expected[`${age}Steps`])) {
      // The lease of the killed process may not have been swept yet.
      await vi.waitFor(async () => expect(recorded(await read(age, label), shown), label).toEqual(shown), WAIT_MS);
    }
  });

  it.each(AGES)('%s: resumes each job without repeating a recorded step', async (age) => {
    const { steps: ids, idempotencyKeys } = expected.durable[age];
    const queue = new Queue(`${age}-steps`, { store });
    for (const to of [ids.byId!, ids.unread!, ids.caught!, MAILBOX]) await queue.send(to, 'go', 'now');
    await store.redrive({ ids: [ids.dead!] }, OPERATOR);
    const results: Record<string, unknown> = {};
    work(`${age}-children`, async (name) => name);
    work(queue.name, async (name, step) => {
      expect(await step.run('first', () => 'repeated')).toEqual(TYPED);
      results[name] = await HANDLERS[name]!(step);
    });

    await vi.waitFor(() => expect(Object.keys(results).sort()).toEqual(Object.keys(HANDLERS).sort()), WAIT_MS);
    expect(results).toMatchObject({
      cursor: { cursor: { row: 7, at: TYPED.at }, key: idempotencyKeys['cursor rows'] },
      nap: 'awake',
      byId: [{ payload: TYPED }, { payload: 'now' }],
      byKey: { payload: 'now' },
      woken: { payload: TYPED },
      unread: [{ payload: 1 }, { payload: TYPED }, undefined],
      spawn: [{ state: 'completed' }, { state: 'dead' }, { result: 'child3' }],
      dead: idempotencyKeys['dead charge'],
      caught: 0,
    });
  });

  it.each(AGES)('%s: holds each dedupe key unless its window is over', async (age) => {
    for (const [key, id] of Object.entries(expected.durable[age].keys)) {
      const [result] = await store.enqueue([{ queue: `${age}-keys`, name: 'again', payload: '{}', dedupe: { key } }]);
      expect(result, key).toMatchObject(key === 'windowOver' ? { outcome: 'created' } : { outcome: 'duplicate', id });
    }
  });

  it.each(AGES)("%s: applies a queue's saved retention", async (age) => {
    const queue = `${age}-kept`;
    const [first, second] = expected.durable[age].kept;
    await store.enqueue([{ queue, name: 'third', payload: '{}' }]);
    await store.ack(await store.claim({ queues: [queue], limit: 1, leaseMs: WAIT_MS, worker: 'upgraded' }));
    await vi.waitFor(async () => expect(await store.job(first)).toBeUndefined(), WAIT_MS);
    expect(await store.job(second)).toMatchObject({ state: 'completed' });
  });
});

/** @param label a key of `oldSteps` or `newSteps`, such as `steps cursor` */
async function read(age: Age, label: string): Promise<unknown> {
  const [kind, name] = label.split(' ') as [string, string];
  if (kind === 'key') return (await new Queue(`${age}-keys`, { store }).jobByKey(name))?.id;
  const id = expected.durable[age].steps[name]!;
  return { state: (await store.job(id))?.state, steps: await new Queue(`${age}-steps`, { store }).steps(id) };
}

function work(queue: string, handle: (name: string, step: Step) => Promise<unknown>): void {
  const worker = startWorker({
    store,
    clock: copy.clock,
    queue,
    handler: ({ name }, { step }) => handle(name, step),
  });
  onTestFinished(() => worker.close());
}
