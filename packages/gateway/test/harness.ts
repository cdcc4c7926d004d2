import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { openLogStore } from '@holdfast/core';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import type { TestContext } from 'vitest';
import type { GatewayOptions } from '../src/gateway-options.js';
import { type GatewayHost, startGateway } from '../src/start-gateway.js';

export const STORE_KINDS = ['log', 'postgres', 'mysql'] as const;

const DATABASES = {
  postgres: {
    variable: 'HOLDFAST_TEST_POSTGRES_URL',
    local: 'postgres://postgres@127.0.0.1:5432/test',
    open: openPostgresStore,
    async drop(connectionString: string, schema: string) {
      const pool = new pg.Pool({ connectionString });
      await pool.query(`drop schema if exists ${schema} cascade`).finally(() => pool.end());
    },
  },
  mysql: {
    variable: 'HOLDFAST_TEST_MYSQL_URL',
    local: 'mysql://root@127.0.0.1:3306/',
    open: openMysqlStore,
    async drop(uri: string, schema: string) {
      const pool = mysql.createPool({ uri });
      await pool.query(`drop database if exists ${schema}`).finally(() => pool.end());
    },
  },
};

/** Opens an empty store that is deleted after the test. */
export async function openStore(context: TestContext, kind: (typeof STORE_KINDS)[number] = 'log'): Promise<JobStore> {
  return (await storeOpener(context, kind))();
}

/** Returns a function that opens the same store each time. It is closed and deleted after the test. */
export async function storeOpener(context: TestContext, kind: (typeof STORE_KINDS)[number]) {
  const closedLater = (store: JobStore): JobStore => {
    context.onTestFinished(() => store.close());
    return store;
  };
  if (kind === 'log') {
    const directory = await mkdtemp(join(tmpdir(), 'holdfast-gateway-'));
    context.onTestFinished(() => rm(directory, { recursive: true }));
    return () => openLogStore({ directory }).then(closedLater);
  }
  const { variable, local, open, drop } = DATABASES[kind];
  const connectionString = process.env[variable] ?? local;
  const schema = `hf_gateway_${randomUUID().slice(0, 8)}`;
  await drop(connectionString, schema).catch((error) => {
    context.skip(!(variable in process.env), `${kind} is not reachable at ${local}, and ${variable} is not set`);
    throw error;
  });
  context.onTestFinished(() => drop(connectionString, schema));
  return () => open({ connectionString, schema, connectionsMax: 4 }).then(closedLater);
}

/** Serves both protocols on free loopback ports until the test ends. */
export async function serve(context: TestContext, host: GatewayHost, options: Partial<GatewayOptions> = {}) {
  const errors: string[] = [];
  const deaths: string[] = [];
  backgroundTasksOf(host.store).logger = {
    log() {},
    error: (line) => (/ died of | (is|are) dead/.test(line) ? deaths : errors).push(line),
  };
  const { addresses, close } = await startGateway(
    { queues: '*', sqs: { port: 0 }, beanstalk: { port: 0 }, ...options },
    host,
  );
  context.onTestFinished(close);
  return {
    endpoint: addresses.sqs!,
    beanstalkPort: Number(addresses.beanstalk?.split(':').at(-1)),
    errors,
    deaths,
    close,
  };
}
