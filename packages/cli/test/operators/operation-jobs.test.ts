import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { move, POSTGRES } from '../move/move-harness.js';
import { SETUPS, serve } from './setups.js';

const error = { class: 'Error', message: 'The card was declined' };

async function add(store: JobStore, length: number, delayMs = 0): Promise<string[]> {
  const jobs = Array.from({ length }, (_, index) => ({ queue: 'q', name: 'charge', payload: `${index}`, delayMs }));
  return (await store.enqueue(jobs)).map(({ id }) => id);
}

/** Runs the next jobs, which die. */
async function die(store: JobStore, limit: number): Promise<string[]> {
  const jobs = await store.claim({ queues: ['q'], limit, leaseMs: 30_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail(jobs.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  return jobs.map(({ id }) => id);
}

async function setUp(deployment) {
  const store = await deployment.open();
  onTestFinished(() => store.close());
  const [runner, reader] = [await serve(deployment), await serve(deployment)];
  const read = async (id: string) => (await reader.get(`bulk/operations/${id}`)).operation;
  async function operate(act: object, selection: object) {
    const { planId } = await runner.post('bulk/plans', { act, selection });
    const { id } = (await runner.post('bulk/operations', { planId, ratePerSecond: 10_000 })).operation;
    await vi.waitUntil(async () => (await read(id)).status === 'done');
    return read(id);
  }
  const list = async (q: string) => (await reader.get(`jobs?${new URLSearchParams({ q })}`)).rows.map(({ id }) => id);
  return { store, runner, reader, read, operate, list };
}

it.for(SETUPS)('counts, lists, exports and retries the jobs that died again on $kind', async ({ deploy }, context) => {
  const { store, reader, read, operate, list } = await setUp(await deploy(context));
  const ids = await add(store, 40);
  await die(store, 40);
  const { id } = await operate({ kind: 'redrive' }, { ids });
  expect((await read(id)).diedAgain).toEqual({ value: 0, relation: 'exact' });

  const dead = (await die(store, 14)).reverse();
  await store.cancel({ all: { state: 'ready' } }, { actor: 'bob' });
  await add(store, 4);
  await die(store, 4);
  expect((await read(id)).diedAgain).toEqual({ value: 14, relation: 'exact' });
  await store.redrive({ ids: dead.splice(0, 1) }, { actor: 'ada' });
  await die(store, 1);
  expect((await reader.get('bulk/operations')).operations).toMatchObject([{ diedAgain: { value: 13 } }]);
  expect(await list(`dead operation:${id}`)).toEqual(dead);
  expect(await list(`operation:${id} error:declined`)).toEqual(dead);
  expect(await list(`operation:${id} queue:q name:charge`)).toHaveLength(39);
  expect(await list(`operation:${id} name:refund`)).toEqual([]);
  const file = await (await fetch(`${reader.url}/api/v1/export?state=dead&operation=${id}`)).text();
  expect(
    file
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).id),
  ).toEqual(dead.toReversed());

  const second = await operate({ kind: 'redrive' }, { filter: { state: 'dead', operation: id } });
  await die(store, 2);
  expect(await read(second.id)).toMatchObject({ planned: 13, done: 13, diedAgain: { value: 2 } });
  expect((await read(id)).diedAgain).toEqual({ value: 0, relation: 'exact' });
});

it.for(SETUPS)('records only the jobs that each action has changed on $kind', async ({ deploy }, context) => {
  const { store, operate, list } = await setUp(await deploy(context));
  const skipped = await add(store, 2);
  await die(store, 2);
  for (const act of [
    { kind: 'runNow' },
    { kind: 'reschedule', runAtMs: 1 },
    { kind: 'reprioritise', priority: 1 },
    { kind: 'transfer', queue: 'slow' },
    { kind: 'cancel' },
  ]) {
    const ids = await add(store, 3, 3_600_000);
    const { id, jobsRecorded, diedAgain } = await operate(act, { ids: [...skipped, ...ids] });
    expect([jobsRecorded, diedAgain, await list(`operation:${id}`)]).toEqual([true, undefined, ids.toReversed()]);
  }
  await expect(list('operation:unknown')).rejects.toThrow('are not recorded');
});

it('keeps the jobs of an operation through a move, where the CLI finds them too', async (context) => {
  const [directory, schema] = [scratchDirectory(), POSTGRES.schemaFor(context)];
  const { store, runner, reader, operate } = await setUp({ open: () => openLogStore({ directory, shared: true }) });
  const ids = await add(store, 3);
  await die(store, 3);
  const { id } = await operate({ kind: 'redrive' }, { ids });
  const dead = (await die(store, 2)).reverse();
  await store.redrive({ ids: dead.splice(0, 1) }, { actor: 'ada' });
  await die(store, 2);
  for (const each of [reader, runner, store]) await each.close();

  const place = [schema.url, '--schema', schema.name];
  expect(await move([directory, ...place])).toMatchObject({ code: 0 });
  const { out } = await holdfast(['jobs', ...place, 'dead', `operation:${id}`, '--json']);
  expect(JSON.parse(out).jobs.map((job) => job.id)).toEqual([ids[2], ...dead]);
});
