import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Logger } from '@nestjs/common';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, HoldfastWorkers, OnJobEvent, Process, Processor } from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

let entries: { level: string; line: string; stack?: string }[];
const linesWith = (text: string) => entries.flatMap(({ line }) => (line.includes(text) ? [line] : []));
const warnings = () => entries.flatMap(({ level, line }) => (level === 'warn' ? [line] : []));

beforeEach(() => {
  entries = [];
  for (const level of ['debug', 'log', 'warn', 'error'] as const) {
    vi.spyOn(Logger.prototype, level).mockImplementation((line, stack) => void entries.push({ level, line, stack }));
  }
  return () => vi.restoreAllMocks();
});

function send(order: number): never {
  throw new Error(`Mail server unavailable for order ${order}`);
}

@Processor('mail')
class Mail {
  @Process('send')
  send({ payload }) {
    send(payload);
  }

  @Process('step')
  async step({ payload }, { step }) {
    await step.run(`send-${payload}`, () => send(payload));
  }

  @Process('chunk', { chunk: { size: 10 } })
  chunk([{ payload }]) {
    send(payload);
  }

  @Process('bug')
  bug() {
    throw new TypeError('No template');
  }
}

async function start(providers, options = {}, queue = 'mail') {
  const defaults = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 60_000 } } as const;
  const imports = [HoldfastModule.registerQueue({ name: queue, defaults }), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers }, options);
  const mail = app.get(getQueueToken(queue));
  async function run(name: string, count: number) {
    const jobs = await mail.enqueueMany(Array.from({ length: count }, (_, payload) => ({ name, payload })));
    await app.get(HoldfastTesting).advance(600_000);
    return jobs;
  }
  return { app, run };
}

it.each([
  ['send', 'failed', '30 more failed attempts'],
  ['chunk', 'failed', '30 more failed attempts'],
  ['step', 'stepFailed', '50 more step failures'],
])('counts the repeats of an error in %s, but keeps events, deaths and new errors', async (name, kind, count) => {
  const onFailure = vi.fn();
  const { app, run } = await start([Mail], { onFailure });
  await run(name, 20);
  expect(warnings()).toHaveLength(10);
  expect(linesWith('is dead')).toHaveLength(20);
  expect(entries.filter(({ level }) => level === 'debug').length).toBeLessThanOrEqual(5);
  expect(onFailure.mock.calls.filter(([event]) => event.kind === kind)).toHaveLength(Number.parseInt(count, 10) + 10);
  await run('bug', 1);
  expect(linesWith('No template')).toHaveLength(3);
  await app.close();
  expect(linesWith('of this kind')).toEqual([expect.stringMatching(`^${count} .* Job .*Mail server`)]);
});

it.each([
  [{ ordered: true }, 6, 4],
  [{ ordered: true, onDead: 'continue' }, 6, 0],
  [{}, 0, 0],
] as const)('says what failures do to the groups %j', async (groups, heldUp, stopped) => {
  const imports = [HoldfastModule.registerQueue({ name: 'mail', groups }), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers: [Mail] });
  for (const group of 'abcd') await app.get(getQueueToken('mail')).enqueue('send', 1, { group, maxAttempts: 3 });
  await app.get(HoldfastTesting).advance(600_000);
  await app.close();
  expect(linesWith('" waits for this job.')).toHaveLength(heldUp);
  expect(linesWith(', which stops the ordered group "')).toHaveLength(stopped);
});

it('counts deaths beyond 100 a minute, and still names a new cause', async () => {
  const { app, run } = await start([Mail]);
  await run('send', 150);
  await run('bug', 1);
  await app.close();
  expect(linesWith('is dead')).toHaveLength(112);
  expect(linesWith('TypeError: No template').filter((line) => line.includes('is dead'))).toHaveLength(1);
  expect(linesWith('more dead jobs')).toEqual([expect.stringMatching(/^40 more/)]);
});

it('logs each attempt with logEveryAttempt', async () => {
  await (await start([Mail], { logEveryAttempt: true })).run('send', 20);
  expect(warnings()).toHaveLength(40);
});

