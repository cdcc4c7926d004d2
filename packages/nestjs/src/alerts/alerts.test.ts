import 'reflect-metadata';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import type { JobDetail } from '@holdfast/contract';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startRealApp } from '../../test/admin/real-app.js';
import { startApp } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { HoldfastAdminModule } from '../admin/admin.module.js';
import { logStore } from '../connection/log-store.js';
import { HoldfastModule } from '../holdfast.module.js';
import { connectionToken } from '../holdfast.tokens.js';
import type { AlertOptions } from '../holdfast-options.js';
import { HoldfastTestingModule } from '../testing/holdfast-testing.module.js';

const WITHIN = { timeout: 15_000 };
const HOOK = 'http://127.0.0.1/swordfish';
const authorize = () => ({ role: 'operator', actor: 'test' }) as const;
const hiding = (word: string) => (job: JobDetail) => JSON.parse(JSON.stringify(job).replaceAll(word, 'hidden'));

async function logWithDeadJob(message: string, payload = '{}'): Promise<string> {
  const directory = temporaryDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue([{ queue: 'mail', name: 'send', payload, maxAttempts: 1 }]);
  const [{ id, token }] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail([{ id, token, then: 'dead', error: { class: 'Error', message } }]);
  await store.close();
  return directory;
}

it.each([
  [{ webhook: undefined }, 'alerts.webhook is undefined. Is its environment variable set?'],
  [{ webhook: '' }, 'alerts.webhook is empty'],
  [{ webhook: 'swordfish' }, 'http or https URL'],
  [{ webhook: HOOK, notify() {} }, 'but has both'],
  [{ notify: HOOK }, 'alerts.notify must be a function'],
  [{ webhok: HOOK }, 'alerts.webhok'],
  [HOOK, 'alerts must be an object'],
])('rejects %j without quoting the URL', async (alerts, message) => {
  const error = await startApp({}, { alerts: alerts as AlertOptions }).catch((thrown) => thrown);
  expect(error.message).toContain(message);
  expect(inspect(error)).not.toContain('swordfish');
});

it.each([HOOK, undefined])('starts no alerts under the testing module, with the webhook %s', async (webhook) => {
  const { app } = await startApp({ imports: [HoldfastTestingModule] }, { alerts: { webhook } });
  expect(app.get(connectionToken())).toMatchObject({ name: 'default', alerts: undefined });
});

it("applies the default rules, the dashboard's redact and its own, on a named connection", async () => {
  const directory = await logWithDeadJob('<!channel> tuna and marlin, password=swordfish');
  const notify = vi.fn();
  const alerts = { notify, redact: hiding('tuna') };
  const imports = [
    HoldfastModule.forRoot({ connection: 'billing', store: logStore({ directory }), alerts }),
    HoldfastAdminModule.forRootAsync({
      path: '/admin',
      useFactory: async () => ({ authorize, redact: hiding('marlin') }),
    }),
  ];
  await startApp({ imports });
  await expect.poll(() => notify.mock.calls, WITHIN).toHaveLength(1);
  expect(notify.mock.calls[0][0].text).toMatch(/^\[Holdfast billing\] Firing: .*&lt;!channel&gt; hidden and hidden/);
  expect(JSON.stringify(notify.mock.calls)).not.toMatch(/tuna|marlin|swordfish/);
  expect(notify.mock.calls[0][0].plainText).toContain('<!channel> hidden');
});

it("hides the dashboard's redactPaths in the alerts of another process", async () => {
  const directory = await logWithDeadJob('No marlin', '{"fish":"marlin"}');
  await startRealApp('fastify', { authorize, redactPaths: ['fish'] }, [], directory);
  const notify = vi.fn();
  await startApp({}, { directory, alerts: { notify } });
  await expect.poll(() => notify.mock.calls[0]?.[0].plainText, WITHIN).toContain('No [redacted]');
});

it.each([
  [{ redactPaths: ['fish'] }, 'No [redacted]'],
  [{}, 'no alerts.redactPaths'],
])("hides the dashboard's redactPaths in an earlier alert of a process with %j", async (options, text) => {
  const directory = await logWithDeadJob('No marlin', '{"fish":"marlin"}');
  const notify = vi.fn();
  const { app } = await startApp({}, { directory, alerts: { notify, ...options } });
  await expect.poll(() => notify, WITHIN).toHaveBeenCalled();
  await app.close();
  const { get } = await startRealApp('fastify', { authorize, redactPaths: ['fish'] }, [], directory);
  expect((await get('alerts')).body.alerts[0].text).toContain(text);
});

