import type { JobStore } from '@holdfast/contract';
import { Flows, Limits, openLogStore, Queue, type StepContext, type StreamContext, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { API_ROUTES } from '../../../src/admin/open-api/api-routes.js';
import { HoldfastModule } from '../../../src/holdfast.module.js';
import { startRealApp } from '../real-app.js';

type App = Awaited<ReturnType<typeof startRealApp>>;
type Content = Record<string, { schema: object } | undefined>;

interface Operation {
  readonly parameters: readonly { name: string; description?: string }[];
  readonly requestBody?: object;
  readonly responses: Record<string, { content?: Content }>;
}

interface Document {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: { readonly schemas: Record<string, object> };
}

/** What a route needs beyond its path to succeed. */
interface Sample {
  readonly id?: string;
  readonly query?: string;
  readonly body?: object | string;
}

const SETTINGS = {
  authorize: () => ({ role: 'admin' as const, actor: 'ada' }),
  environment: { label: 'test', tone: 'neutral' as const },
  allowClone: true,
  allowEnqueue: true,
  undoWindowMs: 3_600_000,
};

async function start(): Promise<{ app: App; document: Document }> {
  const mail = HoldfastModule.registerQueue({ name: 'mail', schemas: { send: z.object({}) } });
  const app = await startRealApp('express', SETTINGS, [mail]);
  return { app, document: (await app.get('openapi.json')).body };
}

/** Jobs in every state, so that lists are not empty and optional fields appear. */
async function seed(store: JobStore) {
  const add = async (options: object = {}) =>
    (await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', headers: { a: 'b' }, ...options }]))[0]!.id;
  const run = async () => {
    await add();
    const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 600_000, worker: 'worker-1' });
    return { id: job!.id, token: job!.token };
  };
  const kill = async () => {
    const lease = await run();
    await store.fail([
      // biome-ignore lint/suspicious/noThenProperty: the contract's field name.
      { ...lease, then: 'dead', error: { class: 'HttpError', message: 'HTTP 503', stack: 'at send' } },
    ]);
    return lease.id;
  };
  const completed = await run();
  await store.ack([{ ...completed, result: '"sent"' }]);
  const [dead, retried, running] = [await kill(), await kill(), (await run()).id];
  const schedule = () => add({ delayMs: 3_600_000 });
  const [scheduled, started, removed] = [await schedule(), await schedule(), await schedule()];
  return { completed: completed.id, dead, retried, running, scheduled, started, removed };
}

async function addJobsWithSteps(store: JobStore) {
  const orders = new Queue('orders', { store });
  const order = async (_: unknown, { step, stream }: StreamContext) => {
    stream('Packing');
    await step.spawn('pack', [orders.draft('pack', {})]);
    await step.receive('review', { key: 'o-7', messages: ['yes'], timeoutMs: 3_600_000 });
  };
  const { id } = await orders.enqueue('order', {});
  const dead = await orders.enqueue('refund', {});
  const refund = (_: unknown, { step }: StepContext) => step.run('pay', () => expect.fail(), { maxAttempts: 1 });
  const worker = startWorker({
    store,
    queue: 'orders',
    handlers: { order, refund, pack: () => 'packed' },
  });
  await expect.poll(() => orders.steps(id), { timeout: 20_000 }).toHaveLength(2);
  await worker.close();
  return { waiting: id, failedStep: dead.id };
}

