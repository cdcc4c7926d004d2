import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import pg from 'pg';
import { SMTPServer } from 'smtp-server';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, type TestContext } from 'vitest';
import { eventually } from '../demo/eventually.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { NodeProcess, post } from './node-process.js';

const EXAMPLES = join(import.meta.dirname, '..', '..', 'examples');
const POSTGRES = process.env.HOLDFAST_TEST_POSTGRES_URL ?? 'postgres://postgres@127.0.0.1:5432/test';
const PYTHON = process.env.HOLDFAST_TEST_PYTHON ?? 'python3';
const TIMEOUT_MS = 30_000;
const DASHBOARD_PASSWORD = 'test-password';

let directory: Awaited<ReturnType<typeof temporaryDirectory>>;

beforeEach(async () => {
  directory = await temporaryDirectory();
});

afterEach(() => directory.remove());

type Environment = Readonly<Record<string, string>>;

function startScript(script: string, cwd: string, environment: Environment): NodeProcess {
  // The developer's own DATABASE_URL must not select the store.
  const started = new NodeProcess(script, cwd, { DASHBOARD_PASSWORD, DATABASE_URL: '', ...environment });
  onTestFinished(() => started.kill());
  return started;
}

function start(example: string, environment: Environment = {}): NodeProcess {
  return startScript(join(EXAMPLES, example, 'dist', 'main.js'), directory.path, environment);
}

function production(): Environment {
  return { NODE_ENV: 'production', VITEST: '', QUEUE_DIRECTORY: join(directory.path, 'volume', 'queue') };
}

async function readJob(url: string, id: unknown): Promise<unknown> {
  const headers = { authorization: `Basic ${btoa(`admin:${DASHBOARD_PASSWORD}`)}` };
  return (await fetch(`${url}/admin/queues/api/v1/jobs/${id}`, { headers })).json();
}

describe('the example', () => {
  it('quick-start completes its job on the second attempt', async () => {
    const example = start('quick-start');
    expect(await example.ended, example.output).toBe(0);
    const lines = example.lines.map((line) => line.replace(/^stored .+/, 'stored'));
    // The `failed` event fires after the store responds. On a busy machine the next attempt has started by then.
    const failedAt = lines.indexOf('attempt 1 failed: the mail server is unavailable');
    expect(failedAt).toBeGreaterThan(1);
    expect(lines.toSpliced(failedAt, 1)).toEqual([
      'stored',
      'sending the receipt for o-1 to ada@example.org, attempt 1',
      'sending the receipt for o-1 to ada@example.org, attempt 2',
      "done: { sentTo: 'ada@example.org' }",
    ]);
    expect(failedAt).toBeLessThan(lines.length - 1);
  });

  it('crash-demo loses no confirmed order', async () => {
    const example = start('crash-demo', { KILLS: '2' });
    expect(await example.ended, example.output).toBe(0);
    const confirmed = Number(await example.waitForLine(/^orders confirmed: +(\d+)$/));
    // Each of the two runs must confirm at least 200 orders before its kill, or the result proves nothing.
    expect(confirmed).toBeGreaterThanOrEqual(400);
    expect(Number(await example.waitForLine(/^ {2}with a receipt: +(\d+)$/))).toBe(confirmed);
    await example.waitForLine(/^ {2}lost: +0$/);
    await example.waitForLine(/^run 2: exited with SIGKILL/);
    await example.waitForLine(/^run 3: unclean shutdown, \d+ interrupted jobs will run again$/);
  });

  it('nest-mail retries a rejected mail, and sends it once for a duplicate order', async () => {
    const server = await MailServer.start({ rejectsFirst: true });
    const example = start('nest-mail', { SMTP_URL: server.url, RETRY_MS: '300' });
    const origin = await example.waitForLine(/^listening on (\S+)$/);
    const url = `${origin}/orders`;
    const order = { orderId: 'o-1', email: 'ada@example.org' };
    const first = await post(url, order);
    expect(await post(url, order)).toMatchObject({ id: first.id, outcome: 'duplicate' });
    await example.waitForLine(/Sent the receipt for o-1 on attempt 2/);
    expect(await readJob(origin, first.id)).toMatchObject({ job: { maxAttempts: 20 } });
    expect(server.mails).toEqual([expect.stringContaining('Message-ID: <receipt-o-1@shop.example>')]);
    expect(await example.stop()).toBe('SIGTERM');
  });

  it('nest-webhooks retries with the same key, honours Retry-After and gives up on 410', async () => {
    const receiver = await Receiver.start({ '/down': [503, 200], '/busy': [429, 204], '/gone': [410] });
    const example = start('nest-webhooks', { RETRY_MS: '200' });
    const origin = await example.waitForLine(/^listening on (\S+)$/);
    const url = `${origin}/orders`;
    const ends = Object.entries({
      '/down': { state: 'completed', attempts: 2 },
      '/busy': { state: 'completed', attempts: 2 },
      '/gone': { state: 'dead', attempts: 1 },
    });
    for (const [path, end] of ends) {
      const { id } = await post(url, { orderId: path, url: receiver.url + path });
      await eventually(`the webhook ${path} is ${end.state}`, TIMEOUT_MS, async () => {
        const webhook = await (await fetch(`${url}/webhooks/${id}`)).json();
        expect(webhook).toEqual(end);
        return true;
      });
      expect(await readJob(origin, id)).toMatchObject({ job: { maxAttempts: 20 } });
    }
    const calls = ['/down', '/down', '/busy', '/busy', '/gone'];
    expect(receiver.calls).toEqual(calls.map((path) => ({ path, key: path })));
    expect(await example.stop()).toBe('SIGTERM');
  });

  it('nest-python completes a job in Python, and gives up on one that keeps failing', async (context) => {
    context.skip(spawnSync(PYTHON, ['-c', 'import boto3']).status !== 0, `${PYTHON} cannot load boto3`);
    const example = start('nest-python', { SQS_PORT: '0' });
    const url = await example.waitForLine(/^listening on (\S+)$/);
    const port = await example.waitForLine(/Serving .*127\.0\.0\.1:(\d+)/);
    const env = { PATH: process.env.PATH, HOME: process.env.HOME, SQS_PORT: port, AWS_EC2_METADATA_DISABLED: 'true' };
    const worker = spawn(PYTHON, [join(EXAMPLES, 'nest-python', 'worker.py')], { env });
    onTestFinished(() => void worker.kill('SIGKILL'));
    let output = '';
    worker.stderr.on('data', (chunk) => {
      output += chunk;
    });
    const good = await post(`${url}/reports`, { values: [3, 9, 4] });
    const bad = await post(`${url}/reports`, { values: [] });
    const wait = { timeout: TIMEOUT_MS };
    await expect.poll(() => output, wait).toContain(`${good.id}: the median is 4`);
    await expect.poll(() => readJob(url, good.id), wait).toMatchObject({ job: { state: 'completed' } });
    await expect.poll(() => readJob(url, bad.id), wait).toMatchObject({ job: { state: 'dead', attempts: 3 } });
    expect(await example.stop()).toBe('SIGTERM');
  });

  it('postgres-outbox runs only committed jobs, once each even if relayed twice', async (context) => {
    const example = start('postgres-outbox', { DATABASE_URL: await databaseFor(context) });
    expect(await example.ended, example.output).toBe(0);
    const committed = await example.waitForLine(/committed: '(order-\d+-paid)'/);
    const placed = await example.waitForLine(/placed: '(order-\d+)'/);
    const output = example.output.replaceAll(/\s+/g, ' ');
    expect(output).toContain(
      `one transaction: { committed: '${committed}', sent: [ '${committed}' ], rolledBackJob: undefined }`,
    );
    expect(output).toContain(`outbox: { placed: '${placed}', errors: [ 'OUTBOX_FAILED' ], sent: [ '${placed}' ] }`);
  });
});

