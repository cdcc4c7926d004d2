import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileProgram } from './compile-program.js';
import { sourcesOf } from './page-sources.js';
import { temporaryDirectory } from './temporary-directory.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  return port;
}

/** The gateway and the SQL stores are not dependencies of this package, so examples import them by path. */
function withPackagePaths(source: string): string {
  return source.replace(/'@holdfast\/(gateway|store-\w+)'/g, (_, name) =>
    JSON.stringify(join(ROOT, 'packages', name, 'dist', 'index.js')),
  );
}

it('runs the tutorial: one job succeeds on a retry, one dies, and SIGTERM stops the application', async () => {
  const built = await compileProgram(sourcesOf('../../../docs/tutorial.md'));
  const port = await freePort();
  const origin = `http://127.0.0.1:${port}`;
  const environment = { PORT: String(port), QUEUE_DIRECTORY: temporaryDirectory() };
  const program = new ChildProgram(join(built, 'main.js'), environment);
  const bootLine = new RegExp(`Workers: receipts. Dashboard: http://localhost:${port}/admin/queues\\?token=`);
  const authorization = `Bearer ${(await program.waitForOutput(bootLine)).split('token=')[1]}`;

  for (const order of [
    { orderId: 'o-1', email: 'ada@example.org' },
    { orderId: 'o-2', email: 'bob@down.example' },
  ]) {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${origin}/orders`, { method: 'POST', headers, body: JSON.stringify(order) });
    expect(response.status).toBe(201);
    expect(await response.json()).toEqual({ id: expect.any(String), state: 'ready', outcome: 'created' });
  }
  await program.waitForOutput(/Sent receipt o-1 to ada@example.org on attempt 2/);
  const deadLetters = async () =>
    (await fetch(`${origin}/admin/queues/api/v1/dead/groups`, { headers: { authorization } })).text();
  await expect.poll(deadLetters, { timeout: 20_000, interval: 200 }).toContain('Mail server unavailable');

  program.signal('SIGTERM');
  expect(await program.ended).toBe('SIGTERM');
  expect(program.lines.at(-1)).toContain('Closed the job store');
}, 60_000);

it('runs the tutorial as a web process and a separate worker, as the deployment guide describes', async () => {
  const sources = sourcesOf('../../../docs/tutorial.md');
  const guide = sourcesOf('../../../docs/operations/deployment.md');
  const root = /HoldfastModule\.forRoot\(\{.*?\}\),(?=\n {4}[/H])/s;
  const [forRoot] = root.exec(guide.get('src/app.module.ts')!)!;
  sources.set('src/app.module.ts', sources.get('src/app.module.ts')!.replace(root, forRoot));
  sources.set('src/worker.ts', guide.get('src/worker.ts')!);
  const built = await compileProgram(sources);
  const port = await freePort();
  const QUEUE_DIRECTORY = temporaryDirectory();
  const web = new ChildProgram(join(built, 'main.js'), { PORT: String(port), QUEUE_DIRECTORY, WORKERS: 'false' });
  await web.waitForOutput(/Workers: none. Dashboard: http/);
  await fetch(`http://127.0.0.1:${port}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ orderId: 'o-1', email: 'ada@example.org' }),
  });

  const worker = new ChildProgram(join(built, 'worker.js'), { QUEUE_DIRECTORY });
  await worker.waitForOutput(/Sent receipt o-1 to ada@example.org on attempt 2/);

  for (const program of [worker, web]) {
    program.signal('SIGTERM');
    expect(await program.ended).toBe('SIGTERM');
  }
}, 60_000);

it('compiles the examples in the guides, the operations pages and the package READMEs', async () => {
  const pagesIn = (folder: string) => readdirSync(join(ROOT, folder)).map((name) => `${folder}/${name}`);
  const packages = ['core', 'gateway', 'nestjs', 'store-mysql', 'store-postgres', 'testing'];
  const pages = [
    'docs/concepts.md',
    // The chat guide needs the AI SDK, so e2e/streams compiles it.
    ...pagesIn('docs/guides').filter((page) => page !== 'docs/guides/chat.md'),
    ...pagesIn('docs/operations'),
    ...packages.map((name) => `packages/${name}/README.md`),
  ].filter((page) => /^```ts$/m.test(readFileSync(join(ROOT, page), 'utf8')));
  // One compiler run for all pages, with a folder for each.
  const sources = pages.flatMap((page) =>
    [...sourcesOf(`../../../${page}`)].map(
      ([path, source]) => [path.replace('src', `src/${page}`), withPackagePaths(source)] as const,
    ),
  );
  await compileProgram(new Map(sources), { skipLibCheck: false });
}, 120_000);
