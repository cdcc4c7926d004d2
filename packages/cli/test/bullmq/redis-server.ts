import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import * as bullmq6 from 'bullmq';
import { Redis } from 'ioredis';
import { onTestFinished, type TestContext } from 'vitest';
import { holdfast, scratchDirectory, until } from '../harness/cli.js';

const COMMAND = process.env.REDIS_SERVER ?? 'redis-server';
const IS_MISSING = spawnSync(COMMAND, ['--version']).error !== undefined;

/** Starts a Redis server for the current test, with the BullMQ queue `mail`. Imports use a read-only user. */
export async function startRedis(context: TestContext, bullmq = bullmq6) {
  context.skip(IS_MISSING, 'redis-server is not installed');
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const connection = { host: '127.0.0.1', port: (probe.address() as AddressInfo).port };
  await once(probe.close(), 'close');
  const flags = ['--bind', connection.host, '--port', String(connection.port), '--save', ''];
  const server = spawn(COMMAND, flags, { cwd: scratchDirectory() });
  onTestFinished(() => void server.kill('SIGKILL'));
  let log = '';
  server.stdout.on('data', (chunk) => {
    log += chunk;
  });
  await until(() => log.includes('Ready to accept') || server.exitCode !== null);
  if (server.exitCode !== null) throw new Error(log);

  const client = new Redis(connection);
  onTestFinished(() => client.disconnect());
  await client.call('acl', 'setuser', 'reader', 'on', '>secret/@', '~*', '+@read');
  const url = `redis://reader:secret%2F%40@127.0.0.1:${connection.port}`;
  const queue = new bullmq.Queue('mail', { connection });
  const worker = new bullmq.Worker('mail', null, { connection });
  const flows = new bullmq.FlowProducer({ connection });
  for (const part of [queue, worker, flows]) {
    await part.waitUntilReady();
    onTestFinished(() => part.close());
  }
  const take = async () => (await worker.getNextJob('token', { block: false }))!;
  return {
    client,
    connection,
    url,
    queue,
    flows,
    take,
    /** Adds a job and fails one attempt. No other job may be waiting. */
    async addFailed(name: string, options: bullmq6.JobsOptions = {}) {
      await queue.add(name, {}, options);
      await (await take()).moveToFailed(new TypeError('no such user'), 'token', false);
    },
    async importInto(store: string, ...words: string[]) {
      const { code, out, err } = await holdfast(['import-bullmq', store, url, '--json', ...words], { now: Date.now });
      return { code, err, ...JSON.parse(out || '{}') };
    },
  };
}
