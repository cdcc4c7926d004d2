import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SQS } from '@aws-sdk/client-sqs';
import { openLogStore, type PayloadCodec } from '@holdfast/core';
import {
  getQueueToken,
  HoldfastModule,
  type HoldfastOptions,
  logStore,
  Process,
  Processor,
  type Queue,
} from '@holdfast/nestjs';
import { HoldfastTestingModule } from '@holdfast/nestjs/testing';
import type { ModuleMetadata, Provider } from '@nestjs/common';
import { LazyModuleLoader, NestFactory } from '@nestjs/core';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { type GatewayOptions, HoldfastGatewayModule } from '../index.js';

const OPTIONS: GatewayOptions = { sqs: { port: 0 }, queues: { images: {} } };
const WAIT = { timeout: 20_000 };

let directory: string;
let lines: string[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-gateway-'));
  lines = [];
  onTestFinished(() => rmSync(directory, { recursive: true }));
});

const root = (options: Partial<HoldfastOptions> & { connection?: string } = {}) =>
  HoldfastModule.forRoot({ store: logStore({ directory, diskReserveBytes: 0 }), ...options });
const images = () => HoldfastModule.registerQueue({ name: 'images' });
const gateway = (options: Partial<GatewayOptions> = {}) => HoldfastGatewayModule.forRoot({ ...OPTIONS, ...options });
const loggedEndpoint = () => /Serving SQS on (\S+)/.exec(lines.join('\n'))?.[1];

async function boot(imports: NonNullable<ModuleMetadata['imports']>, providers: Provider[] = []) {
  const log = (line: unknown) => lines.push(String(line));
  const options = { abortOnError: false, logger: { log, warn: log, error: log } };
  const app = await NestFactory.createApplicationContext({ module: class App {}, imports, providers }, options);
  onTestFinished(() => app.close());
  return app;
}

function hook(name: string, run: (queue: Queue) => unknown): Provider {
  return { provide: name, inject: [getQueueToken('images')], useFactory: (queue) => ({ [name]: () => run(queue) }) };
}

async function client(queue = 'images') {
  const endpoint = await vi.waitUntil(loggedEndpoint, WAIT);
  const credentials = { accessKeyId: 'dummy', secretAccessKey: 'dummy' };
  const sqs = new SQS({ endpoint, credentials, region: 'us-east-1', maxAttempts: 1 });
  onTestFinished(() => sqs.destroy());
  const QueueUrl = `${endpoint}/000000000000/${queue}`;
  const receive = async (WaitTimeSeconds = 20) =>
    (await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds, MaxNumberOfMessages: 10 })).Messages ?? [];
  return {
    receive,
    send: async (MessageBody: string) => (await sqs.sendMessage({ QueueUrl, MessageBody })).MessageId!,
    process: async () => sqs.deleteMessage({ QueueUrl, ReceiptHandle: (await receive())[0]!.ReceiptHandle }),
  };
}

async function takenPort() {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { port: (server.address() as AddressInfo).port };
}

/** Opening the log exclusively fails while the application has it open. */
async function expectClosedStore() {
  await expect(openLogStore({ directory }).then((store) => store.close())).resolves.toBeUndefined();
}

it('applies the defaults, codec and schemas of a queue with a queueName, on a named connection', async () => {
  const connection = 'media';
  const codec: PayloadCodec = { encode: String, decode: (text) => Number.parseInt(String(text), 16) };
  const validate = (value: unknown) => (value === 255 ? { value } : { issues: [{ message: 'must be 255' }] });
  const schemas = { message: { '~standard': { version: 1, vendor: 'test', validate } } } as const;
  const settings = { queueName: 'eu-images', defaults: { maxAttempts: 7 }, codec, schemas };
  const app = await boot([
    HoldfastGatewayModule.forRootAsync({
      connection,
      extraProviders: [{ provide: 'config', useValue: OPTIONS }],
      inject: ['config'],
      useFactory: async (options) => options,
    }),
    root({ connection }),
    HoldfastModule.registerQueueAsync({ name: 'images', connection, useFactory: async () => settings }),
  ]);
  const { send } = await client('eu-images');
  expect(await app.get(getQueueToken('images', connection)).job(await send('ff'))).toMatchObject({
    payload: 255,
    maxAttempts: 7,
  });
  await expect(send('fe')).rejects.toThrow('must be 255');
  await expect((await client('images')).send('ff')).rejects.toMatchObject({ name: 'QueueDoesNotExist' });
});

it('listens after the bootstrap hooks, with the limits in force', async () => {
  const limited = HoldfastModule.registerQueue({ name: 'images', limits: { concurrency: 1 } });
  const fill = hook('onApplicationBootstrap', async (queue) => {
    for (const width of [1, 2]) await queue.enqueue('resize', { width });
    expect(loggedEndpoint()).toBeUndefined();
  });
  await boot([gateway(), root(), limited], [fill]);
  expect(await (await client()).receive()).toMatchObject([{ Body: '{"width":1}' }]);
});

