import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type TestContext } from 'vitest';

export const CREDENTIALS = { accessKeyId: 'test-key', secretAccessKey: 'test-secret' };

const PYTHON = process.env.HOLDFAST_TEST_PYTHON ?? 'python3';
const CLIENTS = {
  boto3: { command: PYTHON, file: 'boto3_client.py', probe: ['-c', 'import boto3'] },
  Celery: { command: PYTHON, file: 'celery_app.py', probe: ['-c', 'import boto3, celery, pycurl'] },
  Laravel: { command: 'php', file: 'laravel.php', probe: [join(import.meta.dirname, 'laravel-autoload.php')] },
  beaneater: { command: 'ruby', file: 'beaneater_put.rb', probe: ['-e', 'require "beaneater"'] },
};

type Client = keyof typeof CLIENTS;

const isInstalled: Partial<Record<Client, boolean>> = {};

export function skipWithout(context: TestContext, client: Client): void {
  const { command, probe } = CLIENTS[client];
  isInstalled[client] ??= spawnSync(command, probe).status === 0;
  context.skip(!isInstalled[client], `${command} cannot load ${client}; see .ci/install-programs`);
}

/** Starts a client's program. `output` resolves with the JSON lines that it printed, or rejects if it fails. */
export function start(context: TestContext, client: Client, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const { command, file } = CLIENTS[client];
  // The user's AWS settings and proxies are not inherited.
  const options = { env: { PATH: process.env.PATH, HOME: process.env.HOME, ...env } };
  const running = promisify(execFile)(command, [join(import.meta.dirname, file), ...args], options);
  context.onTestFinished(() => void running.child.kill('SIGKILL'));
  const output = running.then(({ stdout }) => (stdout.match(/.+/g) ?? []).map((line) => JSON.parse(line)));
  return { output, stop: () => running.child.kill('SIGTERM') };
}

/** Points AWS clients at the gateway. Requests for other hosts go to a proxy that drops them and fails the test. */
export async function awsEnvironment(context: TestContext, endpoint: string): Promise<NodeJS.ProcessEnv> {
  let strayConnections = 0;
  const proxy = createServer((socket) => {
    strayConnections++;
    socket.destroy();
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  context.onTestFinished(() => {
    proxy.close();
    expect(strayConnections, 'connections to other hosts').toBe(0);
  });
  const proxyUrl = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return {
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: CREDENTIALS.accessKeyId,
    AWS_SECRET_ACCESS_KEY: CREDENTIALS.secretAccessKey,
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    http_proxy: proxyUrl,
    https_proxy: proxyUrl,
    no_proxy: '127.0.0.1',
  };
}
