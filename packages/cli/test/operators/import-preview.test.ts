import { JOB_STATES, type JobStore } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';
import { richCodec } from '@holdfast/core';
import { matchingJobs } from '@holdfast/core/internal/operator';
import { HoldfastModule } from '@holdfast/nestjs';
import { SeededRandom } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast } from '../harness/cli.js';
import { SETUPS, serve } from './setups.js';

const SEED = Number(process.env.HOLDFAST_SEED ?? Math.floor(Math.random() * 2 ** 32));
const ROUNDS = 12;
const BY = { actor: 'test' };
const UPLOAD = { 'content-type': 'application/vnd.holdfast.jsonl' };
/** The codec of `rich` changes the size of a payload. */
const QUEUES = ['mail', 'rich'];

/** Draws from few values, so that lines repeat each other, earlier files and the dedupe keys of stored jobs. */
function randomLine(random: SeededRandom): string {
  const sometimes = (probability: number, fields: object) => (random.chance(probability) ? fields : {});
  return JSON.stringify({
    queue: random.pick(QUEUES),
    name: 'send',
    payload: { order: random.below(12) },
    ...sometimes(0.4, { id: random.pick(['a', 'b']), encoded: false }),
    ...sometimes(0.3, { dedupe: { key: `k${random.below(4)}`, ...sometimes(0.3, { until: 'deleted' }) } }),
    ...sometimes(0.2, { group: 'g', ordered: true }),
    ...sometimes(0.1, { runAt: '2100-01-01T00:00:00Z' }),
    ...sometimes(
      0.2,
      random.pick([{ hasSteps: true }, { hasDependencies: true }, { expiresAt: '2020-01-01T00:00:00Z' }]),
    ),
  });
}

/** Each of these makes a copy keep, release or outlive its key. */
async function changeJobs(store: JobStore, random: SeededRandom): Promise<void> {
  const claimed = await store.claim({ queues: QUEUES, limit: 4, leaseMs: 60_000, worker: 'w' });
  await store.ack(claimed.slice(1));
  for (const { id, queue } of await Array.fromAsync(matchingJobs(store, {}))) {
    if (isInternalQueue(queue) || !random.chance(0.3)) continue;
    const selection = { ids: [id] };
    await random.pick([
      () => store.endJobs(selection, { state: 'dead', errors: { [id]: { class: 'Error', message: 'no' } } }, BY),
      () => store.redrive(selection, BY),
      () => store.cancel(selection, BY),
      () => store.remove(selection, BY),
    ])();
  }
}

async function countJobs(store: JobStore, isCounted: (queue: string) => boolean): Promise<number> {
  const queues = (await store.queues()).filter(({ name }) => isCounted(name));
  return queues.flatMap(({ counts }) => JOB_STATES.map((state) => counts[state])).reduce((sum, jobs) => sum + jobs, 0);
}

it.for(SETUPS)(`a preview has the numbers of its import on $kind (HOLDFAST_SEED=${SEED})`, async (setup, context) => {
  const random = new SeededRandom(SEED);
  const deployment = await setup.deploy(context);
  const imports = [HoldfastModule.registerQueue({ name: 'rich', codec: richCodec })];
  const { url, get, post } = await serve(deployment, { imports });
  const store = await deployment.open();
  onTestFinished(() => store.close());
  const countOwn = () => countJobs(store, (queue) => !isInternalQueue(queue));

  for (let round = 0; round < ROUNDS; round++) {
    const exported = (await (await fetch(`${url}/api/v1/export`)).text()).split('\n').filter(() => random.chance(0.3));
    const input = [...exported, ...Array.from({ length: 20 }, () => randomLine(random))].join('\n');
    const queue = random.pick([undefined, undefined, 'rich', 'replay']);
    const includeFinished = random.chance(0.5);
    const query = new URLSearchParams({ includeFinished: String(includeFinished), ...(queue && { queue }) });
    const flags = [...(queue ? ['--queue', queue] : []), ...(includeFinished ? ['--include-finished'] : [])];
    const before = await countOwn();

    const { serverTimeMs: _, ...preview } = await post(`import?${query}&preview=true`, input, UPLOAD);
    expect(preview.errors).toEqual([]);
    if (round % 3 === 2) {
      const dryRun = await holdfast(['import', ...deployment.place, '-', '--dry-run', '--json', ...flags], { input });
      expect(JSON.parse(dryRun.out)).toEqual(preview);
    }
    expect([await countOwn(), (await get('activity')).entries.length]).toEqual([before, round]);

    const report = await post(`import?${query}`, input, UPLOAD);
    expect(report).toEqual({ ...preview, status: 'imported', serverTimeMs: expect.any(Number) });
    expect(await countOwn()).toBe(before + preview.created);
    await changeJobs(store, random);
  }
});
