import { once } from 'node:events';
import { request } from 'node:http';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { finalize } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PLATFORMS, startAdminApp, viewer } from '../admin-app.js';

const HEADERS = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const PLAN = JSON.stringify({ act: { kind: 'cancel' }, selection: { filter: { text: 'example.org' } } });

describe.each(PLATFORMS)('on %s', (platform) => {
  it.each([
    ['GET', 'jobs?text=example.org', undefined],
    ['POST', 'bulk/plans', PLAN],
  ])('%s %s stops searching when its client leaves, and logs no error', async (method, path, body) => {
    const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
    await store.enqueue(Array(1000).fill({ queue: 'mail', name: 'send', payload: '{"to":"ada@example.org"}' }));
    let isHandled = false;
    const intercept = (_, next) => next.handle().pipe(finalize(() => (isHandled = true)));
    const app = await startAdminApp(platform, {
      store,
      settings: { ...viewer, redactPaths: ['to'] },
      configure: (nest) => nest.useGlobalInterceptors({ intercept }),
    });
    onTestFinished(() => app.close());
    const client = request(`${app.origin}/admin/queues/api/v1/${path}`, { method, headers: HEADERS });
    const arrived = once(app.server, 'request');
    const browse = store.browse.bind(store);
    const reads = vi.spyOn(store, 'browse').mockImplementationOnce(async (...given) => {
      const [, response] = await arrived;
      client.on('error', () => {}).destroy();
      await once(response, 'close');
      return browse(...given);
    });
    client.end(body);
    await vi.waitUntil(() => isHandled, { timeout: 10_000 });
    expect(reads).toHaveBeenCalledOnce();
    expect(app.log.lines).toEqual([]);
  });
});
