import type { FailItem, JobDetail, JobStore, LeaseRef } from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import { Flows, Limits, Queue, type StreamContext, startCoordinator, startWorker } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { API_ROUTES, type ApiRoute } from '../../../src/admin/open-api/api-routes.js';
import { HoldfastModule } from '../../../src/holdfast.module.js';
import { temporaryDirectory } from '../../temporary-directory.js';
import { startRealApp } from '../real-app.js';
import { addDeadJob, addRunningJob } from '../test-store.js';

const SECRET = 'swordfish';
const queue = 'mail';

/** A way to hide the secret. `text` is planted in free text, and `key` in group keys, dedupe keys and error classes. */
interface Policy {
  readonly settings: HoldfastAdminSettings;
  readonly field: string;
  /** The value of `field`. Default: the secret alone. */
  readonly value?: string;
  readonly text: string;
  readonly key: string;
}

/** Needs the whole job, because it takes the text to hide from the payload, and changes its argument. */
function hidePatient(job: JobDetail): JobDetail {
  const { patient } = job.id === '' ? { patient: SECRET } : JSON.parse(String(job.payload));
  return Object.assign(job, JSON.parse(JSON.stringify(job).replaceAll(patient, '[password]')));
}

const asAdmin = () => ({ role: 'admin', actor: 'ada' }) as const;

const BUILT_IN: Policy = { settings: {}, field: 'password', text: `Rejected "password": ${SECRET}`, key: 'public' };
const LINK = `https://example.org/reset?token=${SECRET}`;
const IN_LINK: Policy = { ...BUILT_IN, field: 'link', value: LINK, text: `Rejected /login?code=${SECRET}` };
const CUSTOM: Policy = { settings: { redact: hidePatient }, field: 'patient', text: `Rejected ${SECRET}`, key: SECRET };

/** Creates a job in each state, a flow, a schedule and groups, with the secret in every field that can be hidden. */
async function plant(store: JobStore, { field, value = SECRET, text, key }: Policy) {
  const data = { [field]: value };
  const json = JSON.stringify(data);
  const error = { class: key, message: `${text}\n${text}`, stack: `${text}\n    at ${key} (/app/mail.js:1:1)` };
  const options = (label: string) => ({ headers: data, group: `${key}-${label}` });
  const job = (label: string) => ({ ...options(label), payload: json, dedupe: { key: `${key}-${label}` } });
  const run = async (label: string) => {
    const { id, token } = await addRunningJob(store, job(label));
    await store.note!([{ id, token, progress: json, lines: [{ atMs: 1, text }] }]);
    return { id, token };
  };
  const [running, completed, retrying] = [await run('running'), await run('completed'), await run('retrying')];
  await store.ack([{ ...completed, result: json }]);
  const mail = new Queue(queue, { store });
  const flow = await new Flows({ store }).enqueue({ send: mail.draft('send', data, { headers: data }) });
  const [member] = await store.claim({ queues: [queue], limit: 1, leaseMs: 30_000, worker: 'w' });
  const fail = ({ id, token }: LeaseRef, then: FailItem['then']) => store.fail([{ id, token, error, then }]);
  await fail(retrying, { retryInMs: 3_600_000 });
  await fail(member!, 'dead');
  const coordinator = startCoordinator({ store });
  await coordinator.runUntilIdle();
  await coordinator.close();
  const dead = await addDeadJob(store, job('dead'), error);
  const held = await mail.enqueue('send', data, options('dead'));
  await mail.schedule('nightly', { name: 'send', cron: '0 0 1 1 *', payload: data, ...options('scheduled') });
  await new Limits(store).pauseGroup(queue, `${key}-empty`, { actor: 'ada' });
  const ids = [retrying.id, dead, held.id, running.id, completed.id];
  return { ids, json, flow, errorFingerprint: errorKind(error).fingerprint };
}

