import 'reflect-metadata';
import { type JobStore } from '@holdfast/contract';
import { type LogStore, openLogStore, type Queue } from '@holdfast/core';
import { Logger } from '@nestjs/common';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { EventLog } from '../test/event-log.js';
import { startApp, startAppWith, type TestApp } from '../test/start-app.js';
import { temporaryDirectory } from '../test/temporary-directory.js';
import { logStore } from './connection/log-store.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastHealth } from './health/holdfast-health.js';
import { HoldfastModule } from './holdfast.module.js';
import { getQueueToken, HOLDFAST_STORE } from './holdfast.tokens.js';
import { HoldfastMetrics } from './telemetry/holdfast-metrics.js';

const HOUR_MS = 3_600_000;

@Processor('mail')
class Mailer {
  constructor(private readonly log: EventLog) {}

  @Process('send')
  async send() {
    this.log.add('began');
    await this.log.seen('may end');
    return 'sent';
  }
}

const producer = () => ({ imports: [HoldfastModule.registerQueue({ name: 'mail' })] });
const worker = () => ({ ...producer(), providers: [Mailer] });
const mailOf = ({ app }: TestApp): Queue => app.get(getQueueToken('mail'));

describe('logStore', () => {
  it.each([
    [{}, {}, true],
    [{ shared: false }, {}, false],
    [{}, { lockWaitMs: 0 }, false],
    [{ shared: true }, { lockWaitMs: 0 }, true],
  ])('with %j in a module with %j shares the directory: %s', async (ofStore, ofModule, isShared) => {
    const directory = temporaryDirectory();
    const root = HoldfastModule.forRoot({ store: logStore({ directory, ...ofStore }), ...ofModule });
    const { app } = await startAppWith(root, {});
    const { sharing } = await app.get<JobStore>(HOLDFAST_STORE).storage();
    expect(sharing !== undefined).toBe(isShared);
  });

  it('waits for an application that does not share, and then shares', async () => {
    const warn = vi.spyOn(Logger.prototype, 'warn');
    onTestFinished(() => warn.mockRestore());
    const directory = temporaryDirectory();
    const { app } = await startApp({}, { directory, lockWaitMs: 0 });
    const booting = startApp({}, { directory });
    await vi.waitFor(() => expect(warn).toHaveBeenCalledWith(expect.stringContaining('Waiting up to 15000')), 10_000);
    await app.close();
    await booting;
    const connected = await openLogStore({ directory, shared: true });
    onTestFinished(() => connected.close());
    expect((await connected.storage()).sharing?.processes).toHaveLength(2);
  });
});

it('a job keeps running and waitFor keeps waiting while the owner hands over', async () => {
  const directory = temporaryDirectory();
  const owner = await startApp({}, { directory });
  const [working, waiting] = [await startApp(worker(), { directory }), await startApp(producer(), { directory })];
  const { id } = await mailOf(waiting).enqueue('send', null);
  const result = mailOf(waiting).waitFor(id);
  await working.log.seen('began');
  await owner.app.close();
  for (const { app } of [working, waiting]) {
    expect(await app.get(HoldfastHealth).check({ oldestReadyMsMax: HOUR_MS })).toMatchObject({ status: 'up' });
  }
  working.log.add('may end');
  expect(await result).toBe('sent');
  expect(await mailOf(waiting).job(id)).toMatchObject({ attempts: 1 });
});

describe('at shutdown, waitFor', () => {
  it('is rejected at once in an application that is alone in the directory', async () => {
    const alone = await startApp(producer(), { directory: temporaryDirectory(), graceMs: HOUR_MS });
    const { id } = await mailOf(alone).enqueue('send', null);
    const result = mailOf(alone).waitFor(id);
    await Promise.all([expect(result).rejects.toThrow(), closeAfter(alone, result)]);
  });

  it('waits for a job that another application is running', async () => {
    const directory = temporaryDirectory();
    const working = await startApp(worker(), { directory });
    const waiting = await startApp(producer(), { directory, graceMs: HOUR_MS });
    const { id } = await mailOf(waiting).enqueue('send', null);
    const result = mailOf(waiting).waitFor(id);
    await working.log.seen('began');
    await closeAfter(waiting, result, () => working.log.add('may end'));
    expect(await result).toBe('sent');
  });

  /** Closes an application whose shutdown is held up by `request`, as it is by an HTTP request in progress. */
  async function closeAfter({ app, log }: TestApp, request: Promise<unknown>, onWorkersClosed = () => {}) {
    const beforeApplicationShutdown = async () => {
      onWorkersClosed();
      await request.catch(() => undefined);
    };
    Object.assign(log, { beforeApplicationShutdown });
    await app.close();
  }
});

it('a health check and a scrape report an owner that stops responding, instead of waiting for it', async () => {
  const { app } = await startApp({}, { directory: temporaryDirectory() });
  const store = app.get<LogStore>(HOLDFAST_STORE);
  const spies = (['queues', 'metrics', 'histograms', 'storage'] as const).map((call) =>
    vi.spyOn(store, call).mockReturnValue(new Promise<never>(() => {})),
  );
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  const listening = vi.spyOn(store, 'onHealthChange');
  const check = app.get(HoldfastHealth).check({ oldestReadyMsMax: HOUR_MS });
  const scrape = app.get(HoldfastMetrics).text();
  const failed = { status: 'failed', detail: 'Process 4711 is not responding.', reopened: 0 } as const;
  vi.spyOn(store, 'health').mockReturnValue(failed);
  for (const [listener] of listening.mock.calls) listener(failed);
  expect(await check).toMatchObject({ status: 'down', problems: [expect.stringContaining('Process 4711')] });
  for (const text of [await scrape, await app.get(HoldfastMetrics).text()]) {
    expect(text).toContain('holdfast_store_up{connection="default"} 0');
  }
});
