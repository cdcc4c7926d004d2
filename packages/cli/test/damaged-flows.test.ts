import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { DEATHS_NAMESPACE, parseDeath } from '@holdfast/contract/internal';
import { createCoordinator, Flows, Queue } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { flipByte, holdfast, jsonLines, scratchDirectory, segmentsOf } from './harness/cli.js';
import { openFrozen } from './harness/random-log.js';
import { using } from './harness/using-store.js';

const BY = { actor: 'test' };
const HOUR_MS = 3_600_000;

type Dumped = Record<string, unknown>;

async function claim(store: JobStore, names?: string[]) {
  const [job] = await store.claim({ queues: ['q'], ...(names && { names }), limit: 1, leaseMs: HOUR_MS, worker: 'w' });
  return job;
}

const advance = (store: JobStore) => createCoordinator({ store }).runUntilIdle();

async function complete(store: JobStore, name: string): Promise<void> {
  await store.ack([{ ...(await claim(store, [name]))!, result: JSON.stringify(name.repeat(300)) }]);
  await advance(store);
}

/** Completes jobs one by one until none is ready. @returns their names */
async function drain(store: JobStore): Promise<string[]> {
  const ran: string[] = [];
  for (;;) {
    await advance(store);
    const job = await claim(store);
    if (job === undefined) return ran;
    ran.push(job.name);
    await store.ack([job]);
  }
}

function enqueueChain(store: JobStore) {
  const queue = new Queue('q', { store });
  const drafts = {
    a: queue.draft('a', {}),
    b: queue.draft('b', {}, { after: ['a'] }),
    c: queue.draft('c', {}, { after: ['b'] }),
  };
  return new Flows({ store }).enqueue(drafts, { requestId: 'chain' });
}

async function enqueueBatch(store: JobStore) {
  const queue = new Queue('q', { store });
  const batch = await new Flows({ store }).openBatch({ callback: queue.draft('callback', {}) });
  const [first] = await batch.add([queue.draft('x', {})]);
  await batch.add([queue.draft('y', {})]);
  await batch.seal();
  return { id: batch.id, first: first! };
}

async function recordsOf(directory: string): Promise<Dumped[]> {
  return jsonLines((await holdfast(['dump', directory])).out).filter(({ name }) => name !== undefined);
}

function damage(directory: string, { segment, offset }: Dumped): void {
  flipByte(segmentsOf(directory).find((file) => file.endsWith(`0${segment}.segment`))!, Number(offset) + 14);
}

/** Damages a job's record after the store has opened, because opening would reject the log. */
async function withCorruptJob(directory: string, id: string, use: (store: JobStore) => Promise<void>): Promise<void> {
  const record = (await recordsOf(directory)).find(({ job }) => job === id)!;
  await using(openFrozen(directory), (store) => {
    damage(directory, record);
    return use(store);
  });
}

describe('a job whose record is corrupt', () => {
  it.each([
    ['is claimed', 'dead', (store: JobStore) => claim(store)],
    ['is cancelled', 'cancelled', (store: JobStore, id: string) => store.cancel({ ids: [id] }, BY)],
    ['is removed', 'cancelled', (store: JobStore, id: string) => store.remove({ ids: [id] }, BY)],
  ])('ends its flow when it %s', async (_, state, end) => {
    const directory = scratchDirectory();
    const { id, jobs } = await using(openFrozen(directory), enqueueChain);
    await withCorruptJob(directory, jobs.a, async (store) => {
      await end(store, jobs.a);
      await advance(store);
      expect(await new Flows({ store }).get(id)).toMatchObject({ state, members: [{ state }, { state }, { state }] });
    });
  });

  it('is counted by its batch', async () => {
    const directory = scratchDirectory();
    const { id, first } = await using(openFrozen(directory), enqueueBatch);
    await withCorruptJob(directory, first, async (store) => {
      expect(await drain(store)).toEqual(['y', 'callback']);
      expect((await new Flows({ store }).get(id))?.counts).toEqual({ total: 2, completed: 1, dead: 1, cancelled: 0 });
    });
  });
});

