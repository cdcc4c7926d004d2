import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { openLogStore, Queue, Schedules, startScheduler } from '@holdfast/core';
import { expect, it } from 'vitest';
import { holdfast, scratchDirectory, until } from './harness/cli.js';
import { MYSQL, move, POSTGRES } from './move/move-harness.js';

const TICK_MS = 1000;

/** One step of a store's journey: a command that copies it, and how to open the copy. */
type Step = readonly [
  copy: () => Promise<{ readonly code: number; readonly err: string }>,
  open: () => Promise<JobStore>,
];

async function schedulesOf(store: JobStore) {
  return (await new Schedules(store).list()).schedules.map(({ warnings: _, ...schedule }) => schedule);
}

/** Runs a scheduler until both schedules have handled another tick. */
async function handleTick(store: JobStore): Promise<void> {
  const before = await schedulesOf(store);
  const scheduler = startScheduler({ store });
  await until(async () => (await schedulesOf(store)).every(({ nextAtMs }, at) => nextAtMs! > before[at]!.nextAtMs!));
  await scheduler.close();
}

/** No worker runs, so the first job of `skips` never ends, and `each` leaves one job for every tick. */
async function expectSchedulesSurvive(directory: string, steps: readonly Step[]): Promise<void> {
  let store: JobStore = await openLogStore({ directory });
  const queue = new Queue('ticks', { store });
  const { nextAtMs } = await queue.schedule('each', { everyMs: TICK_MS, missed: 'all', overlap: 'allow' });
  await new Queue('waiting', { store }).schedule('skips', { everyMs: TICK_MS, payload: { text: '\u0000é' } });
  const { id } = await new Schedules(store).runNow('waiting', 'skips', { actor: 'test' });

  for (const [copy, open] of steps) {
    const expected = await schedulesOf(store).finally(() => store.close());
    expect(await copy()).toMatchObject({ code: 0, err: '' });
    store = await open();
    expect(await schedulesOf(store)).toEqual(expected);
    await handleTick(store);
    const [, skips] = await schedulesOf(store);
    expect(skips?.outcomes[0]).toMatchObject({ kind: 'skipped', previousJobId: id });
  }

  const [each] = await schedulesOf(store);
  const jobs = await store.claim({ queues: ['ticks'], limit: 500, leaseMs: 60_000, worker: 'w' });
  await store.close();
  const allTicks = Array.from({ length: (each!.nextAtMs! - nextAtMs!) / TICK_MS }, (_, n) => nextAtMs! + n * TICK_MS);
  expect(jobs.map(({ meta }) => meta?.schedule?.tickAtMs)).toEqual(allTicks);
}

it('schedules survive snapshot and repair', async () => {
  const [first, second, third] = ['a', 'b', 'c'].map((name) => join(scratchDirectory(), name));
  await expectSchedulesSurvive(first!, [
    [() => holdfast(['snapshot', first!, second!]), () => openLogStore({ directory: second! })],
    [() => holdfast(['repair', second!, '--to', third!]), () => openLogStore({ directory: third! })],
  ]);
});

it('schedules survive moves from a log to PostgreSQL, to MySQL or MariaDB, and to a log', async (context) => {
  const postgres = POSTGRES.schemaFor(context);
  const mysql = MYSQL.schemaAt(MYSQL.schemaFor(context).url, postgres);
  const [first, last] = [scratchDirectory(), scratchDirectory()];
  const moving = (from: string, to: string) => move([from, to, '--schema', postgres.name]);
  await expectSchedulesSurvive(first, [
    [() => moving(first, postgres.url), () => postgres.open()],
    [() => postgres.forgetWorkers().then(() => moving(postgres.url, mysql.url)), () => mysql.open()],
    [() => mysql.forgetWorkers().then(() => moving(mysql.url, last)), () => openLogStore({ directory: last })],
  ]);
});
