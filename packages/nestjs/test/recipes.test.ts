import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mysqlOutboxTable, pgOutboxTable } from '@holdfast/core';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileProgram } from './compile-program.js';
import { sourcesOf } from './page-sources.js';
import { temporaryDirectory } from './temporary-directory.js';

const PAGES = [
  'outbox',
  'idempotent-handlers',
  'long-jobs',
  'webhooks',
  'sentry-and-pino',
  'erasing-personal-data',
  'run-until-empty',
  'liveness-probe',
  '../guides/moving-from-bullmq',
];
const PROGRAMS = [
  'outbox',
  'outbox-mysql',
  'accounts',
  'exports',
  'webhooks',
  'reporting',
  'sentry-tracing',
  'until-empty',
  'liveness',
  'fan-out',
  'erasure',
  'trigger',
  'ported',
];
const SERVER = process.env.HOLDFAST_TEST_POSTGRES_URL ?? 'postgres://postgres@127.0.0.1:5432/test';
const MYSQL = process.env.HOLDFAST_TEST_MYSQL_URL ?? 'mysql://root@127.0.0.1:3306/';

const pathOf = (page: string) => `../../../docs/recipes/${page}.md`;

let built: string;
let removeBuilt = () => {};
/** The reason to skip the recipes that need PostgreSQL, if it is unavailable. */
let noServer: string | undefined;

beforeAll(async () => {
  const sources = new Map(PAGES.flatMap((page) => [...sourcesOf(pathOf(page))]));
  // Of this guide, only the example of one event for several queues is run.
  sources.set('src/order-events.ts', sourcesOf(pathOf('../guides/flows')).get('src/order-events.ts')!);
  for (const name of PROGRAMS) {
    const program = readFileSync(new URL(`programs/recipe-${name}.ts`, import.meta.url), 'utf8');
    sources.set(`src/run-${name}.ts`, program);
  }
  sources.set('src/cron/jobs.module.ts', "export { JobsModule } from '../run-until-empty.js';");
  built = await compileProgram(sources, {
    removeLater(remove) {
      removeBuilt = remove;
    },
  });
  noServer = await new pg.Pool({ connectionString: SERVER, connectionTimeoutMillis: 3000 })
    .query('SELECT 1')
    .then(() => undefined)
    .catch((error: unknown) => `PostgreSQL is unreachable at ${SERVER}: ${error}`);
}, 120_000);

afterAll(() => removeBuilt());

/** Creates a temporary schema with the page's tables, and returns a connection URL that uses it. */
async function schemaOf(page: string, blocks = statementsOf(page, 'PostgreSQL')): Promise<string> {
  const schema = `recipe_${Date.now()}_${process.pid}_${page.replaceAll('-', '_')}`.slice(0, 41); // A store's limit.
  const client = new pg.Client({ connectionString: SERVER });
  await client.connect();
  onTestFinished(async () => {
    await client.query(`DROP SCHEMA ${schema} CASCADE`);
    await client.end();
  });
  await client.query(`CREATE SCHEMA ${schema}; SET search_path TO ${schema}`);
  for (const statements of blocks) await client.query(statements);
  return `${SERVER}?options=${encodeURIComponent(`-c search_path=${schema}`)}`;
}

/** Returns the page's SQL blocks for one database. MySQL blocks start with a comment that marks them. */
function statementsOf(page: string, kind: 'PostgreSQL' | 'MySQL'): string[] {
  const text = readFileSync(new URL(pathOf(page), import.meta.url), 'utf8');
  const blocks = [...text.matchAll(/^```sql\n([\s\S]*?)^```$/gm)].map(([, statements]) => statements!);
  return blocks.filter((statements) => statements.startsWith('-- MySQL, MariaDB') === (kind === 'MySQL'));
}

/** Creates a temporary MySQL database with the page's tables, or returns the reason to skip. */
async function mysqlDatabaseOf(page: string): Promise<{ readonly url: string } | { readonly missing: string }> {
  const connection = await mysql.createConnection({ uri: MYSQL, connectTimeout: 3000 }).catch(String);
  if (typeof connection === 'string') return { missing: `MySQL or MariaDB is unreachable at ${MYSQL}: ${connection}` };
  const name = `recipe_${Date.now()}_${process.pid}_${page.replaceAll('-', '_')}`;
  onTestFinished(async () => {
    await connection.query(`DROP DATABASE ${name}`);
    await connection.end();
  });
  await connection.query(`CREATE DATABASE ${name}`);
  await connection.query(`USE ${name}`);
  await connection.query('CREATE TABLE orders (id varchar(64) PRIMARY KEY)');
  for (const statements of statementsOf(page, 'MySQL')) await connection.query(statements);
  const url = new URL(MYSQL);
  url.pathname = `/${name}`;
  return { url: url.href };
}