describe.each(['nest-mail', 'nest-webhooks', 'nest-python'])('%s', (name) => {
  it('boots in production without a warning, and protects its dashboard', async () => {
    const example = start(name, { ...production(), SQS_PORT: '0' });
    const url = await example.waitForLine(/^listening on (\S+)$/);
    expect((await fetch(`${url}/admin/queues`)).status).toBe(401);
    expect(await example.stop()).toBe('SIGTERM');
    expect(example.warnings).toEqual([]);
    expect(example.output).toContain('Closed the job store');
  });

  it('does not boot in production without a directory, and says what to set', async () => {
    const example = start(name, { ...production(), QUEUE_DIRECTORY: '', SQS_PORT: '0' });
    expect(await example.ended).toBe(1);
    expect(example.output).toContain('Set the environment variable QUEUE_DIRECTORY');
    expect(readdirSync(directory.path)).toEqual([]);
  });
});

describe('a redeployment of nest-mail', () => {
  const CONCURRENCY = 5;
  const ORDERS = Array.from({ length: 20 }, (_, index) => `o-${index}`);

  interface Release {
    readonly folder: string;
    readonly url: string;
    readonly web: NodeProcess;
    readonly worker: NodeProcess;
  }

  /** Copies the build to a new folder, and starts the two processes of compose.yaml in it. */
  async function deploy(name: string, environment: Environment): Promise<Release> {
    const example = join(EXAMPLES, 'nest-mail');
    const folder = join(directory.path, name);
    for (const part of ['dist', 'package.json']) cpSync(join(example, part), join(folder, part), { recursive: true });
    symlinkSync(join(example, 'node_modules'), join(folder, 'node_modules'));
    const web = startScript('dist/main.js', folder, { ...environment, WORKERS: 'false' });
    // The web process starts first and owns the log, so the worker must take the log over while it shuts down.
    const url = await web.waitForLine(/^listening on (\S+)$/);
    const worker = startScript('dist/worker.js', folder, environment);
    await worker.waitForLine(/^waiting for jobs$/);
    expect(await (await fetch(`${url}/health`)).json()).toEqual({ status: 'up' });
    return { folder, url, web, worker };
  }

  async function expectEveryMailOnce(store: Environment): Promise<void> {
    const server = await MailServer.start({ rejectsFirst: false });
    const environment = { ...production(), ...store, SMTP_URL: server.url };
    const old = await deploy('release-1', environment);
    const respond = server.holdResponses();
    const jobs = await Promise.all(
      ORDERS.map((orderId) => post(`${old.url}/orders`, { orderId, email: 'ada@example.org' })),
    );
    await expect.poll(() => server.mails).toHaveLength(CONCURRENCY);

    const workerEnded = old.worker.stop();
    expect(await old.web.stop()).toBe('SIGTERM');
    respond();
    expect(await workerEnded).toBe('SIGTERM');
    expect(old.worker.output.match(/Sent the receipt/g), old.worker.output).toHaveLength(CONCURRENCY);
    rmSync(old.folder, { recursive: true });

    const next = await deploy('release-2', environment);
    for (const { id } of jobs) {
      await expect.poll(() => readJob(next.url, id)).toMatchObject({ job: { state: 'completed', attempts: 1 } });
    }
    expect(await Promise.all([next.web.stop(), next.worker.stop()])).toEqual(['SIGTERM', 'SIGTERM']);
    expect(server.mails.map((mail) => /<receipt-(.+)@/.exec(mail)?.[1]).sort()).toEqual(ORDERS.toSorted());
    expect([old.web, old.worker, next.web, next.worker].flatMap(({ warnings }) => warnings)).toEqual([]);
  }

  it('neither loses nor repeats waiting and running jobs on the log', async () => {
    await expectEveryMailOnce({});
    expect(readdirSync(directory.path)).toContain('volume');
  });

  it('neither loses nor repeats waiting and running jobs on PostgreSQL', async (context) => {
    await expectEveryMailOnce({ DATABASE_URL: await databaseFor(context) });
    expect(readdirSync(directory.path)).not.toContain('volume');
  });
});

