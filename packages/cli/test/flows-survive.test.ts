import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { Flows, openLogStore, Queue, startCoordinator, startWorker } from '@holdfast/core';
import { expect, it } from 'vitest';
import { flipByte, holdfast, jsonLines, scratchDirectory, segmentsOf, until } from './harness/cli.js';
import { using } from './harness/using-store.js';
import { MYSQL, move, POSTGRES } from './move/move-harness.js';

/** A command that copies a store, and how to open the copy. */
type Step = readonly [
  copy: () => Promise<{ readonly code: number; readonly err: string }>,
  open: () => Promise<JobStore>,
];

async function claim(store: JobStore, name: string) {
  const [job] = await store.claim({ queues: ['steps'], names: [name], limit: 1, leaseMs: 60_000, worker: 'w' });
  return { id: job!.id, token: job!.token };
}

/** Leaves a job in every state that only flows have, and a notice that no coordinator has processed. */
async function startFlow(store: JobStore) {
  const queue = new Queue('steps', { store });
  const flow = await new Flows({ store }).enqueue({
    fetch: queue.draft('fetch', {}),
    flaky: queue.draft('flaky', {}),
    unwanted: queue.draft('unwanted', {}),
    failed: queue.draft('failed', {}, { after: ['flaky'] }),
    dropped: queue.draft('dropped', {}, { after: ['unwanted'] }),
    waits: queue.draft('waits', {}, { after: ['fetch'] }),
  });
  const { unwanted, failed, dropped } = flow.jobs;
  const coordinator = startCoordinator({ store });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...(await claim(store, 'flaky')), error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  await store.cancel({ ids: [unwanted] }, { actor: 'test' });
  await until(async () => String(await store.jobStates?.([failed, dropped])) === 'dead,cancelled');
  await coordinator.close();
  await store.ack([{ ...(await claim(store, 'fetch')), result: '"fetched"' }]);
  return flow;
}

async function viewOf(store: JobStore, { id, jobs }: Awaited<ReturnType<typeof startFlow>>) {
  const details = await Promise.all(Object.values(jobs).map((jobId) => store.job(jobId)));
  const facts = details.map((job) => [job?.state, job?.suspended, job?.noticeTag, job?.lastError, job?.cancelCause]);
  return { flow: await new Flows({ store }).get(id), facts };
}

/** Retries the flow and runs it to its end. @returns the names of the jobs that ran, with their dependencies */
async function finishFlow(store: JobStore, id: string) {
  const flows = new Flows({ store });
  const ran: [string, unknown][] = [];
  await flows.retry(id);
  const worker = startWorker({
    store,
    queue: 'steps',
    handler: async ({ name }, context) => void ran.push([name, await context.dependencies()]),
  });
  await until(async () => (await flows.get(id))?.state === 'cancelled');
  await worker.close();
  return ran.sort(([one], [other]) => one.localeCompare(other));
}

async function expectFlowSurvives(directory: string, steps: readonly Step[]): Promise<void> {
  const flow = await using(openLogStore({ directory }), startFlow);
  const expected = await using(openLogStore({ directory }), (store) => viewOf(store, flow));
  for (const [copy, open] of steps) {
    expect(await copy()).toMatchObject({ code: 0, err: '' });
    expect(await using(open(), (store) => viewOf(store, flow))).toEqual(expected);
  }
  expect(await using(steps.at(-1)![1](), (store) => finishFlow(store, flow.id))).toMatchObject([
    ['failed', { flaky: { state: 'completed' } }],
    ['flaky', {}],
    ['waits', { fetch: { state: 'completed', result: 'fetched' } }],
  ]);
}

it('a half-finished flow survives snapshot and repair', async () => {
  const [first, second, third] = ['a', 'b', 'c'].map((name) => join(scratchDirectory(), name));
  await expectFlowSurvives(first!, [
    [() => holdfast(['snapshot', first!, second!]), () => openLogStore({ directory: second! })],
    [() => holdfast(['repair', second!, '--to', third!]), () => openLogStore({ directory: third! })],
  ]);
});

it.for([2, 3])(
  'a half-finished flow survives %i moves: to PostgreSQL, MySQL or MariaDB, a log',
  async (moves, context) => {
    const postgres = POSTGRES.schemaFor(context);
    const mysql = MYSQL.schemaAt(MYSQL.schemaFor(context).url, postgres);
    const [first, last] = [scratchDirectory(), scratchDirectory()];
    const moving = (from: string, to: string) => move([from, to, '--schema', postgres.name]);
    const steps: Step[] = [
      [() => moving(first, postgres.url), () => postgres.open()],
      [() => postgres.forgetWorkers().then(() => moving(postgres.url, mysql.url)), () => mysql.open()],
      [() => mysql.forgetWorkers().then(() => moving(mysql.url, last)), () => openLogStore({ directory: last })],
    ];
    await expectFlowSurvives(first, steps.slice(0, moves));
  },
);

it('dump shows tags and decisions, and repair keeps a job that ran after a lost decision', async () => {
  const [directory, repaired] = [scratchDirectory(), join(scratchDirectory(), 'repaired')];
  const flow = await using(openLogStore({ directory }), async (store) => {
    const started = await startFlow(store);
    await finishFlow(store, started.id);
    return started;
  });
  const records = jsonLines((await holdfast(['dump', directory])).out).filter(({ job }) => job === flow.jobs.failed);
  expect(records).toMatchObject([
    { name: 'ENQUEUE', suspended: true, noticeTag: expect.any(String) },
    { name: 'DECIDE', outcome: 'dead', error: { class: 'DependencyDead' } },
    ...records.slice(2, -1).map(() => ({ name: 'DECIDE', outcome: 'suspended' })),
    { name: 'DECIDE', outcome: 'ready' },
  ]);
  const { segment, offset } = records.at(-1)!;
  flipByte(segmentsOf(directory).find((file) => file.endsWith(`0${segment}.segment`))!, Number(offset) + 20);
  await holdfast(['repair', directory, '--to', repaired]);
  expect(await holdfast(['verify', repaired])).toMatchObject({ code: 0 });
  expect(await using(openLogStore({ directory: repaired }), (store) => store.job(flow.jobs.failed))).toMatchObject({
    state: 'completed',
  });
});
