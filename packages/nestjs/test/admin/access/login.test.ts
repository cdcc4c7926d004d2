import { describe, expect, it, onTestFinished } from 'vitest';
import { PLATFORMS, type Platform, startAdminApp } from '../admin-app.js';

const META = '/admin/queues/api/v1/meta';
const ADA = 'ada:correct horse';
const users = [
  { name: 'ada', password: 'correct horse', role: 'admin' },
  { name: 'zoë', password: 'pässword:with:colons', role: 'viewer' },
] as const;

async function start(platform: Platform) {
  const clock = { nowMs: 0 };
  const app = await startAdminApp(platform, { settings: { users }, monotonicMs: () => clock.nowMs });
  onTestFinished(() => app.close());
  const login = (credentials: string, headers: Record<string, string> = {}) =>
    app.http.get(META).set({ Authorization: `Basic ${Buffer.from(credentials).toString('base64')}`, ...headers });
  const fail = async (times: number, headers: (attempt: number) => Record<string, string> = () => ({})) => {
    for (let attempt = 0; attempt < times; attempt++) await login('ada:guess', headers(attempt)).expect(401);
  };
  const cookieOf = async (credentials: string) => {
    const { headers } = await login(credentials).expect(200);
    return { Cookie: `other=1; ${String(headers['set-cookie']).split(';')[0]}` };
  };
  return { ...app, clock, login, fail, cookieOf };
}

const from = (addresses: string) => ({ 'X-Forwarded-For': addresses });

describe.each(PLATFORMS)('the built-in login on %s', (platform) => {
  it('asks for credentials on the page, its files and the API', async () => {
    const { http } = await start(platform);
    for (const path of ['/admin/queues', '/admin/queues/assets/app-1a2b3c.js', META]) {
      for (const Authorization of ['', 'Bearer abc', 'Basic', 'Basic !!!']) {
        await http
          .get(path)
          .set({ Authorization })
          .expect(401)
          .expect('WWW-Authenticate', /^Basic realm=/);
      }
    }
  });

  it('gives each user their name and role', async () => {
    const { login } = await start(platform);
    expect((await login(ADA).expect(200)).body).toMatchObject({ actor: 'ada', role: 'admin' });
    const decomposed = 'zoë:pässword:with:colons'.normalize('NFD');
    expect((await login(decomposed).expect(200)).body).toMatchObject({ actor: 'zoë', role: 'viewer' });
  });

  it('responds identically to a wrong name and a wrong password, and logs neither', async () => {
    const { login, log } = await start(platform);
    for (const credentials of ['ada:', 'ada:correct hors', 'zoë:correct horse', 'nobody:correct horse', ':']) {
      expect((await login(credentials).expect(401)).body.detail).toBe('The user name or password is incorrect.');
    }
    expect(log.lines.join()).toContain('Failed dashboard login from 127.0.0.1');
    expect(log.lines.join()).not.toMatch(/correct hors|nobody/);
  });

  it('throttles after ten failures even with successes between them, and recovers', async () => {
    const { login, fail, clock } = await start(platform);
    await fail(9);
    await login(ADA).expect(200);
    await fail(1);
    clock.nowMs = 10_500;
    await login('ada:guess').expect(429);
    await login(ADA).expect(429).expect('Retry-After', '20');
    clock.nowMs = 30_001;
    await login(ADA).expect(200);
  });

  it.each([
    ['192.0.2.1', '198.51.100.9, 192.0.2.1:4711', '192.0.2.2'],
    ['2001:db8::1', '2001:DB8:0:0:ffff::2', '2001:db8:0:1::1'],
  ])('throttles only the failing client %s behind a proxy', async (client, sameClient, otherClient) => {
    const { login, fail } = await start(platform);
    await fail(10, () => from(client));
    await login(ADA, from(sameClient)).expect(429);
    await login(ADA, from(otherClient)).expect(200);
  });

  it('limits guesses from changing forwarded addresses, while a returning browser keeps working', async () => {
    const { http, login, fail, cookieOf } = await start(platform);
    const [adas, zoes] = [await cookieOf(ADA), await cookieOf('zoë:pässword:with:colons')];
    await fail(100, (attempt) => from(`192.0.2.${attempt}`));
    await login(ADA, from('192.0.2.200')).expect(429);
    await login(ADA, zoes).expect(429);
    await login(ADA, adas).expect(200);

    await http.get(META).set(adas).expect(401);
    await fail(10, () => adas);
    await login(ADA, adas).expect(429);
  });
});
