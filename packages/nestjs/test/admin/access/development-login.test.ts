import { chmodSync, chownSync, readdirSync, readFileSync, renameSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { DevelopmentLogin } from '../../../src/admin/auth/development-login.js';
import { temporaryDirectory } from '../../temporary-directory.js';
import { PLATFORMS, type Platform, startAdminApp } from '../admin-app.js';

const PAGE = '/admin/queues';
const META = `${PAGE}/api/v1/meta`;

let temporary: string;
beforeEach(() => {
  temporary = temporaryDirectory();
  vi.stubEnv('TMPDIR', temporary);
  vi.stubEnv('VITEST', undefined);
  vi.stubEnv('NODE_ENV', 'development');
  return () => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  };
});

async function start(platform: Platform = 'express', settings: HoldfastAdminSettings = {}) {
  const app = await startAdminApp(platform, { settings: { allowLoopbackInDevelopment: true, ...settings } });
  onTestFinished(() => app.close());
  const link = app.nest.get(DevelopmentLogin).link(PAGE);
  const token = new URL(link).searchParams.get('token');
  const openLink = async () => String((await app.http.get(PAGE).query({ token })).headers['set-cookie']).split(';')[0]!;
  return { ...app, link, token, openLink, bearer: { Authorization: `Bearer ${token}` } };
}

function tokenFile(): string {
  const directory = join(temporary, `holdfast-dashboard-${process.geteuid!()}`);
  return join(directory, readdirSync(directory)[0]!);
}

describe.each(PLATFORMS)('allowLoopbackInDevelopment on %s', (platform) => {
  it('rejects a request that only looks local, as from a proxy that adds no header, and says what to do', async () => {
    const { http, log, link, token } = await start(platform);
    const headers = { 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
    const responses = [
      await http.get(PAGE),
      await http.get(`${PAGE}?token=${'x'.repeat(43)}`),
      await http.get(META),
      await http.get(`${META}?token=${token}`),
      await http.get(META).set('Authorization', 'Bearer wrong'),
      await http.post(`${PAGE}/api/v1/jobs/1/actions/remove`).set(headers).send({}),
    ];
    for (const { status, text, headers } of responses) {
      expect([status, headers['set-cookie']]).toEqual([403, undefined]);
      expect(text).toMatch(
        /Open the link that the application logs.*Authorization: Bearer.*TOKEN_REQUIRED|TOKEN_REQUIRED.*Open the link/s,
      );
      expect(text).not.toContain(token);
    }
    expect(log.lines.filter((line) => line.includes(link))).toHaveLength(1);
  });

  it("exchanges the link's token for a cookie, and accepts it as a bearer token", async () => {
    const { http, token, openLink, bearer } = await start(platform);
    const { headers } = await http.get(`${PAGE}/jobs?q=dead&token=${token}`).expect(303);
    expect(headers.location).toBe(`${PAGE}/jobs?q=dead`);
    expect(headers['set-cookie']).toEqual([expect.stringMatching(/; Path=\/; HttpOnly; SameSite=Lax$/)]);
    expect(JSON.stringify(headers)).not.toContain(token);
    const cookie = { Cookie: `theme=dark; ${await openLink()}` };
    await http.get(PAGE).set(cookie).expect(200);
    for (const credentials of [cookie, bearer]) {
      expect((await http.get(META).set(credentials)).body).toMatchObject({ role: 'admin', actor: 'local developer' });
    }
  });

  it('rejects the token if the request shows signs of a proxy', async () => {
    const { http, bearer } = await start(platform);
    for (const [name, value] of [
      ['X-Forwarded-For', '203.0.113.7'],
      ['Forwarded', 'for=203.0.113.7'],
      ['Via', '1.1 proxy'],
      ['X-Real-IP', '203.0.113.7'],
      ['Host', 'rebound.example.org'],
    ] as const) {
      expect([name, (await http.get(META).set(bearer).set(name, value)).body.code]).toEqual([name, 'ACCESS_CLOSED']);
    }
  });
});

it.each(['production', 'staging'])('is ignored with NODE_ENV=%s', async (environment) => {
  const { bearer } = await start();
  vi.stubEnv('NODE_ENV', environment);
  const { http, log, token } = await start();
  expect(token).toBeNull();
  await http
    .get(PAGE)
    .set(bearer)
    .expect(403, new RegExp(`ignored because NODE_ENV is .*${environment}`));
  expect(log.lines).toContainEqual(expect.stringMatching(`ignored because NODE_ENV is .*${environment}`));
});

it.each([
  ['local', 200],
  ['unknown', 403],
] as const)("answers the token from a container's gateway in a process that is %s with %i", async (kind, status) => {
  if (kind === 'unknown') for (const name of ['NODE_ENV', 'CI']) vi.stubEnv(name, undefined);
  const { http, server, bearer } = await start();
  await http.get(META).set(bearer).expect(200);
  server.on('connection', (socket) => Object.defineProperty(socket, 'remoteAddress', { value: '172.17.0.1' }));
  await http.get(META).set(bearer).expect(status);
});

it('overrides neither authorize nor a guard', async () => {
  const guarded = await start('express', { guards: [{ canActivate: () => false }] });
  const authorized = await start('express', { authorize: () => null });
  expect(authorized.token).toBeNull();
  for (const { http } of [guarded, authorized])
    await http
      .get(META)
      .set(guarded.bearer)
      .expect(403, /ACCESS_DENIED/);
});

it('keeps the link and the cookie valid after a restart, in a private file', async () => {
  const first = await start();
  const second = await start();
  expect(second.token).toBe(first.token);
  await second.http
    .get(META)
    .set('Cookie', await first.openLink())
    .expect(200);
  expect([readFileSync(tokenFile(), 'utf8'), statSync(tokenFile()).mode & 0o777]).toEqual([first.token, 0o600]);
});

it('gives another application its own token and cookie name, because cookies ignore ports', async () => {
  const shop = await start();
  vi.spyOn(process, 'cwd').mockReturnValue('/srv/blog');
  const blog = await start();
  const cookies = [await shop.openLink(), await blog.openLink()];
  expect(new Set(cookies.map((cookie) => cookie.split('=')[0])).size).toBe(2);
  await blog.http.get(META).set('Cookie', cookies[0]!).expect(403);
  for (const { http } of [shop, blog]) await http.get(META).set('Cookie', cookies.join('; ')).expect(200);
});

it.for(['is open to others', 'is a link', 'has another owner'])(
  'ignores a token whose directory %s',
  async (fault, { skip }) => {
    skip(fault === 'has another owner' && process.geteuid!() !== 0, 'Only root can give a directory to another user');
    const planted = await start();
    const directory = dirname(tokenFile());
    if (fault === 'is open to others') chmodSync(directory, 0o777);
    else if (fault === 'has another owner') chownSync(directory, 65534, 65534);
    else {
      renameSync(directory, `${directory}-moved`);
      symlinkSync(`${directory}-moved`, directory);
    }
    const { http, log, bearer } = await start();
    expect(log.lines).toEqual([expect.stringContaining(`${directory} must be a directory that only this user`)]);
    await http.get(META).set(planted.bearer).expect(403);
    await http.get(META).set(bearer).expect(200);
  },
);
