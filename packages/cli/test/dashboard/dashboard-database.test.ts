import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import type { JobStore, MetaResponse, OverviewResponse } from '@holdfast/contract';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { start, textOf } from '../harness/child.js';
import { holdfast, jsonLines, scratchDirectory } from '../harness/cli.js';
import { ServedDashboard } from './served-dashboard.js';

const CONNECT_TIMEOUT_MS = 2000;

interface Database {
  readonly kind: string;
  readonly variable: string;
  readonly local: string;
  query(url: string, statement: string): Promise<void>;
  open(connectionString: string, schema: string): Promise<JobStore>;
  drop(schema: string): string;
}

const DATABASES: readonly Database[] = [
  {
    kind: 'PostgreSQL',
    variable: 'HOLDFAST_TEST_POSTGRES_URL',
    local: 'postgres://postgres@127.0.0.1:5432/test',
    async query(connectionString, statement) {
      const client = new pg.Client({ connectionString, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
      try {
        await client.connect();
        await client.query(statement);
      } finally {
        await client.end().catch(() => {});
      }
    },
    open: (connectionString, schema) => openPostgresStore({ connectionString, schema }),
    drop: (schema) => `drop schema if exists ${schema} cascade`,
  },
  {
    kind: 'MySQL or MariaDB',
    variable: 'HOLDFAST_TEST_MYSQL_URL',
    local: 'mysql://root@127.0.0.1:3306/',
    async query(uri, statement) {
      const connection = await mysql.createConnection({ uri, connectTimeout: CONNECT_TIMEOUT_MS });
      try {
        await connection.query(statement);
      } finally {
        await connection.end();
      }
    },
    open: (connectionString, schema) => openMysqlStore({ connectionString, schema }),
    drop: (schema) => `drop database if exists ${schema}`,
  },
];

describe.each(DATABASES)('with $kind', ({ kind, variable, local, query, open, drop }) => {
  const url = process.env[variable] ?? local;
  const schema = `hf_cli_${process.pid}_${Date.now().toString(36)}`;
  let isReachable = false;

  beforeAll(async () => {
    isReachable = await query(url, 'select 1').then(
      () => true,
      (error: unknown) => {
        if (process.env[variable] !== undefined) throw error;
        return false;
      },
    );
  });
  afterAll(async () => {
    if (isReachable) await query(url, drop(schema));
  });

  it('rejects a database without a store, and does not create one', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const ended = await holdfast(['dashboard', url, '--schema', schema]);
    expect([ended.code, ended.out]).toEqual([3, '']);
    expect(ended.err).toContain('the migrate option is false');
    // The same error again shows that the first run created nothing.
    expect((await holdfast(['dashboard', url, '--schema', schema])).err).toBe(ended.err);
  });

  it('rejects a job command on a database without a store', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    expect((await holdfast(['enqueue', url, 'mail', 'send', '{}', '--schema', schema])).code).toBe(3);
  });

  it('runs job commands while the application is connected', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const own = `${schema}_jobs`;
    const application = await open(url, own);
    const command = async (name: string, words: string[], input = '') =>
      (await holdfast([name, url, ...words, '--schema', own], { input })).out;
    try {
      const input = '{"queue":"mail","name":"send","payloadText":"[\\"4\\\\u0032\\"]"}\n'.repeat(2);
      expect(await command('import', ['-'], input)).toContain('Imported 2 jobs');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
      const [job] = await application.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
      expect(job?.payload).toBe('["4\\u0032"]');
      // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
      await application.fail([{ ...job!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
      expect(jsonLines(await command('export', ['dead']))).toMatchObject([{ payloadText: job?.payload }]);
      expect(await command('retry', ['mail', 'dead'])).toBe('Retried 1 job.\n');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
      expect(await command('cancel', ['--all'])).toBe('Cancelled 2 jobs.\n');
      expect(await command('import', ['-'], input)).toContain('Imported 0 jobs');
    } finally {
      await application.close();
      await query(url, drop(own));
    }
  });

  it('loads the database driver after it has read jobs from a named pipe', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const own = `${schema}_pipe`;
    await (await open(url, own)).close();
    context.onTestFinished(() => query(url, drop(own)));
    const pipe = join(scratchDirectory(), 'pipe');
    execFileSync('mkfifo', [pipe]);
    // The test runner's NODE_PATH would supply any missing package.
    const child = start('holdfast', ['import', url, pipe, '--schema', own], { NODE_PATH: '' });
    await writeFile(pipe, '{"queue":"mail","name":"send","payload":{}}\n');
    const output = await Promise.all([textOf(child.stdout), textOf(child.stderr)]);
    expect(output).toEqual([expect.stringContaining('Imported 1 job'), '']);
  });

  it('serves the dashboard and applies actions while the application is connected', async (context) => {
    context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
    const application = await open(url, schema);
    try {
      const [job] = await application.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
      const served = await ServedDashboard.start(url, '--schema', schema);
      await served.enter();
      const { actor, readOnly } = await served.json<MetaResponse>('meta');
      expect(readOnly).toBeUndefined();
      expect((await served.json<OverviewResponse>('overview')).queues).toMatchObject([{ counts: { ready: 1 } }]);
      expect((await served.post(`jobs/${job?.id}/actions/cancel`, {})).status).toBe(200);
      expect(await application.job(job?.id ?? '')).toMatchObject({
        state: 'cancelled',
        acts: [{ act: 'cancel', actor }],
      });
      expect(served.err).not.toContain('owns');
      expect(await served.stop()).toBe(0);
    } finally {
      await application.close();
    }
  });
});