it.each([true, false])('follows scheduler: %s', async (scheduler) => {
  const app = await boot([root({ scheduler }), images(), gateway()]);
  await app.get(getQueueToken('images')).schedule('tick', { everyMs: 1000 });
  expect((await (await client()).receive(scheduler ? 20 : 2)).length > 0).toBe(scheduler);
});

it.each<[Partial<GatewayOptions>, string]>([
  [{ host: '0.0.0.0' }, 'Set sqs.credentials'],
  [{ queues: undefined as never }, 'queues must be'],
  [{ queues: { images: {}, 'eu-images': {} } }, 'both its name and its queueName'],
])('fails the boot and closes the store for %j', async (options, message) => {
  const queue = HoldfastModule.registerQueue({ name: 'images', queueName: 'eu-images' });
  await expect(boot([root(), queue, gateway(options)])).rejects.toThrow(message);
  expect(loggedEndpoint()).toBeUndefined();
  await expectClosedStore();
});

it('fails the boot if a port is in use, and closes the store and the other gateways', async () => {
  await expect(boot([root(), gateway(), gateway({ beanstalk: await takenPort() })])).rejects.toThrow(
    /EADDRINUSE.*beanstalk.port/,
  );
  await expect((await client()).send('1')).rejects.toThrow('ECONNREFUSED');
  await expectClosedStore();
});

it('opens no port under HoldfastTestingModule', async () => {
  await boot([HoldfastTestingModule, images(), gateway({ sqs: await takenPort() })]);
  expect(loggedEndpoint()).toBeUndefined();
});

it('supports lazily loaded gateways and queues, and survives a gateway that cannot listen', async () => {
  const loader = (await boot([root()])).get(LazyModuleLoader);
  await expect(loader.load(async () => gateway({ sqs: await takenPort() }))).rejects.toThrow('EADDRINUSE');
  await loader.load(gateway);
  const { send } = await client();
  await send('1');
  const loaded = await loader.load(() =>
    HoldfastModule.registerQueue({ name: 'images', defaults: { maxAttempts: 7 } }),
  );
  expect(await loaded.get(getQueueToken('images')).job(await send('2'))).toMatchObject({ maxAttempts: 7 });
});

const enqueueAndWait = async (queue: Queue) => queue.waitFor((await queue.enqueue('resize', 1)).id);

it.each(['onApplicationBootstrap', 'onModuleDestroy'])('lets %s wait for a remote worker', async (name) => {
  const wait = vi.fn(async () => {}).mockImplementationOnce(enqueueAndWait as never);
  const closed = boot([root(), images(), gateway()], [hook(name, wait)]).then((app) => app.close());
  await Promise.all([closed, client().then(({ process }) => process())]);
  expect(wait).toHaveResolvedTimes(1);
});

it('rejects the wait of a bootstrap hook if the port is in use', async () => {
  const imports = [root(), images(), gateway({ sqs: await takenPort() })];
  await expect(boot(imports, [hook('onApplicationBootstrap', enqueueAndWait)])).rejects.toMatchObject({
    code: 'STORE_CLOSED',
  });
  expect(lines.join()).toContain('EADDRINUSE');
});

it('keeps earlier waits pending at shutdown, and ends long polls before the store closes', async () => {
  const finish = vi.fn();
  const app = await boot(
    [root(), images(), gateway({ queues: { images: {}, idle: {} } })],
    [hook('beforeApplicationShutdown', finish)],
  );
  const queue = app.get(getQueueToken('images'));
  const polling = (await client('idle')).receive();
  await expect.poll(() => queue.store.workers?.(), WAIT).toContainEqual(expect.objectContaining({ queues: ['idle'] }));
  const waiting = queue.waitFor((await queue.enqueue('resize', 1)).id);
  finish.mockImplementationOnce(async () => Promise.all([waiting, (await client()).process()]));
  await app.close();
  expect(await polling).toEqual([]);
});

it('does not report the names that clients receive as unhandled', async () => {
  @Processor('images')
  class Images {
    @Process('upload')
    upload() {}
  }
  const app = await boot([root(), images(), gateway({ queues: { images: { names: ['resize'] } } })], [Images]);
  for (const name of ['resize', 'rotate']) await app.get(getQueueToken('images')).enqueue(name, 1);
  expect(lines.join()).toContain('rotate');
  expect(lines.join()).not.toContain('resize');
});

it.each([
  ['thumbnail', ['"classify"'], 0],
  [undefined, [], 1],
])(
  'keeps clients from the jobs of a processor for %s, even if it does not run here',
  async (name, bodies, warnings) => {
    @Processor('images')
    class Images {
      @Process(name)
      thumbnail() {}
    }
    const app = await boot([root({ workers: false }), images(), gateway()], [Images]);
    for (const job of ['thumbnail', 'classify']) await app.get(getQueueToken('images')).enqueue(job, job);
    const { receive } = await client();
    expect([...(await receive(0)), ...(await receive(0))].map(({ Body }) => Body)).toEqual(bodies);
    expect(lines.filter((line) => line.includes('receive no jobs'))).toHaveLength(warnings);
  },
);
