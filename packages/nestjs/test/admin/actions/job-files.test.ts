import { once } from 'node:events';
import type { ActivityResponse } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { AdminReply, rawResponse } from '../../../src/admin/http/admin-reply.js';
import { UPLOAD_TYPE } from '../../../src/admin/job-files/uploaded-file.js';
import { EscapingLogger } from '../../../src/escaping-logger.js';
import { HoldfastModule } from '../../../src/holdfast.module.js';
import { startRealApp } from '../real-app.js';

const HEADERS = { 'Content-Type': UPLOAD_TYPE, 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const line = (payload: unknown) => `${JSON.stringify({ queue: 'mail', name: 'send', payload })}\r\n`;

describe.each(['express', 'fastify'] as const)('on %s', (platform) => {
  async function start(settings: HoldfastAdminSettings = {}) {
    const mail = HoldfastModule.registerQueue({ name: 'mail', schemas: { send: z.object({ to: z.string() }) } });
    const authorize = () => ({ role: 'admin' as const, actor: 'ada' });
    const app = await startRealApp(platform, { authorize, allowEnqueue: true, ...settings }, [mail]);
    const upload = async (body: string | Buffer, query = '', headers = {}) => {
      const init = { method: 'POST', headers: { ...HEADERS, ...headers }, body: new Uint8Array(Buffer.from(body)) };
      const response = await fetch(`${app.api}/import${query}`, init);
      return { http: response.status, ...((await response.json()) as object) };
    };
    const download = async (query: string) => (await fetch(`${app.api}/export?${query}`)).text();
    return { ...app, upload, download };
  }

  it('previews a large UTF-16 file, imports it once, and records the import', async () => {
    const { upload, get, store } = await start();
    const lines = Array.from({ length: 600 }, (_, index) => line({ to: String(index).repeat(400) }));
    const file = Buffer.from(`\ufeff${lines.join('')}`, 'utf16le');
    expect(await upload(file, '?preview=true')).toMatchObject({ http: 200, status: 'preview', created: 600 });
    expect(await store.queues(['mail'])).toEqual([]);
    expect(await upload(file, '?reason=replay')).toMatchObject({ http: 200, status: 'imported', created: 600 });
    expect(await upload(file)).toMatchObject({ created: 0, duplicates: 600 });
    const { entries } = (await get('activity')).body as ActivityResponse;
    expect(entries.at(-1)).toMatchObject({ act: 'import', actor: 'ada', reason: 'replay', outcome: { done: 600 } });
  });

  it("imports finished jobs into a chosen queue, under that queue's schema", async () => {
    const { upload, store } = await start();
    const finished = (to: unknown) =>
      JSON.stringify({ queue: 'old', name: 'send', state: 'completed', payload: { to } });
    expect(await upload(finished('a'), '?queue=mail')).toMatchObject({ created: 0, finished: 1 });
    expect(await upload(finished(1), '?queue=mail&includeFinished=true')).toMatchObject({ http: 400 });
    expect(await upload(finished('a'), '?queue=mail&includeFinished=true')).toMatchObject({ created: 1, finished: 0 });
    expect(await upload(finished('a'), '?queue=Mail')).toMatchObject({
      http: 400,
      field: 'queue',
      detail: expect.stringContaining('newQueue=true'),
    });
    expect(await store.queues(['mail', 'old'])).toMatchObject([{ name: 'mail', counts: { ready: 1 } }]);
  });

  it('imports nothing if the schema rejects a line', async () => {
    const { upload, store } = await start();
    const file = line({ to: 'a' }) + line({ to: 1 });
    expect(await upload(file, '?preview=true')).toMatchObject({ status: 'invalid', errors: [{ line: 2 }] });
    expect(await upload(file)).toMatchObject({ http: 400, detail: expect.stringMatching(/^Line 2: .*to/) });
    expect(await upload('{}', '', { 'Content-Type': 'application/json' })).toMatchObject({ http: 415 });
    expect(await upload(file, '', { 'Sec-Fetch-Site': 'cross-site' })).toMatchObject({ code: 'CROSS_SITE_REQUEST' });
    expect(await store.queues()).toEqual([]);
  });

  it.each([
    [{ allowEnqueue: false }, 'ENQUEUE_OFF'],
    [{ authorize: () => ({ role: 'operator' as const, actor: 'bob' }) }, 'ROLE_TOO_LOW'],
  ])('rejects an import with %j', async (settings, code) => {
    const { upload } = await start(settings);
    expect(await upload(line({ to: 'a' }))).toMatchObject({ http: 403, code });
  });

  it('exports a filter with secrets redacted, and rejects that file as an import', async () => {
    const { upload, download, get, store } = await start();
    const payloads = ['{"to":"a"}', '{"to":"b","password":"hunter2"}'];
    await store.enqueue(payloads.map((payload) => ({ queue: 'mail', name: 'send', payload })));
    await store.enqueue([{ queue: 'other', name: 'send', payload: '1' }]);
    const file = await download('q=queue:mail');
    expect(file.trim().split('\n')).toHaveLength(2);
    expect(file + (await download('format=csv'))).not.toContain('hunter2');
    expect(await upload(file, '?preview=true')).toMatchObject({ errors: [{ line: 2 }], duplicates: 1 });
    for (let more = 0; more < 5; more++) expect((await get('export?q=state:nope')).status).toBe(400);
    expect(await download('state=dead')).toBe('');
  });

  it('logs no error if the client leaves before its export starts', async () => {
    const client = new AbortController();
    const guard = {
      async canActivate(context) {
        const response = rawResponse(context.switchToHttp().getResponse());
        client.abort();
        await once(response, 'close');
        return true;
      },
    };
    const { api } = await start({ guards: [guard] });
    const logError = vi.spyOn(EscapingLogger.prototype, 'error');
    const download = vi.spyOn(AdminReply.prototype, 'downloadStream');
    onTestFinished(() => void vi.restoreAllMocks());
    await expect(fetch(`${api}/export`, { signal: client.signal })).rejects.toThrow('aborted');
    await expect.poll(() => download).toHaveBeenCalled();
    expect(logError).not.toHaveBeenCalled();
  });

  it('breaks the connection if an export fails', async () => {
    const redact = () => {
      throw new Error('broken');
    };
    const { download, store } = await start({ redact });
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '1' }]);
    await expect(download('format=csv')).rejects.toThrow();
  });
});