/** Creates a job that waits in a step and one that died in a step, with the secret in every stored value. */
async function plantSteps(store: JobStore, { field, value = SECRET, text }: Policy): Promise<string[]> {
  const data = { [field]: value };
  const orders = new Queue('orders', { store });
  const order = async (_: unknown, { step, stream }: StreamContext) => {
    for (const streamed of [data, ...text]) stream(streamed);
    await step.run('charge', () => data);
    await step
      .run('scan', ({ checkpoint }) => checkpoint(data).then(() => expect.fail(text)), { maxAttempts: 1 })
      .catch(() => step.spawn('pack', [orders.draft('pack', data)]));
    for (const name of ['first', 'second'])
      await step.receive(name, { key: SECRET, messages: ['yes'], timeoutMs: 3_600_000 });
  };
  await orders.send({ key: SECRET }, 'yes', data);
  const { id } = await orders.enqueue('order', data);
  const dead = await orders.enqueue('refund', data);
  const refund = (_: unknown, { step }: StreamContext) =>
    step.run('charge', () => expect.fail(text), { maxAttempts: 1 });
  const worker = startWorker({ store, queue: 'orders', handlers: { order, refund, pack: () => data } });
  await expect.poll(() => orders.steps(id), { timeout: 20_000 }).toHaveLength(5);
  await worker.close();
  return [id, dead.id];
}

async function start(policy: Policy) {
  let requests = 0;
  // A new actor for each request stays below the rate limit.
  const authorize = () => ({ role: 'admin', actor: `admin ${requests++}` }) as const;
  const settings = { ...policy.settings, authorize, allowClone: true, allowEnqueue: true };
  const app = await startRealApp('express', settings, [
    HoldfastModule.registerQueue({ name: queue, groups: { ordered: true } }),
  ]);
  return { ...app, policy, ...(await plant(app.store, policy)) };
}

type App = Awaited<ReturnType<typeof start>>;

/** Calls a route for each planted id. A route whose required input is missing here fails the test. */
async function call(app: App, { method, path, query, body }: ApiRoute): Promise<{ status: number; text: string }[]> {
  if (path === 'events') return [await firstEvent(app)];
  if (path === 'import') return [await app.post(path, `{"queue":"mail","name":"send","payload":${app.json}}`)];
  const target = { act: { kind: 'remove' }, selection: { filter: { errorFingerprint: app.errorFingerprint } } };
  const inputs = {
    ...{ queue: path.endsWith('transfer') ? 'other' : queue, reason: 'test', preview: 'true' },
    ...{ measure: 'run', stepMs: '1000', fromMs: Date.now() - 86_400_000, toMs: Date.now() },
    ...{ name: 'send', payload: app.json, priority: 1, runAtMs: 2 ** 42, allDead: {}, allowNewQueue: true, ...target },
    ...{ target: { kind: 'queue', queue }, scope: { kind: 'queue', queue }, limits: { concurrency: 9 } },
    ...(path.startsWith('schedules') && { key: 'nightly' }),
    ...(path === 'alerts/silence' && { key: 'storeNotOpen', durationMs: 1000 }),
    ...(path.endsWith('retry-from') && { step: 'charge', preview: true }),
    ...(path === 'erasures' && { ids: app.ids }),
    ...(path.startsWith('groups/') && { group: 'other' }),
    planId: (await app.post('bulk/plans', target)).body.planId,
  };
  const { shape = {} } = (query ?? body ?? {}) as { shape?: object };
  const input = Object.fromEntries(Object.entries(inputs).filter(([name]) => name in shape));
  const responses = [];
  for (const id of await idsFor(app, path, inputs.planId)) {
    const url = path.replace(':id', id);
    if (method === 'post') responses.push(await app.post(url, input));
    else responses.push(await read(app, `${url}?${new URLSearchParams(input)}`));
  }
  return path === 'export' ? [...responses, await read(app, 'export?format=csv')] : responses;
}

async function idsFor(app: App, path: string, planId: string): Promise<string[]> {
  if (path.startsWith('jobs/')) return app.ids;
  if (!path.startsWith('bulk/operations/')) return [app.flow.id];
  return [(await app.post('bulk/operations', { planId, reason: 'test' })).body.operation.id];
}

async function read({ api }: App, path: string) {
  const response = await fetch(`${api}/${path}`);
  return { status: response.status, text: await response.text() };
}

async function firstEvent({ api }: App) {
  const response = await fetch(`${api}/events`);
  let text = '';
  for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (/data:.*\n/.test(text)) break;
  }
  return { status: response.status, text };
}

/** Reads come before and after the actions, which are ordered so that each finds a job to change. */
function routeWalk(): ApiRoute[] {
  const last = [
    'actions/transfer',
    'actions/runNow',
    'actions/redrive',
    'actions/retry',
    'redrives',
    'cancel',
    'remove',
    'erasures',
  ];
  const rank = ({ path }: ApiRoute) => last.findIndex((end) => path.endsWith(end));
  const reads = API_ROUTES.filter(({ method }) => method === 'get');
  const actions = API_ROUTES.filter(({ method }) => method === 'post');
  return [
    ...reads,
    ...actions.sort((a, b) => rank(a) - rank(b)),
    ...reads.filter(({ path }) => !/:id|detail/.test(path)),
  ];
}

