import { describe, expect, it, onTestFinished } from 'vitest';
import { PLATFORMS, startAdminApp, viewer } from '../admin-app.js';

const MOUNT = '/admin/queues';

describe.each(PLATFORMS)('an application that allows every origin, on %s', (platform) => {
  async function start() {
    const app = await startAdminApp(platform, {
      settings: viewer,
      configure: (application) => application.enableCors({ origin: true, credentials: true }),
    });
    onTestFinished(() => app.close());
    return app;
  }

  it('blocks cross-origin reads of the API', async () => {
    const app = await start();
    const foreign: Record<string, string>[] = [
      { Origin: 'https://evil.example', 'Sec-Fetch-Site': 'cross-site' },
      { Origin: 'http://127.0.0.1:1', 'Sec-Fetch-Site': 'same-site' },
      { Origin: 'http://evil.example' },
      { Origin: 'null' },
    ];
    for (const headers of foreign) {
      for (const route of ['jobs', 'jobs/1/payload', 'events']) {
        const { status, body } = await app.http.get(`${MOUNT}/api/v1/${route}`).set(headers);
        expect([status, body.code]).toEqual([403, 'CROSS_SITE_REQUEST']);
      }
    }
  });

  it('mentions the Host header only when the origin check depended on it', async () => {
    const app = await start();
    const send = () => app.http.get(`${MOUNT}/api/v1/jobs`).set('Origin', 'http://shop.example');
    expect((await send()).body.detail).toContain('must forward the Host header unchanged');
    expect((await send().set('Sec-Fetch-Site', 'cross-site')).body.detail).not.toContain('Host');
  });

  it('still serves scripts, links from other sites, and its own page behind a proxy', async () => {
    const app = await start();
    const jobs = `${MOUNT}/api/v1/jobs`;
    const proxied = { Origin: 'http://shop.example' };
    await app.http.get(jobs).expect(200);
    await app.http.get(jobs).set('Origin', app.origin).expect(200);
    await app.http.get(jobs).set('Sec-Fetch-Site', 'cross-site').expect(200);
    await app.http.get(jobs).set(proxied).set('Sec-Fetch-Site', 'same-origin').expect(200);
    await app.http.get(`${MOUNT}/assets/app-1a2b3c.js`).set(proxied).expect(200);
  });
});