/** Repairs a copy of the log without the records, and runs what is left. */
async function repairWithout(source: string, records: readonly Dumped[], id: string) {
  const [damaged, directory] = [scratchDirectory(), join(scratchDirectory(), 'repaired')];
  cpSync(source, damaged, { recursive: true });
  for (const record of records) damage(damaged, record);
  const { out, err } = await holdfast(['repair', damaged, '--to', directory, '--json']);
  expect(err).toBe('');
  return using(openFrozen(directory), async (store) => {
    const flows = new Flows({ store });
    // Its seal may be lost, and then it waits for its deadline.
    if ((await flows.get(id))?.sealByMs !== undefined) await flows.batch(id).seal();
    const ran = await drain(store);
    // An interrupted attempt is retried after a backoff.
    await store.runNow({ all: { state: 'scheduled' } }, BY);
    ran.push(...(await drain(store)));
    const { scheduled } = await new Queue('q', { store }).counts();
    return { directory, report: JSON.parse(out), ran, scheduled, flow: await flows.get(id) };
  });
}

describe('repair', () => {
  async function chainHistory(store: JobStore): Promise<string> {
    const { id } = await enqueueChain(store);
    const error = { class: 'Error', message: 'no' };
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    await store.fail([{ ...(await claim(store))!, error, then: 'dead' }]);
    await advance(store);
    await new Flows({ store }).retry(id);
    await complete(store, 'a');
    return id;
  }

  async function batchHistory(store: JobStore): Promise<string> {
    const { id } = await enqueueBatch(store);
    await complete(store, 'x');
    return id;
  }

  it.each([
    ['flow', 1, chainHistory, 'c'],
    ['flow', 4, chainHistory, 'c'],
    ['batch', 1, batchHistory, 'callback'],
    ['batch', 4, batchHistory, 'callback'],
  ])(
    'lets a %s end, whichever %i consecutive records are lost',
    { timeout: 120_000 },
    async (_, span, history, last) => {
      const source = scratchDirectory();
      const id = await using(openFrozen(source), history);
      const records = await recordsOf(source);
      for (let from = 0; from < records.length; from += Math.ceil(span / 2)) {
        const lost = records.slice(from, from + span);
        const { report, ran, scheduled, flow } = await repairWithout(source, lost, id);
        const note = JSON.stringify({ lost, ran, flow });
        expect.soft(scheduled, note).toBe(0);
        expect.soft(flow?.state, note).not.toBe('running');
        // A job whose ack is lost runs again, even if its dependants have been released.
        const order = ran.filter((name) => name !== 'a');
        expect.soft(order, note).toEqual([...new Set(order)].sort((one, other) => +(one === last) - +(other === last)));
        if (flow === undefined) expect.soft(report.flowsLost, note).toMatchObject([{ flow: id }]);
        else if (span === 1 && lost[0]!.name !== 'ENQUEUE') expect.soft(flow.state, note).toBe('completed');
      }
    },
  );

  it('reports a flow whose plan is lost, ends its suspended jobs, and lets it be enqueued again', async () => {
    const source = scratchDirectory();
    const { id, jobs } = await using(openFrozen(source), enqueueChain);
    const plan = (await recordsOf(source)).filter(({ key }) => key === `p/${id}/m0`);
    const { directory, report } = await repairWithout(source, plan, id);
    expect(report.flowsLost).toEqual([{ flow: id, jobsFailed: [jobs.b, jobs.c] }]);
    await using(openFrozen(directory), async (store) => {
      expect(await store.job(jobs.c)).toMatchObject({ state: 'dead', lastError: { class: 'FlowLost' } });
      const { entries } = await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 10 });
      expect(entries.map(({ value }) => parseDeath(value)?.job.id)).toEqual([jobs.b, jobs.c]);
      expect((await enqueueChain(store)).id).not.toBe(id);
    });
    damage(source, plan[0]!);
    const { out } = await holdfast(['repair', source, '--to', join(scratchDirectory(), 'unused'), '--dry-run']);
    expect(out).toContain(`${id}: 2 suspended jobs`);
  });
});