async function leakingRoutes(app: App): Promise<string[]> {
  app.ids.push(...(await plantSteps(app.store, app.policy)));
  const leaks = new Set<string>();
  for (const route of routeWalk()) {
    const responses = await call(app, route);
    const text = responses.map((response) => response.text).join('\n');
    expect.soft(Math.min(...responses.map(({ status }) => status)), `${route.path}: ${text}`).toBeLessThan(300);
    if (text.includes(SECRET)) leaks.add(route.path);
  }
  return [...leaks];
}

/** What every search returns for a guess, without the fields that repeat the guess or depend on the time. */
async function search(app: App, guess: string) {
  const results: Record<string, unknown> = {};
  const paths = ['dead/groups?text', 'dead/groups?errorClass', 'groups?queue=mail&prefix', 'jobs?q'];
  for (const name of ['text', 'errorText', 'errorClass', 'group', 'key']) {
    paths.push(`jobs?${name}`, `jobs?limit=1&scanMax=2&${name}`, `jobs?queue=mail&${name}`);
    results[`export ${name}`] = await read(app, `export?${name}=${guess}`);
    const target = { act: { kind: 'remove' }, selection: { filter: { [name]: guess } } };
    const { plan } = (await app.post('bulk/plans', target).expect(200)).body;
    results[`plan ${name}`] = { ...plan, asOfMs: 0, expiresAtMs: 0 };
  }
  for (const path of paths) {
    results[path] = { ...(await app.get(`${path}=${guess}`).expect(200)).body, filter: {}, serverTimeMs: 0 };
  }
  return results;
}

describe.each([
  ['the built-in rules', BUILT_IN],
  ['the rules for links', IN_LINK],
  ['a redact function', CUSTOM],
])('a secret hidden by %s', { timeout: 60_000 }, (_, policy) => {
  it('appears on no route', async () => {
    expect(await leakingRoutes(await start(policy))).toEqual([]);
  });

  it('gives the same search results as a wrong guess', async () => {
    const app = await start(policy);
    const wrong = await search(app, 'catfish');
    for (const guess of ['swordf', SECRET, `${SECRET}-dead`]) expect(await search(app, guess)).toEqual(wrong);
  });

  it('does not appear in labels that were stored without redaction', async () => {
    const directory = temporaryDirectory();
    const writer = await startRealApp('express', { authorize: asAdmin, redactByDefault: false }, [], directory);
    const { errorFingerprint } = await plant(writer.store, policy);
    const target = { act: { kind: 'remove' }, selection: { filter: { errorFingerprint } } };
    const { planId } = (await writer.post('bulk/plans', target)).body;
    const request = { planId, reason: 'test', requestId: 'repeated-request' };
    const { id, errorLabel } = (await writer.post('bulk/operations', request)).body.operation;
    expect(errorLabel).toContain(SECRET);
    await writer.close();

    const { get, post } = await startRealApp('express', { authorize: asAdmin, ...policy.settings }, [], directory);
    const reads = ['activity', 'bulk/operations', `bulk/operations/${id}`].map(get);
    for (const { text } of await Promise.all([...reads, post('bulk/operations', request)])) {
      expect(text).toContain(errorFingerprint);
      expect(text).not.toContain(SECRET);
    }
  });

  it('leaves the text around it in the label of a deleted group', async () => {
    const { store, get, post } = await startRealApp('express', { authorize: asAdmin, ...policy.settings });
    const { errorFingerprint } = await plant(store, policy);
    const { errorClass, message } = (await get('dead/groups')).body.groups[0];
    const target = { act: { kind: 'remove' }, selection: { filter: { errorFingerprint } } };
    await post('bulk/operations', { planId: (await post('bulk/plans', target)).body.planId, reason: 'test' });
    const errorLabel = `${errorClass}: ${message}`;
    expect((await get('activity')).body.entries[0].target).toEqual({ ...target.selection, errorLabel });
    expect((await get('bulk/operations')).body.operations).toMatchObject([{ errorLabel }]);
  });

  it('leaves the text around it searchable, page by page', async () => {
    const { store, get, json } = await start(policy);
    await addDeadJob(store, { payload: json }, { class: 'Error', message: 'Rejected again' });
    const path = 'dead/groups?text=rejected&limit=1';
    const first = (await get(path)).body;
    expect(first).toMatchObject({ groups: [{ count: 2 }], total: { value: 2 } });
    const second = (await get(`${path}&cursor=${first.next}`)).body;
    expect([second.groups[0].message, second.next]).toEqual(['Rejected again', undefined]);
    await get(`${path}&cursor=wrong`).expect(400);
    expect((await get('jobs?errorText=rejected')).body.rows).toHaveLength(4);
  });
});