class MailServer {
  readonly mails: string[] = [];
  readonly url: string;
  #mayRespond: Promise<void> = Promise.resolve();

  private constructor(server: SMTPServer) {
    this.url = `smtp://127.0.0.1:${(server.server.address() as AddressInfo).port}`;
  }

  /** Keeps senders waiting after their mail has arrived, until the returned function is called. */
  holdResponses(): () => void {
    let respond: () => void;
    this.#mayRespond = new Promise((resolve) => {
      respond = resolve;
    });
    return () => respond();
  }

  /** With `rejectsFirst`, each recipient's first mail gets a temporary error. */
  static async start({ rejectsFirst }: { rejectsFirst: boolean }): Promise<MailServer> {
    const known = new Set<string>();
    let mailServer: MailServer | undefined;
    const server = new SMTPServer({
      disabledCommands: ['AUTH', 'STARTTLS'],
      disableReverseLookup: true,
      closeTimeout: 100,
      onRcptTo: ({ address }, _session, callback) => {
        const rejection = Object.assign(new Error('Try again later'), { responseCode: 451 });
        callback(rejectsFirst && !known.has(address) ? rejection : null);
        known.add(address);
      },
      onData: (stream, _session, callback) => {
        let mail = '';
        stream.setEncoding('utf8').on('data', (text: string) => {
          mail += text;
        });
        stream.once('end', () => {
          mailServer?.mails.push(mail);
          void mailServer!.#mayRespond.then(() => callback(null, 'Kept'));
        });
      },
    });
    server.listen(0, '127.0.0.1');
    await once(server.server, 'listening');
    onTestFinished(() => new Promise<void>((closed) => server.close(closed)));
    mailServer = new MailServer(server);
    return mailServer;
  }
}

/** A webhook receiver that returns the given status codes for each path, in order. */
class Receiver {
  readonly calls: { readonly path: string; readonly key: string | undefined }[] = [];
  readonly url: string;

  private constructor(port: number) {
    this.url = `http://127.0.0.1:${port}`;
  }

  static async start(statuses: Record<string, number[]>): Promise<Receiver> {
    let receiver: Receiver | undefined;
    const server = createServer((request, response) => {
      const path = request.url ?? '';
      receiver?.calls.push({ path, key: request.headers['idempotency-key']?.toString() });
      request.resume();
      response.writeHead(statuses[path]?.shift() ?? 404, { 'retry-after': '0' }).end();
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => {
      server.closeAllConnections();
      server.close();
    });
    receiver = new Receiver((server.address() as AddressInfo).port);
    return receiver;
  }
}

/** Creates a database for one test, because the examples create tables in it, and returns its URL. */
async function databaseFor(context: TestContext): Promise<string> {
  const client = new pg.Client({ connectionString: POSTGRES, connectionTimeoutMillis: 3_000 });
  const name = `holdfast_example_${randomUUID().replaceAll('-', '')}`;
  try {
    await client.connect();
    await client.query(`CREATE DATABASE ${name}`);
  } catch (error) {
    await client.end();
    context.skip(`cannot create a database at ${POSTGRES}: ${error}`);
  }
  onTestFinished(async () => {
    await client.query(`DROP DATABASE ${name} WITH (FORCE)`);
    await client.end();
  });
  const url = new URL(POSTGRES);
  url.pathname = `/${name}`;
  return url.href;
}
