import {
  type BulkAction,
  type BulkTarget,
  JOB_STATES,
  type JobDetail,
  type JobId,
  type JobStore,
  type NewJob,
} from '@holdfast/contract';
import { Queue, startWorker } from '@holdfast/core';
import { jobDetails, matchingJobs } from '@holdfast/core/internal/operator';
import { HoldfastModule } from '@holdfast/nestjs';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SETUPS, serve } from './setups.js';

const HOUR_MS = 3_600_000;
const QUEUES = ['mail', 'ordered', 'print'];
const NAMES = ['send', 'export'];
const ERROR = { class: 'Error', message: 'Declined.' };
const ROUNDS = Number(process.env.HOLDFAST_RUNS ?? 2);

/** Adds jobs that wait in a step. */
async function addSleepers(store: JobStore, queue: string): Promise<void> {
  const jobs = await new Queue(queue, { store }).enqueueMany(NAMES.map((name) => ({ name, payload: null })));
  const handler = (_job, { step }) => step.sleep('rest', HOUR_MS);
  const worker = startWorker({ store, queue, handler, scheduler: false });
  const states = () => store.jobStates(jobs.map(({ id }) => id));
  await vi.waitFor(async () => expect(await states()).toEqual(['scheduled', 'scheduled']));
  await worker.close();
}

/** Adds jobs in every state. No coordinator knows of those that wait for others, so only the test changes them. */
async function addJobs(store: JobStore, random: SeededRandom, count: number): Promise<void> {
  for (let index = 0; index < count; index++) {
    const queue = random.pick(QUEUES);
    const job: NewJob = { queue, name: random.pick(NAMES), payload: '{}', ...(random.chance(0.2) && { group: 'g' }) };
    if (random.chance(0.2)) {
      const write = { namespace: 'test', key: 'jobs', value: '' };
      await store.commit({ writes: [{ ...write, jobs: [{ ...job, suspended: true }] }] });
      const { jobIds } = (await store.entries({ namespace: 'test', prefix: '', limit: 1 })).entries[0]!;
      const decide = [{ id: jobIds[0]!, to: 'fail', error: ERROR }] as const;
      if (random.chance(0.5)) await store.commit({ writes: [write], decide });
      continue;
    }
    const key = random.pick(['a', 'b']);
    const options = random.pick<Partial<NewJob>>([
      {},
      { delayMs: HOUR_MS },
      { delayMs: HOUR_MS, expiresInMs: 2 * HOUR_MS },
      { dedupe: { key } },
      { dedupe: { key, onConflict: 'debounce' } },
      { dedupe: { key, onConflict: 'debounce' } },
    ]);
    await store.enqueue([{ ...job, ...options }]);
    if (random.chance(0.15)) continue;
    for (const { id, token } of await store.claim({ queues: [queue], limit: 1, leaseMs: HOUR_MS, worker: 'test' })) {
      // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
      if (random.chance(0.7)) await store.fail([{ id, token, error: ERROR, then: 'dead' }]);
      else if (random.chance(0.5)) await store.ack([{ id, token }]);
    }
  }
}

async function allJobs(store: JobStore): Promise<Map<JobId, JobDetail>> {
  const ids = (await Array.fromAsync(matchingJobs(store, {}))).map(({ id }) => id);
  return new Map((await Array.fromAsync(jobDetails(store, ids))).map((job) => [job.id, job]));
}

/** A deleted job has none. */
function operatorActs(job: JobDetail | undefined): number | undefined {
  return job?.acts.filter(({ actor }) => actor.startsWith('ada')).length;
}

/** The actions that leave jobs unfinished come first, so that each has some to skip. */
function actions(random: SeededRandom): BulkAction[] {
  return [
    { kind: 'reschedule', runAtMs: Date.now() + 3 * HOUR_MS },
    { kind: 'redrive' },
    { kind: 'runNow' },
    { kind: 'redrive', includeStale: true },
    { kind: 'reprioritise', priority: random.below(5) },
    { kind: 'transfer', queue: random.pick(QUEUES) },
    { kind: 'reschedule', runAtMs: 0 },
    { kind: random.pick(['cancel', 'drain'] as const) },
    { kind: 'remove' },
  ];
}

function selectionOf({ kind }: BulkAction, all: readonly JobId[], random: SeededRandom): BulkTarget['selection'] {
  const some = (share: number) => [...new Set([random.pick(all), ...all.filter(() => random.chance(share))])];
  const except = random.chance(0.5) && { except: some(0.2) };
  if (kind === 'drain') return { filter: { queue: random.pick(QUEUES) }, ...except };
  if (random.chance(0.3)) return { ids: some(random.pick([0, 0.7])) };
  return { filter: random.pick([{}, { name: 'send' }, { queue: random.pick(QUEUES) }, { text: 'e' }]), ...except };
}

it.for(SETUPS)(
  'changes exactly the jobs that the preview counts on $kind',
  { timeout: 300_000 },
  async (setup, context) => {
    const seed = chooseSeed();
    const random = new SeededRandom(seed);
    const deployment = await setup.deploy(context);
    const store = await deployment.open();
    onTestFinished(() => store.close());
    const imports = [HoldfastModule.registerQueue({ name: 'ordered', groups: { ordered: true } })];
    const { get, post } = await serve(deployment, { imports });

    async function run(target: BulkTarget, round: number) {
      // Each actor has a rate limit.
      const send = (path: string, body: object) => post(path, body, { 'x-actor': `ada-${round}` });
      const { plan, planId } = await send('bulk/plans', { ...target, allowNewQueue: true });
      if (plan.eligible === 0) return { plan };
      const { id } = (await send('bulk/operations', { planId, reason: 'test', ratePerSecond: 10_000 })).operation;
      const read = async () => (await get(`bulk/operations/${id}`)).operation;
      await vi.waitUntil(async () => (await read()).endedAtMs, { interval: 25 });
      return { plan, operation: await read() };
    }

    await addSleepers(store, 'mail');
    for (let round = 0; round < ROUNDS; round++) {
      await addJobs(store, random, 50);
      for (const act of actions(random)) {
        const before = await allJobs(store);
        const selection = selectionOf(act, [...before.keys()], random);
        const { plan, operation } = await run({ act, selection }, round);
        const after = await allJobs(store);
        const changed = [...before.values()].filter((job) => operatorActs(job) !== operatorActs(after.get(job.id)));
        const label = `With the seed ${seed}, ${JSON.stringify({ act, selection, plan })}`;

        const ids = changed.map(({ id }) => id);
        expect(ids.length, label).toBe(plan.eligible);
        expect(ids, label).toEqual(expect.arrayContaining(plan.samples));
        expect(
          ids.filter((id) => 'except' in selection && selection.except?.includes(id)),
          label,
        ).toEqual([]);
        const queues = Map.groupBy(changed, ({ queue }) => queue)
          .entries()
          .map(([queue, { length }]) => ({ queue, count: length }));
        expect(new Set(plan.queues), label).toEqual(new Set(queues));
        const skipped = { ...plan.ineligible, ...(!('includeStale' in act) && plan.stale) };
        expect(
          Object.values<number>(skipped).reduce((sum, count) => sum + count, plan.eligible),
          label,
        ).toBe(plan.matched.value);
        if (operation === undefined) continue;
        // An operation on a filter does not visit the states that its action does not apply to.
        if ('filter' in selection) for (const state of JOB_STATES) delete skipped[state];
        expect([operation.done, operation.skipped], label).toEqual([plan.eligible, skipped]);
      }
    }
  },
);