it('the walk finds the secret if nothing hides it', { timeout: 60_000 }, async () => {
  const routes = ['jobs', 'leases', 'attention', 'groups', 'flows/:id', 'schedules/detail', 'activity', 'export'];
  expect(await leakingRoutes(await start({ ...CUSTOM, settings: {} }))).toEqual(
    expect.arrayContaining([...routes, 'jobs/:id/steps']),
  );
});

it('a search does not reveal what a secret has in common with its mask', async () => {
  const app = await start(CUSTOM);
  expect(await search(app, 'sword')).toEqual(await search(app, 'catfish'));
});

it('a group whose key redact leaves alone can be listed and searched', async () => {
  const { get } = await start({ ...CUSTOM, key: 'acme' });
  expect((await get('groups?queue=mail&prefix=acme-d')).body.groups).toMatchObject([{ group: 'acme-dead' }]);
  expect((await get('jobs?group=acme-dead')).body.rows).toHaveLength(2);
});

it('hidden group keys neither shorten a page nor change the total of a search', { timeout: 60_000 }, async () => {
  const { get, store, json } = await start(CUSTOM);
  const hidden = Array.from({ length: 201 }, (_, index) => `b-${SECRET}-${index}`);
  const keys = [`a-${SECRET}`, 'a-visible', 'b-public', ...hidden];
  await store.enqueue(keys.map((group) => ({ queue: 'sms', name: 'send', payload: json, group })));
  const list = async (query: string) => (await get(`groups?queue=sms&${query}`).expect(200)).body;
  expect((await list('limit=2')).groups).toMatchObject([{ group: 'a-visible' }, { group: 'b-public' }]);
  expect((await list('prefix=b-')).total).toEqual((await list('prefix=b-p')).total);
  expect((await list('prefix=b-s')).total).toEqual((await list('prefix=b-x')).total);
  expect((await list('exact=true&prefix=a-visible')).exact).toMatchObject({ waiting: 1 });
  expect(await list(`exact=true&prefix=a-${SECRET}`)).not.toHaveProperty('exact');
});

it('lists still respond, without any text of a job, if redact throws', async () => {
  const redact = () => expect.unreachable(SECRET);
  const { get, flow } = await start({ ...CUSTOM, settings: { redact } });
  for (const path of ['jobs?preview=true', 'dead/groups', 'attention', 'leases', `flows/${flow.id}`]) {
    expect((await get(path).expect(200)).text).not.toContain(SECRET);
  }
});

it('marks a payload that redact changed, so that the dashboard does not offer to edit it', async () => {
  const { get, ids } = await start(CUSTOM);
  expect((await get(`jobs/${ids[0]}`)).body.job.payload.redacted).toBe(true);
});

it('a search by payload field does not confirm a link with a secret', async () => {
  const { get, store } = await start(IN_LINK);
  await addDeadJob(store, { payload: '{"link":"https://example.org/?page=2"}' });
  const find = async (link: string) =>
    (await get(`jobs?payloadPath=link&payloadValue=${encodeURIComponent(link)}`)).body;
  expect(await find(LINK)).toMatchObject({ rows: [], total: { value: 0 } });
  expect((await find('https://example.org/?page=2')).rows).toHaveLength(1);
});

it('a clone never stores the mask in place of a secret', async () => {
  const { get, post, store, ids, json } = await start(IN_LINK);
  const clone = (body: object) => post(`jobs/${ids[1]}/actions/clone`, { reason: 'test', ...body });
  const { payload } = (await get(`jobs/${ids[1]}`)).body.job;
  expect(payload.redacted).toBe(true);
  expect((await clone({ payload: payload.text }).expect(400)).body.field).toBe('payload');
  expect(await store.job((await clone({})).body.id)).toMatchObject({ payload: json });
});