async function samplesFor({ store, post }: App): Promise<Record<string, Sample[]>> {
  const jobs = { ...(await seed(store)), ...(await addJobsWithSteps(store)) };
  const plan = { act: { kind: 'remove' }, selection: { filter: { state: 'dead' } } };
  const operation = { planId: (await post('bulk/plans', plan)).body.planId, reason: 'cleanup' };
  const { id } = (await post('bulk/operations', operation)).body.operation;
  await post('queues/pause', { queue: 'mail', forMs: 600_000, reason: 'maintenance' }).expect(200);
  const schedule = { queue: 'mail', key: 'digest' };
  const definition = { cron: '0 3 1 1 *', zone: 'Europe/Berlin', name: 'send', payload: {}, headers: { a: 'b' } };
  await new Queue('mail', { store }).schedule(schedule.key, definition);
  const backfill = { ...schedule, fromMs: 0, toMs: 86_400_000 };
  await post('schedules/backfill', backfill).expect(200);
  await post('schedules/runNow', schedule).expect(200);
  const group = { queue: 'sync', group: 'acme' };
  const rate = { max: 1, perMs: 600_000 };
  await new Limits(store).declare({ limiters: { crm: { rate } }, queues: { sync: { limits: { limiters: ['crm'] } } } });
  await store.enqueue([1, 2].map(() => ({ ...group, name: 'push', payload: '{}', cost: 2 })));
  await store.claim({ queues: ['sync'], limit: 1, leaseMs: 600_000, worker: 'worker-1' });
  const override = { target: { kind: 'group', ...group }, limits: { concurrency: 1, rate: null } };
  await post('limits/set', override).expect(200);
  await post('groups/pause', group).expect(200);
  const [held] = (await store.browse({ queue: 'sync', state: 'ready' }, { limit: 1 })).rows;
  const media = new Queue('media', { store });
  const drafts = { fetch: media.draft('fetch', {}), resize: media.draft('resize', {}, { after: ['fetch'] }) };
  const flow = await new Flows({ store }).enqueue(drafts, { name: 'thumbnail' });
  const batch = await new Flows({ store }).openBatch({ callback: media.draft('report', {}) });
  return {
    'get jobs': [{}, { query: 'errorText=503&preview=true' }],
    'get jobs/:id': [...Object.values(jobs), held!.id, flow.jobs.resize, batch.callbackId].map((job) => ({ id: job })),
    'get jobs/:id/payload': [{ id: jobs.dead }],
    'get jobs/:id/result': [{ id: jobs.completed }],
    'get jobs/:id/steps': [{ id: jobs.waiting }],
    'post jobs/:id/messages': [{ id: jobs.waiting, body: { name: 'yes', step: 'review' } }],
    'post jobs/:id/retry-from': [{ id: jobs.failedStep, body: { step: 'pay' } }],
    'get queues/steps': [{ query: 'queue=orders' }],
    'get queues/verdict': [{ query: 'queue=orders' }, { query: 'queue=Orders' }, { query: 'queue=orders%20' }],
    'get queues/waiting': [{ query: 'queue=orders' }],
    'get latency': [{ query: 'measure=sync&stepMs=1000' }],
    'get queues/statistics': [{ query: 'queue=mail' }],
    'get export': [{}, { query: 'format=csv' }],
    'post import': [{ body: '{"queue":"mail","name":"send","payload":{}}' }, { query: 'preview=true', body: '{' }],
    'post redrives': [{ body: { ids: [jobs.completed] } }],
    'post erasures': [{ body: { ids: ['abcde-999'] } }],
    'post jobs/:id/actions/redrive': [{ id: jobs.retried }],
    'post jobs/:id/actions/runNow': [{ id: jobs.started }],
    'post jobs/:id/actions/cancel': [{ id: jobs.running }],
    'post jobs/:id/actions/remove': [{ id: jobs.removed }],
    'post jobs/:id/actions/reschedule': [{ id: jobs.scheduled, body: { runAtMs: 0 } }],
    'post jobs/:id/actions/reprioritise': [{ id: jobs.scheduled, body: { priority: 3 } }],
    'post jobs/:id/actions/transfer': [{ id: jobs.scheduled, body: { queue: 'reports' } }],
    'post jobs/:id/actions/clone': [{ id: jobs.dead }],
    'post enqueue': [{ body: { queue: 'mail', name: 'send', payload: '{}' } }],
    'post queues/pause': [{ body: { queue: 'mail' } }],
    'post queues/resume': [{ body: { queue: 'mail' } }],
    'post alerts/silence': [{ body: { key: 'storeNotOpen', durationMs: 60_000 } }],
    'get limits': [{ query: 'queue=sync' }],
    'post limits/set': [{ body: override }],
    'post limits/clearHold': [{ body: { scope: override.target } }],
    'get groups': [{ query: 'queue=sync' }],
    'post groups/pause': [{ body: group }],
    'post groups/resume': [{ body: group }],
    'get schedules': [{}, { query: 'warnings=true' }],
    'get schedules/detail': [{ query: 'queue=mail&key=digest' }],
    'post schedules/pause': [{ body: schedule }],
    'post schedules/resume': [{ body: schedule }],
    'post schedules/runNow': [{ body: schedule }],
    'post schedules/backfill': [{ body: backfill }],
    'post schedules/remove': [{ body: schedule }],
    'get flows/:id': [{ id: flow.id }, { id: batch.id }],
    'post flows/:id/actions/retry': [{ id: flow.id }],
    'post flows/:id/actions/cancel': [{ id: flow.id }],
    'post flows/:id/actions/remove': [{ id: flow.id }],
    'post bulk/plans': [{ body: plan }],
    'post bulk/operations': [{ body: operation }],
    'get bulk/operations/:id': [{ id }],
    'post bulk/operations/:id/pause': [{ id }],
    'post bulk/operations/:id/resume': [{ id }],
    'post bulk/operations/:id/abort': [{ id }],
  };
}