it('records recent work, and nothing else, if history is off', async () => {
  const directory = temporaryDirectory();
  const { app } = await startApp({}, { directory, history: false, alerts: { notify() {} } });
  const { store } = app.get(connectionToken('default'));
  const { id } = await new Queue('mail', { store }).enqueue('send', null);
  const worker = startWorker({ store, queue: 'mail', handler() {} });
  await expect.poll(() => store.job(id)).toMatchObject({ state: 'completed' });
  await worker.close();
  await app.close();
  const reopened = await openLogStore({ directory });
  onTestFinished(() => reopened.close());
  const { entries } = await reopened.entries({ namespace: 'holdfast.history', prefix: '', limit: 10 });
  expect(entries).toMatchObject([{ key: 'recent/mail' }]);
});

it('lists and silences alerts from a dashboard that sends none and hides more', async () => {
  const directory = await logWithDeadJob('marlin');
  const { get, post } = await startRealApp('fastify', { authorize, redact: hiding('marlin') }, [], directory);
  const list = async () => (await get('alerts').expect(200)).body;
  expect(await list()).toMatchObject({ configured: false, alerts: [] });
  expect((await post('alerts/test')).body).toMatchObject({ delivered: false, error: expect.stringContaining('Set') });

  await startApp({}, { directory, alerts: { notify() {} } });
  await expect.poll(list, WITHIN).toMatchObject({ configured: true, alerts: [{ kind: 'newError' }] });
  expect(JSON.stringify(await list())).not.toContain('marlin');
  const [{ key }] = (await list()).alerts;
  const { untilMs } = (await post('alerts/silence', { key, durationMs: 60_000 }).expect(200)).body;
  expect((await list()).silences).toEqual([{ key, untilMs, actor: 'test' }]);
  await post('alerts/silence', { key, durationMs: 0 }).expect(200);
  expect((await list()).silences).toEqual([]);
  await post('alerts/silence', { key: 'unknown', durationMs: 1 }).expect(400);
  await get('alerts?fromMs=2&toMs=1').expect(400);
  expect((await get('activity')).body.entries).toMatchObject([
    { act: 'unsilenceAlert' },
    { act: 'silenceAlert', target: { alert: key } },
    { act: 'testAlert', status: 'failed', error: expect.stringContaining('No running process') },
  ]);
});

it("reports a test's outcome without the webhook's URL", async () => {
  const requests: IncomingMessage[] = [];
  const statuses = [204, 302, 404];
  const server = createServer((request, response) => {
    requests.push(request);
    const status = statuses.shift();
    if (status === undefined) request.socket.destroy();
    else response.writeHead(status, { Location: '/login' }).end(request.url);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const webhook = `http://user:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}/swordfish?a=1`;
  const directory = temporaryDirectory();
  await startApp({}, { directory, alerts: { webhook } });
  const { get, post } = await startRealApp('express', { authorize }, [], directory);
  await expect.poll(async () => (await get('alerts')).body.configured, WITHIN).toBe(true);
  const test = async () => (await post('alerts/test').expect(200)).body;

  expect(await test()).toMatchObject({ delivered: true });
  expect(requests[0].url).toBe('/swordfish?a=1');
  expect(requests[0].headers.authorization).toBe(`Basic ${btoa('user:p@ss')}`);
  expect((await test()).error).toBe('The webhook responded with HTTP status 302.');
  expect((await test()).error).toBe('The webhook responded with HTTP status 404.');
  expect((await test()).error).toMatch(/^The webhook could not be reached \(\w+\)\.$/);
  const { entries } = (await get('activity')).body;
  expect(entries.map(({ status }) => status)).toEqual(['failed', 'failed', 'failed', 'done']);
  expect(entries[1].error).toBe('The webhook responded with HTTP status 404.');
  expect(JSON.stringify(entries)).not.toContain('swordfish');
});

it('calls the heartbeat URL, even without a receiver for alerts', async () => {
  const server = createServer((_request, response) => response.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const called = once(server, 'request');
  await startApp({}, { alerts: { heartbeatUrl: `http://127.0.0.1:${(server.address() as AddressInfo).port}/ping` } });
  expect((await called)[0].url).toBe('/ping');
});
