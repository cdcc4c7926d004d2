import 'reflect-metadata';
import type { ChildProcess } from 'node:child_process';
import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { onTestFinished, type TestContext } from 'vitest';
import { linesOf, start } from '../harness/child.js';
import { scratchDirectory } from '../harness/cli.js';
import { DATABASES, type Schema } from '../move/move-harness.js';

const OWN_PAGE = { 'content-type': 'application/json', 'x-holdfast-request': '1', 'sec-fetch-site': 'same-origin' };

/** An empty store that several processes use. It is deleted when the test ends. */
export interface Deployment {
  /** The arguments that name the store on a command line. */
  readonly place: readonly string[];
  /** Opens the store as another process would. The caller closes it. */
  open(): Promise<JobStore>;
  /** With a database. */
  readonly schema?: Schema;
  /** With a log: the process that owns it, and does nothing else. */
  readonly owner?: ChildProcess;
}

/** The ways to run Holdfast in several processes, for `it.for(SETUPS)('… on $kind', …)`. */
export const SETUPS = [
  {
    kind: 'a shared log',
    async deploy(_context: TestContext): Promise<Deployment> {
      const directory = scratchDirectory();
      const owner = start('idle-owner', [directory]);
      await linesOf(owner, 1);
      return { place: [directory], open: () => openLogStore({ directory, shared: true }), owner };
    },
  },
  ...DATABASES.map(({ kind, schemaFor }) => ({
    kind,
    async deploy(context: TestContext): Promise<Deployment> {
      const schema = schemaFor(context);
      return { place: [schema.url, '--schema', schema.name], open: () => schema.open(), schema };
    },
  })),
];

/** Starts an application with the admin API. `root` and `admin` are options of the two `forRoot` calls. */
export async function serve({ open }: Deployment, { root = {}, admin = {}, imports = [], providers = [] } = {}) {
  const authorize = ({ headers }) => ({ role: 'admin', actor: headers['x-actor'] ?? 'ada' });
  const modules = [
    HoldfastModule.forRoot({ store: { open }, graceMs: 200, ...root }),
    HoldfastAdminModule.forRoot({ path: '/admin', authorize, undoWindowMs: 0, allowEnqueue: true, ...admin }),
  ];
  const app = await NestFactory.create(
    { module: class App {}, imports: [...modules, ...imports], providers },
    { logger: false, abortOnError: false, forceCloseConnections: true },
  );
  let closing: Promise<void> | undefined;
  const close = () => (closing ??= app.close());
  onTestFinished(close);
  await app.listen(0, '127.0.0.1');
  const url = `${await app.getUrl()}/admin`;

  async function request(path: string, options?: RequestInit) {
    const response = await fetch(`${url}/api/v1/${path}`, options);
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    return response.json();
  }
  const post = (path: string, body: object | string = {}, headers = {}) =>
    request(path, {
      method: 'POST',
      headers: { ...OWN_PAGE, ...headers },
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
  return { app, url, close, get: (path: string) => request(path), post };
}