/** Validates a value against a schema. Stricter than the document: undocumented fields are errors too. */
function mismatches({ components }: Document, schema: object, value: unknown): unknown[] {
  const text = JSON.stringify({ ...schema, $defs: components.schemas }).replaceAll('#/components/schemas/', '#/$defs/');
  const closed = JSON.parse(text, (_, part) =>
    part?.type === 'object' && part.properties !== undefined ? { additionalProperties: false, ...part } : part,
  );
  return z.fromJSONSchema(closed).safeParse(value).error?.issues ?? [];
}

/** The names of the fields without a description, at any depth and in every member of a union. */
function undescribedFields(part: unknown): string[] {
  if (typeof part !== 'object' || part === null) return [];
  const { properties = {} } = part as { properties?: Record<string, { description?: string }> };
  const own = Object.keys(properties).filter((name) => !properties[name]!.description);
  return [...own, ...Object.values(part).flatMap(undescribedFields)];
}

it('describes every parameter and request field', async () => {
  const { document } = await start();
  const undescribed = Object.entries(document.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, { parameters, requestBody }]) => {
      const names = parameters.filter(({ description }) => !description).map(({ name }) => name);
      return [...names, ...undescribedFields(requestBody)].map((name) => `${method} ${path}: ${name}`);
    }),
  );
  expect(undescribed).toEqual([]);
}, 60_000);

it('documents the real response of every route', async () => {
  const { app, document } = await start();
  const samples = await samplesFor(app);
  // The event stream has its own tests.
  for (const { method, path } of API_ROUTES.filter((route) => route.path !== 'events')) {
    const route = `${method} ${path}`;
    const { responses } = document.paths[`/${path.replace(':id', '{id}')}`]![method]!;
    for (const { id = '', query = '', body } of samples[route] ?? [{}]) {
      const url = `${path.replace(':id', id)}?${query}`;
      const response = await (method === 'get' ? app.get(url).buffer() : app.post(url, body));
      expect(response.status, `${route} needs a sample that succeeds: ${response.text}`).toBeLessThan(300);
      const schema = responses[response.status]?.content?.[response.type]?.schema;
      expect(schema, `the schema of ${route} for ${response.status} ${response.type}`).toBeDefined();
      const value = response.type === 'application/json' ? response.body : String(response.text ?? response.body);
      expect.soft(mismatches(document, schema!, value), route).toEqual([]);
    }
  }
}, 60_000);

it('documents the processes that share a log directory', async () => {
  const { app, document } = await start();
  const other = await openLogStore({ directory: (await app.store.storage()).location, shared: true });
  onTestFinished(() => other.close());
  const { body } = await app.get('storage').expect(200);
  expect(body.report.sharing.processes).toMatchObject([{ role: 'owner' }, { role: 'connected' }]);
  expect(mismatches(document, document.components.schemas.StorageResponse!, body)).toEqual([]);
}, 60_000);

it('documents real errors and events', async () => {
  const { app, document } = await start();
  const rejected = await app.get('jobs?limit=0').expect(400);
  const { schema } = document.paths['/jobs']!.get!.responses.default!.content![rejected.type]!;
  expect(mismatches(document, schema, rejected.body)).toEqual([]);
  expect(mismatches(document, schema, { ...rejected.body, status: '400' })).toHaveLength(1);
  expect(mismatches(document, schema, { ...rejected.body, undocumented: true })).toHaveLength(1);

  let text = '';
  for await (const chunk of (await fetch(`${app.api}/events`)).body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (/event: counts\n.*\n\n/s.test(text)) break;
  }
  const events = [...text.matchAll(/^event: (.+)\nid: .+\ndata: (.+)$/gm)].map(([, event, data]) => ({
    event,
    data: JSON.parse(data!),
  }));
  expect(events.map(({ event }) => event)).toEqual(['hello', 'counts']);
  for (const event of events)
    expect(mismatches(document, document.components.schemas.ServerSentEvent!, event)).toEqual([]);
}, 60_000);
