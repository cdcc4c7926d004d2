import type { JobStore } from '@holdfast/contract';
import { Limits, openLogStore, Queue } from '@holdfast/core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ServedDashboard } from '../dashboard/served-dashboard.js';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { freeze, kill, startSharing } from '../harness/sharing-process.js';
import { using } from '../harness/using-store.js';
import { type Deployment, SETUPS } from './setups.js';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 30_000, worker: 'w' };
const ERROR = { class: 'SmtpError', message: 'No route' };

/** Runs a command as if `minutes` had passed. */
const run = (words: readonly string[], minutes = 0) => holdfast(words, { now: () => Date.now() + minutes * MINUTE });

async function statusOf({ place }: Pick<Deployment, 'place'>, minutes: number) {
  const { code, out } = await run(['status', ...place, '--json'], minutes);
  return { code, ...JSON.parse(out) };
}

/** Adds jobs whose delay ends after the application has stopped. The owner of a log still makes them ready. */
async function stopBeforeDue<Result>(
  { open, schema }: Deployment,
  add: (queue: Queue, store: JobStore, delayMs: number) => Promise<Result>,
): Promise<Result> {
  const result = await using(open(), (store) => add(new Queue('mail', { store }), store, schema ? MINUTE : 1));
  await schema?.query(
    `update ${schema.name}.scheduled set run_at_ms = run_at_ms - ${MINUTE + 15_000} where run_at_ms < ${Date.now() + MINUTE}`,
  );
  await schema?.forgetWorkers();
  return result;
}

describe.for(SETUPS)('on $kind', ({ deploy }) => {
  it('judges delayed jobs from their due time, and names a command that explains one', async (context) => {
    const deployment = await deploy(context);
    await stopBeforeDue(deployment, async (queue, _store, delayMs) => {
      await queue.enqueueMany(Array(30).fill({ name: 'remind', payload: 1, delayMs }));
      await queue.enqueue('remind', 1, { delayMs: DAY });
    });
    expect(await run(['status', ...deployment.place])).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^Nothing needs/),
    });
    expect(await statusOf(deployment, 2)).toMatchObject({ code: 6 });
    const { code, problems } = await statusOf(deployment, 58);
    expect(code).toBe(7);
    expect(problems).toMatchObject([{ kind: 'nobodyWorks', queue: 'mail' }]);
    expect(problems[0].text).toMatch(/oldest of 30 (overdue jobs was due|ready jobs has waited) 58 minutes/);
    expect(problems[0].command).toContain(deployment.schema ? 'show-job' : 'state:ready');
    const { out } = await run(['show-job', ...deployment.place, problems[0].jobId], 58);
    expect(out).toContain('No worker processes its queue.');
    if (deployment.schema) expect(out).toContain('but no process has made it ready.');
  });

  it('reports an overdue retry for which its ordered group waits', async (context) => {
    const deployment = await deploy(context);
    const id = await stopBeforeDue(deployment, async (queue, store, baseMs) => {
      await new Limits(store).declare({ queues: { mail: { groups: { ordered: true } } } });
      const options = { group: 'acme', backoff: { kind: 'fixed', baseMs, jitter: 'none' } };
      for (const payload of [1, 2]) await queue.enqueue('send', payload, options);
      const [{ id, token }] = await store.claim(CLAIM);
      // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
      await store.fail([{ id, token, error: ERROR, then: 'backoff' }]);
      return id;
    });
    const { code, problems } = await statusOf(deployment, 9);
    expect(code).toBe(7);
    expect(problems[0]).toMatchObject({ kind: 'nobodyWorks', jobId: id });
  });

  it('accepts jobs that are not due, are suspended, or are in a paused queue or group', async (context) => {
    const deployment = await deploy(context);
    await stopBeforeDue(deployment, async (queue, store, delayMs) => {
      await queue.enqueue('remind', 1, { delayMs: DAY });
      const jobs = [{ queue: 'mail', name: 'remind', payload: '1', suspended: true }];
      await store.commit({ writes: [{ namespace: 'app', key: 'flow', value: '1', jobs }] });
      await queue.pauseGroup('acme', { forMs: DAY });
      await queue.enqueue('remind', 1, { delayMs, group: 'acme' });
      await new Queue('reports', { store }).enqueue('build', 1, { delayMs });
      await store.pause('reports', { actor: 'ada' });
    });
    const { code, problems } = await statusOf(deployment, 30);
    expect(problems.map(({ kind }) => kind)).toEqual(['pausedQueue', 'pausedGroups']);
    expect(code).toBe(0);
  });
});

