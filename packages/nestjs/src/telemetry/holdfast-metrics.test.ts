import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type JobStore, UnrecoverableError } from '@holdfast/contract';
import { type Job } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Injectable } from '@nestjs/common';
import { AggregatorRegistry, Registry } from 'prom-client';
import { expect, it, vi } from 'vitest';
import { EventLog } from '../../test/event-log.js';
import { startApp } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { OnJobEvent } from '../decorators/on-job-event.decorator.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken, HOLDFAST_STORE } from '../holdfast.tokens.js';
import { HoldfastMetrics } from './holdfast-metrics.js';
import { METRICS } from './metrics.js';

@Processor('mail')
class Mailer {
  constructor(private readonly log: EventLog) {}

  @Process('send')
  send() {}

  @Process('fail')
  fail({ attempt }: Job) {
    if (attempt === 1) throw new RangeError('no');
    throw new UnrecoverableError('never');
  }

  @OnJobEvent('completed')
  onCompleted() {
    this.log.add('completed');
  }

  @OnJobEvent('dead')
  onDead() {
    this.log.add('dead');
  }
}

const registerMail = () =>
  HoldfastModule.registerQueue({
    name: 'mail',
    defaults: { backoff: { kind: 'fixed', baseMs: 1, maxMs: 1, jitter: 'none' } },
  });

async function startMail(options: Parameters<typeof startApp>[1] = {}) {
  const { app, log } = await startApp({ imports: [registerMail()], providers: [Mailer] }, options);
  return { app, log, mail: app.get(getQueueToken('mail')), metrics: app.get(HoldfastMetrics) };
}

async function startMailAndSend(directory = temporaryDirectory()) {
  const started = await startMail({ directory });
  await started.metrics.text();
  await started.mail.enqueue('send', null);
  await started.log.seen('completed');
  return started;
}

/** What prom-client's cluster primary reports for these workers. */
async function scrapeCluster(workers: readonly HoldfastMetrics[]): Promise<Map<string, number>> {
  const reports = workers.map((metrics) => {
    const register = new Registry();
    metrics.registerIn(register);
    return register.getMetricsAsJSON();
  });
  return samplesIn(await AggregatorRegistry.aggregate(await Promise.all(reports)).metrics());
}