/** Runs a program to completion, and parses the JSON on the output line that starts with `word`. */
async function run(program: string, word: string, environment: Record<string, string>): Promise<unknown> {
  const child = new ChildProgram(join(built, `run-${program}.js`), environment);
  expect(await child.ended, child.lines.join('\n')).toBe(0);
  return JSON.parse((await child.waitForOutput(new RegExp(`^${word} `))).slice(word.length + 1));
}

describe('recipes', () => {
  it('outbox: stores one job per committed order despite crashes, and none after a rollback', async (context) => {
    context.skip(noServer !== undefined, noServer);
    const orders = 'CREATE TABLE orders (id text PRIMARY KEY, email text NOT NULL)';
    // The page's trigger would add a second job for each order.
    const [table] = statementsOf('outbox', 'PostgreSQL');
    const DATABASE_URL = await schemaOf('outbox', [orders, table!]);
    const environment = { DATABASE_URL, QUEUE_DIRECTORY: temporaryDirectory() };
    const script = join(built, 'run-outbox.js');
    const placing = new ChildProgram(script, { ...environment, STEP: 'place' });
    expect(await placing.ended, placing.lines.join('\n')).toBe(0);
    await placing.waitForOutput(/^rejected: .*duplicate key/);
    const killed = new ChildProgram(script, { ...environment, STEP: 'killed before delete' });
    expect(await killed.ended, killed.lines.join('\n')).toBe('SIGKILL');
    expect(await run('outbox', 'relayed', { ...environment, STEP: 'relay' })).toEqual({ jobs: 21, orders: 21 });
  }, 120_000);

  it('outbox: shows the same tables that the SQL functions return', () => {
    expect(statementsOf('outbox', 'PostgreSQL')[0]).toBe(`${pgOutboxTable('outbox')}\n`);
    expect(statementsOf('outbox', 'MySQL')).toEqual([`-- MySQL, MariaDB\n${mysqlOutboxTable('outbox')}\n`]);
  });

  it('outbox on MySQL and MariaDB: stores one job per committed order despite crashes', async (context) => {
    const database = await mysqlDatabaseOf('outbox');
    if ('missing' in database) return context.skip(database.missing);
    const environment = { DATABASE_URL: database.url, QUEUE_DIRECTORY: temporaryDirectory() };
    const script = join(built, 'run-outbox-mysql.js');
    const placing = new ChildProgram(script, { ...environment, STEP: 'place' });
    expect(await placing.ended, placing.lines.join('\n')).toBe(0);
    await placing.waitForOutput(/^rejected: .*Duplicate entry/);
    const killed = new ChildProgram(script, { ...environment, STEP: 'killed before delete' });
    expect(await killed.ended, killed.lines.join('\n')).toBe('SIGKILL');
    const relayed = { jobs: 121, orders: 121 };
    expect(await run('outbox-mysql', 'relayed', { ...environment, STEP: 'relay' })).toEqual(relayed);
  }, 120_000);

  it('idempotent handlers: applies a payment once and rejects a late write', async (context) => {
    context.skip(noServer !== undefined, noServer);
    const DATABASE_URL = await schemaOf('idempotent-handlers');
    expect(await run('accounts', 'accounts', { DATABASE_URL })).toEqual({
      failed: 1,
      completed: 1,
      cents: 500,
      pieces: 7,
      left: 0,
    });
  }, 60_000);

  it('long jobs: the next attempt resumes at the checkpoint', async (context) => {
    context.skip(noServer !== undefined, noServer);
    const DATABASE_URL = await schemaOf('long-jobs');
    expect(await run('exports', 'exports', { DATABASE_URL })).toEqual({
      failed: 1,
      completed: 1,
      requested: [0, 100, 200, 200, 250],
      exported: 250,
    });
  }, 60_000);

  it('Sentry and pino: reports each failure with the user and id of its own job, and no sleep', async () => {
    const child = new ChildProgram(join(built, 'run-reporting.js'), { DIRECTORY: temporaryDirectory() });
    expect(await child.ended, child.lines.join('\n')).toBe(0);
    const lines = child.lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line));
    const { ids, reports } = lines.find((line) => 'reports' in line);
    expect(reports).toEqual([
      'error, Cannot serve ada, ada, no step',
      'error, Cannot serve bob, bob, no step',
      'error, No page, no user, no step',
      'error, The step "ship" failed., no user, no step',
      'warning, Cannot charge ada, ada, charge',
      'warning, Cannot charge bob, bob, charge',
      'warning, Cannot ship, no user, ship',
    ]);
    const jobIdsOf = (pattern) => lines.filter(({ msg }) => pattern.test(msg)).map(({ jobId }) => jobId);
    expect([/ ada\b/, / bob\b/, /No page/].map(jobIdsOf)).toEqual([...ids.map((id) => [id, id, id]), [undefined]]);
  }, 60_000);

  it('Sentry with tracing: a job continues the trace of its producer or its headers, without warnings', async () => {
    const child = new ChildProgram(join(built, 'run-sentry-tracing.js'), { DIRECTORY: temporaryDirectory() });
    expect(await child.ended, child.lines.join('\n')).toBe(0);
    expect(child.lines).toHaveLength(1);
    const { request, results } = JSON.parse(child.lines[0]);
    expect(results).toEqual([
      { traceId: request, headers: ['baggage', 'sentry-trace'] },
      { traceId: 'a'.repeat(32), headers: ['sentry-trace'] },
    ]);
  }, 60_000);

  it.for(['the log', 'PostgreSQL'])(
    'until empty on %s: finishes a flow and leaves later jobs',
    { timeout: 60_000 },
    async (store, context) => {
      const environment = { DIRECTORY: temporaryDirectory() };
      if (store === 'PostgreSQL') {
        context.skip(noServer !== undefined, noServer);
        const DATABASE_URL = await schemaOf('run-until-empty');
        const POSTGRES_PACKAGE = new URL('../../store-postgres/dist/index.js', import.meta.url).href;
        Object.assign(environment, { DATABASE_URL, POSTGRES_PACKAGE, SCHEMA: DATABASE_URL.match(/recipe_\w+$/)![0] });
      }
      const child = new ChildProgram(join(built, 'cron/main.js'), environment);
      expect(await child.ended, child.lines.join('\n')).toBe(0);
      expect(child.lines).toContain('gave up: AbortError');
      const counts = JSON.parse((await child.waitForOutput(/^counts /)).slice('counts '.length));
      expect(counts).toEqual({ completed: 4, dead: 1, scheduled: 2, ready: 0, leased: 0, cancelled: 0 });
    },
  );

  it('liveness probe: fails only for workers whose handlers hang, and recovers when they end', async () => {
    expect(await run('liveness', 'probes', { DIRECTORY: temporaryDirectory() })).toEqual({
      hanging: [503, 'handler', 'chunk', 'step'],
      health: 'up',
      ended: [200],
    });
  }, 60_000);

  it('erasing-personal-data: leaves an address only where the page says so', async () => {
    expect(await run('erasure', 'left', { DIRECTORY: temporaryDirectory() })).toEqual({
      replaced: [],
      ofOthers: ['bob'],
      inChunk: ['chunk'],
      afterChunk: [],
      byIds: [],
      byFilter: ['filter'],
    });
  }, 60_000);

  it('fan-out: reaches every queue once or none, and retries only the job that died', async () => {
    expect(await run('fan-out', 'handled', {})).toEqual({
      rejected: 'InvalidPayloadError',
      first: ['mail o-1'],
      retried: ['stock o-1'],
    });
  }, 60_000);

  it('SQL trigger: enqueues one job per committed row, with its exact id and options', async (context) => {
    context.skip(noServer !== undefined, noServer);
    const orders = 'CREATE TABLE orders (id bigint PRIMARY KEY, email text NOT NULL)';
    const DATABASE_URL = await schemaOf('outbox', [orders, ...statementsOf('outbox', 'PostgreSQL')]);
    expect(await run('trigger', 'jobs', { DATABASE_URL, DIRECTORY: temporaryDirectory() })).toEqual([
      'send 2 "ada"@example.org 8',
      'send 9007199254740993 bob@example.org 8',
    ]);
  }, 60_000);

  it('moving from BullMQ: one hook receives every failure, names are limited, lists are paged, and mocks work', async () => {
    expect(await run('ported', 'ported', {})).toEqual({
      logged: ['Attempt 1 for a.mp4 failed: Unavailable', 'Attempt 2 for a.mp4 failed: Unavailable'],
      showsPayload: [false, false],
      names: ['rejected', 'fulfilled', 'rejected'],
      removed: 110,
      id: 'mocked',
    });
  }, 60_000);

  it('webhooks: retries with the same key after a 503, gives up after a 410, and waits after a 429', async () => {
    expect(await run('webhooks', 'webhooks', {})).toEqual({
      calls: ['/down o-1', '/down o-1', '/down o-1', '/gone o-2', '/busy o-3', '/busy o-4', '/busy o-3'],
      busy: [1, 1],
      down: { failed: 2, completed: 1, dead: 0 },
      gone: { failed: 0, completed: 0, dead: 1 },
    });
  }, 60_000);
});
