import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { NodeProcess, post } from '../examples/node-process.js';
import { GeneratedApp, readmeCommand } from './generated-app.js';
import { packAll } from './tarballs.js';

/** Each installation from git installs the whole workspace again, so Nest 12 gets one only on request. */
const SETUPS = [
  { nest: 11, source: 'git, with npm' },
  { nest: 11, source: 'tarballs, with pnpm' },
  { nest: 12, source: 'tarballs, with pnpm' },
  ...(process.env.HOLDFAST_TEST_ALL_INSTALLS === '1' ? ([{ nest: 12, source: 'git, with npm' }] as const) : []),
] as const;

describe.each(SETUPS)('the quick start in a new Nest $nest application, installed from $source', ({ nest, source }) => {
  let directory: Awaited<ReturnType<typeof temporaryDirectory>>;
  let app: GeneratedApp;
  let unreachable: string | undefined;

  beforeAll(async () => {
    directory = await temporaryDirectory();
    app = new GeneratedApp(join(directory.path, 'app'), nest);
    unreachable = await app.generate();
    if (unreachable !== undefined) return;
    if (source === 'git, with npm') await app.installFromGit();
    else await app.installTarballs((await packAll(join(directory.path, 'tarballs'))).map(({ tarball }) => tarball));
    await app.addQuickStart();
    await app.shell('npm run build');
  }, 600_000);

  beforeEach((context) => context.skip(unreachable !== undefined, unreachable));

  afterAll(() => directory.remove());

  it('runs a job, serves the dashboard, and lets a handler finish on SIGTERM before its pool closes', async () => {
    const server = new NodeProcess(join(app.folder, 'dist', 'main.js'), app.folder);
    onTestFinished(() => server.kill());
    const host = `127.0.0.1:${await server.waitForLine(/^listening on .*:(\d+)$/)}`;
    expect(await app.shell(readmeCommand('curl').replace('localhost:3000', host))).toContain('{"jobId":');
    expect(await server.waitForLine(/^Receipt for .*/)).toContain(
      'ada@example.org, ordered on 2026-01-15T09:30:00.000Z',
    );
    expect((await fetch(`http://${host}/admin/queues`)).status).toBe(200);

    await post(`http://${host}/invoices`, {});
    await server.waitForLine(/^pool: acquired/);
    expect(await server.stop(), server.output).toBe('SIGTERM');
    expect(server.output.match(/(?<=^pool: ).*/gm)).toEqual(['acquired', 'released', 'closed']);
    expect(server.output).not.toContain('ERROR');
    expect(await app.shell('npx holdfast verify data/queue')).toMatch(/^Clean: /m);
  });

  it('passes the generated unit test and one with the in-memory store', async () => {
    expect(await app.shell('npm test')).toMatch(/Tests:? +3 passed/);
  });

  it('passes the generated e2e test and two on the log store', async () => {
    // Both files open the same directory.
    const output = await app.shell('npm run test:e2e -- --maxWorkers=1');
    expect(output).toMatch(/Tests:? +3 passed/);
    expect(output).not.toMatch(/did not exit|ERROR/);
  });

  it('loads one copy of each class when a program mixes require and import', async () => {
    const same = "import('@holdfast/nestjs').then((m) => console.log(m.Queue === require('@holdfast/nestjs').Queue))";
    expect(await app.shell(`node -e "${same}"`)).toMatch(/^true$/m);
  });
});