it('logs the errors of all kinds of hooks with the job and the stack', async () => {
  const fail = () => {
    throw new Error('Declined');
  };
  @Processor('mail')
  class Hooks {
    @OnJobEvent('started')
    onStarted() {
      fail();
    }

    @OnJobEvent('dead')
    async refund() {
      fail();
    }

    @OnJobEvent('unhandled')
    onUnhandled() {
      fail();
    }
  }
  const { app, run } = await start([Mail, Hooks], { onFailure: fail, around: (_job, _context, work) => work() });
  const jobs = await run('send', 7);
  await run('fax', 1);
  const worker = await app.get(HoldfastWorkers).create({ queue: 'mail', handlers: { print() {} } });
  worker.on('completed', fail);
  const [printed] = await run('print', 1);
  expect(linesWith('The hook Hooks.refund').sort()).toEqual(
    jobs.map(({ id }) => `The hook Hooks.refund failed on the event "dead" of job ${id} (mail/send): Error: Declined`),
  );
  expect(linesWith('Hooks.onStarted failed on the event "started" of job')).toHaveLength(5);
  expect(linesWith('onFailure failed on the event "failed" of job')).toHaveLength(5);
  expect(linesWith('Hooks.onUnhandled failed on the event "unhandled" of the queue "mail"')).not.toEqual([]);
  expect(linesWith(`on('completed') failed on the event "completed" of job ${printed.id}`)).toHaveLength(1);
  for (const entry of entries.filter(({ line }) => line.startsWith('The hook'))) {
    expect(entry).toMatchObject({ level: 'error', stack: expect.stringMatching(/at \S*fail /) });
  }
});

it('awaits a lazy query that a hook returns', async () => {
  @Processor('mail')
  class Hooks {
    @OnJobEvent('started')
    onStarted() {
      // biome-ignore lint/suspicious/noThenProperty: the test needs a thenable that is no promise.
      return { then: (_resolve, reject) => reject(new Error('No such table')) };
    }
  }
  await (await start([Mail, Hooks])).run('bug', 1);
  expect(linesWith('Hooks.onStarted failed')[0]).toContain('No such table');
});

it('escapes control characters in names and errors, and in the boot line', async () => {
  const queue = 'files\u001b[2J';
  @Processor(queue)
  class Files {
    @Process()
    read({ name }) {
      throw new Error(`Cannot read ${name}`);
    }
  }
  await (await start([Files], {}, queue)).run('report\u001b[2J\nsecond line', 1);
  expect(linesWith('Workers: files\\u001b[2J')).toHaveLength(1);
  expect(linesWith('report\\u001b[2J\\u000asecond line')).toHaveLength(3);
  expect(entries.map(({ line, stack = '' }) => line + stack.replaceAll('\n ', '')).join('')).not.toMatch(/\p{Cc}/u);
});

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-incident-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Starts a process that runs two jobs forever. Returns a function that kills it. */
async function startVictim(directory: string) {
  const program = `
    import { createWorker, openLogStore, Queue } from '@holdfast/core';
    const store = await openLogStore({ directory: process.argv[1], shared: true });
    await new Queue('files', { store }).enqueueMany([1, 2].map((payload) => ({ name: 'export', payload })));
    const handler = ({ payload }) => new Promise(() => payload === 2 && console.log('running'));
    createWorker({ store, queue: 'files', concurrency: 2, handler }).start();`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program, directory], {
    cwd: import.meta.dirname,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return async () => {
    child.kill('SIGKILL');
    await once(child, 'exit');
    return child.pid;
  };
}

it('warns once of a takeover after a crash, and not of a handover', async () => {
  const directory = temporaryDirectory();
  const kill = await startVictim(directory);
  const apps = [
    await startApp({}, { directory }),
    await startApp({}, { directory }),
    await startApp({}, { directory }),
  ];
  const pid = await kill();
  await expect.poll(warnings).not.toEqual([]);
  for (const { app } of apps) await app.close();
  expect(warnings()).toEqual([
    expect.stringMatching(`:${pid} owned the log.*:${process.pid} took over.* 2 jobs were interrupted \\(2 to be`),
  ]);
});

it('warns of the jobs of the only process when the next one starts', async () => {
  const directory = temporaryDirectory();
  const pid = await (await startVictim(directory))();
  for (let boot = 0; boot < 2; boot++) await (await startApp({}, { directory })).app.close();
  expect(warnings()).toEqual([expect.stringMatching(`:${pid} ended without shutting down.* 2 jobs were interrupted`)]);
});