describe.for(SETUPS.slice(1))('on $kind', ({ deploy }) => {
  it('reports the jobs of a killed process, whose leases nobody ends', async (context) => {
    const deployment = await deploy(context);
    await using(deployment.open(), async (store) => {
      await new Queue('mail', { store }).enqueue('send', 1);
      await store.claim(CLAIM);
    });
    expect(await statusOf(deployment, 0)).toMatchObject({ code: 0 });
    await deployment.schema.expireLeases();
    const { code, problems } = await statusOf(deployment, 0);
    expect(code).toBe(7);
    expect(problems[0].text).toMatch(/^1 job in mail stopped running/);
  });

  it('finds jobs behind more held or later ones than one search reads', async (context) => {
    const deployment = await deploy(context);
    const jobs = await stopBeforeDue(deployment, async (queue, store, delayMs) => {
      const overdue = await new Queue('reports', { store }).enqueue('build', 1, { delayMs });
      await queue.pauseGroup('acme', { forMs: DAY });
      for (const job of [
        { queue: 'mail', group: 'acme' },
        { queue: 'reports', delayMs: DAY },
      ])
        for (const length of [10_000, 10_000, 200])
          await store.enqueue(Array(length).fill({ name: 'send', payload: '1', ...job }));
      return [await queue.enqueue('send', 1), overdue];
    });
    const { problems } = await statusOf(deployment, 10);
    expect(problems.flatMap(({ jobId }) => jobId ?? [])).toEqual(jobs.map(({ id }) => id));
  });
});

describe('on a log', () => {
  it('reports a frozen owner, which other commands and the dashboard mention too', async (context) => {
    const { place, owner } = await SETUPS[0].deploy(context);
    await freeze(owner);
    const [status, stats, alerts, served] = await Promise.all([
      run(['status', ...place]),
      run(['stats', ...place]),
      run(['alerts', ...place, '--json']),
      ServedDashboard.start(...place),
    ]);
    const problem = new RegExp(`Process ${owner.pid} owns .*, but did not respond`);
    expect(status).toMatchObject({ code: 7, out: expect.stringMatching(problem) });
    expect(stats).toMatchObject({ code: 0, err: expect.stringMatching(/respond.*Reading the log's files instead/) });
    expect(JSON.parse(alerts.out).storeError).toMatch(problem);
    expect(alerts.err).toContain('this list may be incomplete');

    await served.enter();
    const { items } = await served.json('attention');
    expect(items).toMatchObject([
      { kind: 'storeNotOpen', severity: 'critical', detail: expect.stringMatching(problem) },
    ]);
    await kill(owner);
    await expect.poll(async () => (await served.json('overview')).health.status).toBe('open');
    await served.stop();
  });

  it('accepts a stopped application, and says what it cannot check of one that does not share its log', async () => {
    const directory = scratchDirectory();
    const store = await openLogStore({ directory, shared: false });
    onTestFinished(() => store.close());
    await new Queue('mail', { store }).enqueue('remind', 1, { delayMs: DAY });
    const { code, out } = await run(['status', directory], 60);
    expect(code).toBe(0);
    expect(out).toMatch(/^The log's files show no problem\.\nNot checked: whether the application/);
    await store.close();
    const stopped = await run(['status', directory], 60);
    expect(stopped).toMatchObject({ code: 0, err: '', out: expect.stringMatching(/^Nothing needs attention\.\n\n/) });
  });

  it('reports the jobs that were running when the last process was killed', async () => {
    const directory = scratchDirectory();
    await kill(await startSharing(directory));
    const { code, problems } = await statusOf({ place: [directory] }, 10);
    expect(code).toBe(7);
    expect(problems[0].text).toContain('1 job in mail');
  });
});