/** `name{labels}` → value. */
function samplesIn(text: string): Map<string, number> {
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(
    lines.map((line) => [line.slice(0, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ')))]),
  );
}

it('counts jobs by state and attempts by outcome, and records durations', async () => {
  const { log, mail, metrics } = await startMail({ directory: temporaryDirectory() });
  await metrics.text();
  await mail.enqueue('send', null);
  await mail.enqueue('fail', null);
  await mail.enqueue('fax "1"', null);
  await Promise.all([log.seen('completed'), log.seen('dead')]);
  const samples = samplesIn(await metrics.text());
  const queue = 'connection="default",queue="mail"';
  expect(samples.get(`holdfast_jobs{${queue},state="completed"}`)).toBe(1);
  expect(samples.get(`holdfast_jobs{${queue},state="ready"}`)).toBe(1);
  expect(samples.get(`holdfast_jobs{${queue},state="dead"}`)).toBe(1);
  expect(samples.get(`holdfast_queue_oldest_ready_seconds{${queue}}`)).toBeGreaterThanOrEqual(0);
  expect(samples.get(`holdfast_job_attempts_total{${queue},job_name="send",outcome="completed"}`)).toBe(1);
  expect(samples.get(`holdfast_job_attempts_total{${queue},job_name="fail",outcome="failed"}`)).toBe(1);
  expect(samples.get(`holdfast_job_attempts_total{${queue},job_name="fail",outcome="dead"}`)).toBe(1);
  expect(samples.get(`holdfast_job_run_seconds_count{${queue},job_name="send",outcome="completed"}`)).toBe(1);
  expect(samples.get(`holdfast_job_run_seconds_bucket{${queue},job_name="send",outcome="completed",le="+Inf"}`)).toBe(
    1,
  );
  expect(samples.get(`holdfast_job_start_seconds_count{${queue},job_name="fail"}`)).toBe(1);
  expect(samples.get('holdfast_store_up{connection="default"}')).toBe(1);
  expect(samples.get('holdfast_store_enqueued_total{connection="default"}')).toBe(3);
  expect(samples.get('holdfast_store_sync_duration_seconds_count{connection="default"}')).toBeGreaterThanOrEqual(3);
  expect([...samples.keys()]).toContain('holdfast_event_loop_delay_max_seconds');
});

it('uses no label that Prometheus reserves', async () => {
  const { metrics } = await startMailAndSend();
  const text = await metrics.text();
  expect(text).toContain('job_name="send"');
  expect(text).not.toMatch(/\b(job|quantile)="/);
});

it('rejects a request for series that do not exist', async () => {
  const { metrics } = await startMail();
  // @ts-expect-error The methods take no options.
  await expect(metrics.text({ includeDeprecated: true })).rejects.toThrow(/includeDeprecated/);
  // @ts-expect-error The methods take no options.
  expect(() => metrics.registerIn(new Registry(), { includeDeprecated: true })).toThrow(/includeDeprecated/);
  // @ts-expect-error The methods take no options.
  expect(await metrics.text({ includeDeprecated: false })).toContain('holdfast_jobs');
});

it('passes promtool check metrics', async ({ skip }) => {
  if (spawnSync('promtool', ['--version']).error !== undefined) skip('promtool is not installed');
  const { metrics } = await startMailAndSend();
  const input = await metrics.text();
  expect(spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
});

it('counts a store that cluster workers share once', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  Object.assign(store.capabilities, { kind: 'postgres' });
  const shared = { store: { open: async () => store } };
  const [first, second] = [await startMail(shared), await startMail(shared)];
  await first.mail.enqueue('fax', null);
  await first.mail.pause({ actor: 'ada' });
  const samples = await scrapeCluster([first.metrics, second.metrics]);
  expect(samples.get('holdfast_jobs{connection="default",queue="mail",state="ready"}')).toBe(1);
  expect(samples.get('holdfast_queue_paused{connection="default",queue="mail"}')).toBe(1);
  expect(samples.get('holdfast_store_enqueued_total{connection="default"}')).toBe(1);
  expect(samples.get('holdfast_store_up{connection="default"}')).toBe(1);
});

it('adds up the separate log stores of cluster workers, and reports a store as down if any is', async () => {
  const [first, second] = [await startMailAndSend(), await startMailAndSend()];
  vi.spyOn(second.app.get<JobStore>(HOLDFAST_STORE), 'health').mockReturnValue({ status: 'full', reopened: 0 });
  const samples = await scrapeCluster([first.metrics, second.metrics]);
  const queue = 'connection="default",queue="mail"';
  expect(samples.get(`holdfast_jobs{${queue},state="completed"}`)).toBe(2);
  expect(samples.get(`holdfast_job_attempts_total{${queue},job_name="send",outcome="completed"}`)).toBe(2);
  expect(samples.get(`holdfast_job_start_seconds_bucket{${queue},job_name="send",le="+Inf"}`)).toBe(2);
  expect(samples.get('holdfast_store_up{connection="default"}')).toBe(0);
});

it('reports a shared log directory once for the cluster, and keeps measuring after a takeover', async () => {
  const directory = temporaryDirectory();
  const owner = await startMailAndSend(directory);
  const connected = await startMail({ directory });
  const store = '{connection="default"}';
  const completed = 'holdfast_jobs{connection="default",queue="mail",state="completed"}';
  const syncs = `holdfast_store_sync_duration_seconds_count${store}`;
  const samples = await scrapeCluster([owner.metrics, connected.metrics]);
  const before = samplesIn(await connected.metrics.text());
  expect([samples.get(completed), samples.get(`holdfast_store_enqueued_total${store}`)]).toEqual([1, 1]);
  expect(samples.get(syncs)).toBeLessThanOrEqual(before.get(syncs)!);

  await owner.app.close();
  await connected.mail.enqueue('send', null);
  await connected.log.seen('completed');
  const after = samplesIn(await connected.metrics.text());
  expect(after.get(completed)).toBe(2);
  // The store's counters start again with the new owner, which Prometheus treats as a restart.
  expect(after.get(`holdfast_store_enqueued_total${store}`)).toBe(1);
  expect(after.get(syncs)).toBeGreaterThanOrEqual(before.get(syncs)!);
  expect([after.get(`holdfast_store_up${store}`), after.get(`holdfast_store_reopened_total${store}`)]).toEqual([1, 0]);
});

it.each([
  ['text', (metrics: HoldfastMetrics) => void metrics.text()],
  ['registerIn', (metrics: HoldfastMetrics) => metrics.registerIn(new Registry())],
])('counts from the start if a constructor calls %s before any worker exists', async (_, begin) => {
  @Injectable()
  class Early {
    constructor(metrics: HoldfastMetrics) {
      begin(metrics);
    }
  }
  const { app, log } = await startApp({ imports: [registerMail()], providers: [Early, Mailer] });
  await app.get(getQueueToken('mail')).enqueue('send', null);
  await log.seen('completed');
  const samples = samplesIn(await app.get(HoldfastMetrics).text());
  const labels = 'connection="default",queue="mail",job_name="send",outcome="completed"';
  expect(samples.get(`holdfast_job_attempts_total{${labels}}`)).toBe(1);
});

it('exposes the same metrics through a prom-client registry, in both text formats and as JSON', async () => {
  const { log, mail, metrics } = await startMail();
  const register = new Registry();
  metrics.registerIn(register);
  expect(() => metrics.registerIn(register)).toThrow(/already been registered/);
  await mail.enqueue('send', null);
  await log.seen('completed');
  const ours = samplesIn(await metrics.text());
  const theirs = samplesIn(await register.metrics());
  expect([...theirs.keys()]).toEqual([...ours.keys()]);
  const attempts = 'holdfast_job_attempts_total{connection="default",queue="mail",job_name="send",outcome="completed"}';
  expect([ours.get(attempts), theirs.get(attempts)]).toEqual([1, 1]);
  expect(await register.getMetricsAsJSON()).toHaveLength(METRICS.length);
  register.resetMetrics();

  const open = new Registry();
  // The registry's type parameter is fixed to its initial format.
  open.setContentType(Registry.OPENMETRICS_CONTENT_TYPE as never);
  metrics.registerIn(open);
  const text = await open.metrics();
  expect(text).toContain('# TYPE holdfast_job_attempts counter');
  expect(text).toContain(attempts);
  expect(text).toContain('holdfast_job_run_seconds_bucket{');
});

it('reports an unavailable store as down and omits its other metrics', async () => {
  const { app, metrics } = await startMail();
  await app.close();
  const samples = samplesIn(await metrics.text());
  expect(samples.get('holdfast_store_up{connection="default"}')).toBe(0);
  expect([...samples.keys()].filter((key) => key.startsWith('holdfast_jobs{'))).toEqual([]);
});

it('reports a full store as down and keeps its other metrics', async () => {
  const { app, mail, metrics } = await startMail();
  await mail.enqueue('fax', null);
  vi.spyOn(app.get<JobStore>(HOLDFAST_STORE), 'health').mockReturnValue({ status: 'full', reopened: 0 });
  const samples = samplesIn(await metrics.text());
  expect(samples.get('holdfast_store_up{connection="default"}')).toBe(0);
  expect(samples.get('holdfast_jobs{connection="default",queue="mail",state="ready"}')).toBe(1);
});

it('limits the number of distinct job names', async () => {
  @Processor('mail')
  class Anything {
    constructor(private readonly log: EventLog) {}

    @Process()
    handle() {}

    @OnJobEvent('completed')
    onCompleted() {
      this.log.add('completed');
    }
  }
  const { app, log } = await startApp({ imports: [registerMail()], providers: [Anything] });
  const metrics = app.get(HoldfastMetrics);
  await metrics.text();
  const jobs = Array.from({ length: 150 }, (_, index) => ({ name: `made up ${index}`, payload: null }));
  await app.get(getQueueToken('mail')).enqueueMany(jobs);
  await log.seen('completed', 150);
  const attempts = [...samplesIn(await metrics.text())].filter(([key]) => key.startsWith('holdfast_job_attempts'));
  expect(attempts).toHaveLength(101);
  expect(attempts.find(([key]) => key.includes('job_name="other"'))?.[1]).toBe(50);
});

it('uses only existing metrics in the documented alert rules', () => {
  const page = readFileSync(new URL('../../../../docs/operations/monitoring.md', import.meta.url), 'utf8');
  const rules = page.slice(page.indexOf('## Alerts'));
  const named = new Set(rules.match(/\bholdfast_\w*[a-z]\b/g)?.map((name) => name.replace(/_bucket$/, '')));
  expect(named.size).toBeGreaterThan(8);
  expect([...named].filter((name) => !METRICS.some((metric) => metric.name === name))).toEqual([]);
});

it('drops the series of an empty queue, unless it is registered', async () => {
  const { app, metrics } = await startMail();
  const store = app.get(HOLDFAST_STORE);
  const jobs = await store.enqueue(
    ['mail', 'tenant'].map((queue) => ({ queue, name: 'send', payload: '1', delayMs: 60_000 })),
  );
  expect(await metrics.text()).toContain('queue="tenant"');
  await store.remove({ ids: jobs.map(({ id }) => id) }, { actor: 'olga' });
  const text = await metrics.text();
  expect(text).not.toContain('queue="tenant"');
  expect(text).toContain('queue="mail",state="ready"');
});
