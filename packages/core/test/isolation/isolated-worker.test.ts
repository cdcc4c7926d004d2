import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createWorker, type LogStore, Queue, type StartWorkerOptions, type Worker } from '@holdfast/core';
import { systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';

const ALL = new URL('handlers/all.mjs', import.meta.url);
const BY = { actor: 'olga' };
/** Child processes start slowly on a busy machine. */
const LONG = { timeout: 60_000 };

interface Harness {
  readonly queue: Queue;
  readonly worker: Worker;
  readonly errors: unknown[];
  /** Enqueues a job and returns it after its first attempt. */
  run(name: string, payload?: unknown, options?: object): ReturnType<typeof attempted>;
}

async function attempted(queue: Queue, id: string) {
  const job = await queue.job(id);
  return { ...job!, last: job!.attemptLog.at(-1)! };
}

function createHarness(isolation: 'thread' | 'process', options: Partial<StartWorkerOptions> = {}): Harness {
  const store = memoryStore({ clock: systemClock, random: new SeededRandom(1) });
  const queue = new Queue('work', { store });
  const worker = createWorker({ store, queue: 'work', isolation, file: ALL, concurrency: 2, graceMs: 0, ...options });
  const errors: unknown[] = [];
  worker.on('error', ({ error }) => errors.push(error));
  const ended = new Set<string>();
  for (const name of ['completed', 'failed', 'dead', 'released', 'cancelled', 'leaseLost'] as const) {
    worker.on(name, ({ job }) => void ended.add(job.id));
  }
  worker.start();
  onTestFinished(async () => {
    await worker.close();
    await store.close();
  });
  return {
    queue,
    worker,
    errors,
    async run(name, payload = null, jobOptions = {}) {
      // A long backoff, so that no second attempt starts before the test has checked the first.
      const backoff = { kind: 'fixed', baseMs: 60_000 } as const;
      const { id } = await queue.enqueue(name, payload, { backoff, ...jobOptions });
      await until(() => ended.has(id));
      return attempted(queue, id);
    },
  };
}

async function until(check: () => Promise<boolean> | boolean): Promise<void> {
  while (!(await check())) await new Promise((resolve) => setTimeout(resolve, 5));
}

describe.each(['thread', 'process'] as const)('handlers in a %s', LONG, (isolation) => {
  it('run in a reused isolate and return results', async () => {
    const { run, errors } = createHarness(isolation);
    expect(await run('double', 21)).toMatchObject({ state: 'completed', result: 42 });
    const pids = [(await run('where')).result, (await run('where')).result] as { pid: number }[];
    expect(pids[0]).toEqual(pids[1]);
    expect(pids[0]!.pid === process.pid).toBe(isolation === 'thread');
    expect(errors).toEqual([]);
  });

  it('report progress, log, extend the lease and see their attempt', async () => {
    const { run, worker } = createHarness(isolation);
    const job = await run('report');
    expect(job).toMatchObject({ state: 'completed', progress: 1, result: { attempt: 1, worker: worker.name } });
    expect(job.last.lines?.map(({ text }) => text)).toEqual(['first', 'second']);
  });

  it('complete although their progress cannot be stored, which is reported', async () => {
    const { run, errors } = createHarness(isolation);
    expect(await run('badProgress')).toMatchObject({ state: 'completed' });
    expect(errors).toEqual([expect.objectContaining({ name: 'PayloadNotJsonError' })]);
  });

  it('receive dates and return class instances as handlers in the main thread do', async () => {
    const { run } = createHarness(isolation);
    expect((await run('entity', new Date(5))).result).toEqual({ due: new Date(5), total: '1.50' });
  });

  it.each(['return', 'throw'])('that log many rows and then %s have every line counted', async (ending) => {
    const { run } = createHarness(isolation);
    const { last } = await run('rows', { rows: 20_000, ending });
    expect(last).toMatchObject({ progress: '20000', droppedLines: 19_900 });
    expect([last.lines?.at(0)?.text, last.lines?.at(-1)?.text]).toEqual(['row 19901', 'row 20000']);
  });

  it('that exit send their buffered notes first', async () => {
    const { run } = createHarness(isolation);
    const { last } = await run('rows', { rows: 1000, ending: 'exit' });
    expect(last).toMatchObject({ error: { class: 'IsolateEndedError' }, progress: '1000', droppedLines: 900 });
  });

  it('get the outcome of what they throw, with its class, message, stack and cause', async () => {
    const { run } = createHarness(isolation);
    const failed = await run('typeError');
    expect(failed).toMatchObject({ state: 'scheduled', attempts: 1 });
    expect(failed.last.error).toMatchObject({ class: 'TypeError', message: 'no such thing (caused by too far)' });
    expect(failed.last.error?.stack).toMatch(/all\.mjs.*caused by RangeError: too far/s);
    expect(await run('unrecoverable')).toMatchObject({
      state: 'dead',
      last: { error: { class: 'UnrecoverableError' } },
    });
    const later = await run('retryAfter');
    expect(later).toMatchObject({ state: 'scheduled', attempts: 1, last: { error: { message: 'later' } } });
    expect(later.runAtMs - later.updatedAtMs).toBe(3_600_000);
    expect(await run('snooze')).toMatchObject({ state: 'scheduled', attempts: 0 });
    expect(await run('cancel')).toMatchObject({ state: 'cancelled', last: { error: { message: 'not needed' } } });
    expect(await run('nobody')).toMatchObject({
      state: 'scheduled',
      last: { error: { class: 'InvalidArgumentError' } },
    });
  });

  it('can hold a limiter with RateLimited', async () => {
    const { run, worker } = createHarness(isolation);
    const released = new Promise((resolve) => worker.on('released', resolve));
    expect(await run('rateLimited')).toMatchObject({ attempts: 0 });
    expect(await released).toMatchObject({ hold: { forMs: 3_600_000, limiter: 'crm' } });
  });

  it('that crash fail only their own attempt, with the reason', async () => {
    const { run } = createHarness(isolation);
    const exited = await run('exit', 3);
    expect(exited).toMatchObject({ state: 'scheduled', attempts: 1, last: { outcome: 'failed' } });
    expect(exited.last.error).toMatchObject({ class: 'IsolateEndedError' });
    expect(exited.last.error?.message).toContain(`The handler's ${isolation} exited with code 3`);
    const uncaught = await run('uncaught');
    expect(uncaught.last.error?.message).toContain('exited with code 1');
    expect(uncaught.last.error?.stack).toContain('caused by RangeError: nobody caught this');
    expect(await run('double', 2)).toMatchObject({ state: 'completed', result: 4 });
  });

  it.each(['return', 'throw'])(
    'that leave an unhandled rejection and %s do not affect the next job',
    async (ending) => {
      const { run } = createHarness(isolation, { concurrency: 1 });
      const [careless, next] = await Promise.all([run('leaveRejection', ending), run('double', 2)]);
      expect(next).toMatchObject({ state: 'completed', attempts: 1 });
      expect(careless.last.error).toMatchObject({ class: 'IsolateEndedError' });
      expect(careless.last.error?.stack).toContain('caused by RangeError: nobody awaited this');
    },
  );

  it('that post arbitrary messages are ignored', async () => {
    const { run, errors } = createHarness(isolation);
    expect(await run('postJunk')).toMatchObject({ state: 'completed', result: 'done' });
    expect(errors).toEqual([]);
  });

  it('that remove all listeners do not affect the next job', async () => {
    const { run } = createHarness(isolation, { concurrency: 1, timeoutMs: 10_000 });
    const { pid } = (await run('where')).result as { pid: number };
    for (const event of ['message', null]) {
      expect(await run('removeListeners', event)).toMatchObject({ state: 'completed' });
      expect(await run('where')).toMatchObject({ state: 'completed', result: { pid } });
    }
    expect(await run('report')).toMatchObject({ state: 'completed' });
  });

  it('that block forever are killed on timeout, which frees their slot', async () => {
    const { run, worker } = createHarness(isolation, { concurrency: 1 });
    const runaways: unknown[] = [];
    worker.on('runaway', (event) => runaways.push(event));
    const blocked = await run('spin', null, { timeoutMs: 1000 });
    expect(blocked.last.error).toMatchObject({ class: 'JobTimeoutError' });
    expect(await run('double', 1)).toMatchObject({ state: 'completed', result: 2 });
    expect([runaways, worker.runaways()]).toEqual([[], []]);
  });

  it('that block forever are killed when their job is cancelled', async () => {
    const { queue, worker, run } = createHarness(isolation, { concurrency: 1 });
    const { id } = await queue.enqueue('logAndSpin', null);
    await until(async () => (await queue.job(id))?.attemptLog[0]?.lines !== undefined);
    await queue.cancel([id], BY);
    await until(() => worker.running === 0);
    expect(await queue.job(id)).toMatchObject({ state: 'cancelled' });
    expect(await run('double', 1)).toMatchObject({ state: 'completed', result: 2 });
  });

  it('are aborted and their jobs released when the worker closes', async () => {
    const { queue, worker } = createHarness(isolation);
    const { id } = await queue.enqueue('listen', null);
    const { id: stuck } = await queue.enqueue('spin', null);
    await until(async () => (await queue.job(id))?.attemptLog[0]?.lines !== undefined);
    await until(async () => (await queue.job(stuck))?.state === 'leased');
    await worker.close();
    for (const job of [id, stuck]) expect(await queue.job(job)).toMatchObject({ state: 'ready', attempts: 0 });
  });

  it('use no more isolates than the concurrency', async () => {
    const { run, worker } = createHarness(isolation, { concurrency: 2 });
    let most = 0;
    worker.on('completed', () => {
      most = Math.max(most, worker.running);
    });
    const jobs = await Promise.all(Array.from({ length: 8 }, () => run('where')));
    expect(new Set(jobs.map(({ result }) => (result as { pid: number }).pid)).size).toBeLessThanOrEqual(2);
    expect(most).toBeLessThanOrEqual(2);
  });

  it('in a file that fails to load fail every attempt with that error', async () => {
    for (const [file, error] of [
      ['broken.mjs', { class: 'SyntaxError', message: 'this module does not load' }],
      ['missing.mjs', { message: expect.stringContaining('missing.mjs') }],
    ] as const) {
      const { run } = createHarness(isolation, { file: new URL(`handlers/${file}`, import.meta.url) });
      for (let attempt = 0; attempt < 2; attempt++) {
        expect(await run('any')).toMatchObject({ state: 'scheduled', last: { error } });
      }
    }
  });

  it('can be a single function or a CommonJS module, and can export close', async () => {
    const { run } = createHarness(isolation, {
      file: new URL('handlers/one.cjs', import.meta.url),
      concurrency: 1,
    });
    expect([(await run('a')).result, (await run('b')).result]).toEqual(['a 1', 'b 2']);
    const closing = createHarness(isolation, { file: new URL('handlers/closing.mjs', import.meta.url) });
    const file = join(scratchDirectory(), 'closed');
    await closing.run('any', file);
    await closing.worker.close();
    expect(readFileSync(file, 'utf8')).toBe('closed');
  });

  it('keep the other data of a result that has a stream', async () => {
    const { run, errors } = createHarness(isolation);
    expect(await run('withStream')).toMatchObject({ state: 'completed', result: { size: 4 } });
    expect(errors).toEqual([]);
  });

  it('complete even if their result cannot be transferred', async () => {
    const { run, errors } = createHarness(isolation);
    const job = await run('function');
    expect(job).toMatchObject({ state: 'completed' });
    expect(job.result).toBeUndefined();
    expect(errors).toEqual([expect.objectContaining({ code: 'PAYLOAD_UNSUPPORTED', path: 'result' })]);
    expect(String(errors[0])).toContain('result is a function, which JSON cannot hold. Convert it first.');
  });

  it('for some names leave the other names to the worker', async () => {
    const handlers = { here: () => process.pid };
    const { run, queue } = createHarness(isolation, { names: ['double'], handlers });
    expect(await run('here')).toMatchObject({ result: process.pid });
    expect(await run('double', 4)).toMatchObject({ result: 8 });
    const { id } = await queue.enqueue('where', null);
    await run('here');
    expect((await queue.job(id))?.state).toBe('ready');
  });
});

describe('handlers in a thread', LONG, () => {
  it("complete even if their result is too deep for the main thread's stack", async () => {
    const { run, errors } = createHarness('thread');
    const job = await run('deep', 5000);
    expect(job).toMatchObject({ state: 'completed' });
    expect(job.result).toBeUndefined();
    expect(errors).toEqual([expect.objectContaining({ code: 'PAYLOAD_UNSUPPORTED', path: 'result' })]);
  });

  it('fail immediately when a message to them cannot be read', async () => {
    const { run } = createHarness('thread');
    const { last } = await run('unreadable');
    expect(last.error).toMatchObject({ class: 'IsolateEndedError' });
    expect(last.error?.message).toContain('caused by it cannot be read');
  });
});

describe('handlers in a process', LONG, () => {
  it('do not crash the application with a result that is too deep to deserialize', async () => {
    const { run } = createHarness('process');
    for (const levels of [2000, 2500, 3000]) expect(await run('chain', levels)).toMatchObject({ state: 'completed' });
  });

  it('do not crash the application with progress that is valid only as JSON', async () => {
    const { run } = createHarness('process');
    expect((await run('summarizedProgress')).last).toMatchObject({ outcome: 'completed', progress: '"much"' });
  });

  it.each(['SIGINT', 'SIGTERM'])(
    'keep running after %s, which is sent to all processes of a service',
    async (signal) => {
      const { run } = createHarness('process');
      expect(await run('outlastSignal', signal)).toMatchObject({ state: 'completed', attempts: 1 });
    },
  );

  it.each(['SIGKILL', 'SIGSEGV'])('killed by %s fail only their own attempt', async (signal) => {
    const { run } = createHarness('process');
    const killed = await run('signal', signal);
    expect(killed).toMatchObject({ state: 'scheduled', attempts: 1, last: { outcome: 'failed' } });
    expect(killed.last.error?.message).toContain(`was killed by ${signal}`);
    expect(await run('double', 2)).toMatchObject({ state: 'completed', result: 4 });
  });
});

describe('options', () => {
  it.each([
    [{ isolation: 'thread', file: './relative.js' }, 'file must be'],
    [{ isolation: 'thread' }, 'file must be'],
    [{ isolation: 'fiber', file: ALL }, 'isolation must be'],
    [{ file: ALL }, 'isolation must be'],
    [{ isolation: 'thread', file: ALL, handler: () => {} }, 'handler and file are both set'],
  ])('%o are rejected', async (options, message) => {
    const store = { capabilities: {} } as unknown as LogStore; // never called
    const given = { store, queue: 'work', ...options } as unknown as StartWorkerOptions; // deliberately invalid
    expect(() => createWorker(given)).toThrow(message);
  });
});
