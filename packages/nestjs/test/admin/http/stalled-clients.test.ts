import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type AdminApp, operator, PLATFORMS, startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const STREAM = `GET ${API}/events HTTP/1.1\r\nHost: here\r\n\r\n`;
const HALF_SENT = [
  `POST ${API}/queues/pause HTTP/1.1`,
  ...Object.entries({ ...SAME_ORIGIN, Host: 'here', 'Content-Length': 100 }).map(
    ([name, value]) => `${name}: ${value}`,
  ),
  '',
  '{"queue":"mail"}',
].join('\r\n');
/** Larger than the kernel's socket buffer, so that the rest stays in the process. */
const BACKLOG = Buffer.alloc(32 * 1024 * 1024, ':');
const WITHIN = { timeout: 20_000, interval: 20 };

/** Connects a client that sends `text` and then neither sends nor reads. */
async function stall(app: AdminApp, text: string) {
  const client = connect(Number(new URL(app.origin).port), '127.0.0.1').pause();
  onTestFinished(() => void client.destroy());
  client.on('error', () => {}).write(text);
  const [, response] = await once(app.server, 'request');
  return { client, response: response as ServerResponse };
}

/** Opens an event stream with a large unread backlog. */
async function clog(app: AdminApp): Promise<ServerResponse> {
  const { response } = await stall(app, STREAM);
  await vi.waitUntil(() => response.headersSent, WITHIN);
  response.write(BACKLOG);
  return response;
}

describe.each(PLATFORMS)('a stalled client on %s', (platform) => {
  async function start(settings = operator): Promise<AdminApp> {
    const app = await startAdminApp(platform, { settings });
    onTestFinished(() => app.close());
    return app;
  }

  it('does not block others, and its unread stream is closed', async () => {
    const app = await start();
    await stall(app, HALF_SENT);
    const stream = await clog(app);
    await app.http.get(`${API}/overview`).expect(200);
    await vi.waitUntil(() => stream.destroyed, WITHIN);
  });

  it('is not logged as a server error when it disconnects in the middle of a body', async () => {
    const app = await start();
    const { client } = await stall(app, HALF_SENT);
    client.destroy();
    await vi.waitUntil(() => app.log.lines.length > 0, WITHIN);
    expect(app.log.lines).toEqual([expect.stringMatching(/^warn POST .*400 INVALID_REQUEST/)]);
  });

  it('does not block shutdown with an unread stream', async () => {
    const app = await start();
    await clog(app);
    await app.close();
  });

  it('does not block shutdown with an incomplete body, while a complete request still gets its response', async () => {
    const admissions: (() => void)[] = [];
    const admitted = () => new Promise<void>((resolve) => admissions.push(resolve));
    const app = await start({ authorize: () => admitted().then(() => ({ role: 'operator', actor: 'olga' })) });
    const complete = app.http
      .post(`${API}/redrives`)
      .set(SAME_ORIGIN)
      .send({ allDead: {} })
      .then(({ status }) => status);
    await vi.waitUntil(() => admissions.length > 0, WITHIN);
    const { response } = await stall(app, HALF_SENT);
    const closed = app.close();
    await once(response, 'close');
    for (const admit of admissions) admit();
    expect(await complete).toBe(200);
    await closed;
  });
});
