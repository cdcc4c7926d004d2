import { Snooze } from '@holdfast/contract';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Limits } from '../../queue-settings/limits/limits.js';
import { pause } from '../../runtime/delays.js';
import { Worker } from '../worker.js';

const JOB = { queue: 'pdf', name: 'render', payload: 'null', maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 0 } };
const FOUR_CRASHES = Array(4).fill('crash');

let clock: VirtualClock;
let store: MemoryStore;
let warnings: string[];
/** Functions that finish the running handlers, by job id. */
let running: Map<string, () => void>;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  warnings = [];
  running = new Map();
  Object.assign(backgroundTasksOf(store).logger, { warn: (line) => warnings.push(line) });
});

/** Enqueues jobs whose attempts have ended in these ways. No other job of their queue may be ready. */
async function add(count, endings, fields = {}) {
  const job = { ...JOB, ...fields };
  const ids = (await store.enqueue(Array(count).fill(job))).map(({ id }) => id);
  for (const ending of endings) {
    const leases = await store.claim({ queues: [job.queue], limit: count, leaseMs: 100, worker: 'earlier' });
    if (ending.startsWith('long')) {
      await store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 700_000 })));
      await clock.advance(ending === 'long crash' ? 700_000 : 600_000);
    }
    if (ending.endsWith('release')) await store.release(leases.map(({ id, token }) => ({ id, token })));
    const error = { class: 'Error', message: 'no' };
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    if (ending === 'failure') await store.fail(leases.map(({ id, token }) => ({ id, token, error, then: 'backoff' })));
    await clock.advance(1000);
  }
  return ids;
}

const handler = ({ id }) => new Promise((finish) => running.set(id, finish)).finally(() => running.delete(id));

async function start(options = {}) {
  const common = { store, queue: 'pdf', name: 'w', clock, handler, graceMs: 0, maxCrashes: null };
  const worker = new Worker({ ...common, ...options }).start();
  onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
  await settled();
  return worker;
}

const stored = (ids) => Promise.all(ids.map((id) => store.job(id)));

it.each([
  [['crash', 'crash'], 3, 1],
  [['crash', 'crash'], 5, 3],
  [['crash', 'crash', 'crash'], null, 3],
  [['failure', 'crash'], 3, 1],
  [['crash'], 2, 1],
  [['crash'], 5, 3],
  [['crash', 'failure', 'crash'], 5, 3],
  [['crash', 'crash', 'failure'], 4, 3],
  [FOUR_CRASHES, null, 1],
  [FOUR_CRASHES, 10, 1],
  [['crash', 'failure', 'crash', 'crash', 'crash'], 10, 3],
])('after %j with %j attempts, runs %i of 3 jobs at once', async (endings, maxAttempts, count) => {
  await add(3, endings, { maxAttempts });
  await start();
  expect(running.size).toBe(count);
});

it.each([
  [Array(4).fill('long crash'), 3],
  [[...FOUR_CRASHES, 'long release'], 3],
  [['crash', 'crash', 'long release', 'crash', 'crash'], 3],
  [['crash', 'crash', 'release', 'crash', 'crash', 'release'], 1],
  [['long crash', 'crash', 'crash', 'crash'], 1],
])('counts crashes only if the jobs ran briefly in between: after %j, runs %i of 3', async (endings, count) => {
  await add(3, endings, { maxAttempts: null });
  await start();
  expect(running.size).toBe(count);
});

it('goes by the number of crashes if it cannot read the history', async () => {
  await add(3, FOUR_CRASHES, { maxAttempts: null });
  await start({ store: storeView(store, { job: () => Promise.reject(new Error('no')) }) });
  expect(running.size).toBe(1);
});

it('leaves the first turn to the suspect with fewer crashes, even if its worker claims later', async () => {
  const cause = await add(1, ['crash', ...FOUR_CRASHES], { maxAttempts: null });
  const healthy = await add(1, FOUR_CRASHES, { maxAttempts: null, queue: 'mail' });
  await start();
  await start({ queue: 'mail' });
  expect([...running.keys()]).toEqual(healthy);
  running.get(healthy[0])();
  await clock.advance(2000);
  expect([...running.keys()]).toEqual(cause);
});

it('starts a suspect with attempts left in a chunk of its own, without waiting for more jobs', async () => {
  const [first] = await add(3, FOUR_CRASHES, { maxAttempts: 10 });
  await start({ chunks: { render: { size: 3, waitMs: 60_000, handler: (jobs) => jobs.map(handler) } } });
  expect([...running.keys()]).toEqual([first]);
});

it('does not count the waits of suspects against a rate', async () => {
  await new Limits(store).declare({ queues: { pdf: { limits: { rate: { max: 20, perMs: 3_600_000 } } } } });
  const ids = await add(10, ['crash'], { maxAttempts: 2 });
  await start({ handler: () => pause(clock, 200) });
  await clock.advance(60_000);
  expect((await stored(ids)).map(({ state }) => state)).toEqual(Array(10).fill('completed'));
});

it('lets suspects wait in the store without using an attempt, while other jobs go on', async () => {
  const [first, ...others] = await add(3, ['crash', 'crash']);
  const ordinary = await add(2, []);
  await start();
  await clock.advance(60_000);
  expect([...running.keys()]).toEqual([first, ...ordinary]);
  expect(await stored(others)).toMatchObject(Array(2).fill({ state: 'scheduled', attempts: 2 }));
  expect(warnings).toEqual([expect.stringContaining(`Job ${first} (pdf/render) starts attempt 3`)]);
  expect(warnings[0]).not.toContain('likely cause');
  for (let left = 3; left > 0; left--) {
    expect(running.size).toBe(3);
    [...running].find(([id]) => !ordinary.includes(id))[1]();
    await clock.advance(60_000);
  }
  expect(await stored(others)).toMatchObject(Array(2).fill({ state: 'completed', attempts: 3 }));
});

it('stores the releases before any job of the claim starts', async () => {
  await add(2, ['crash', 'crash']);
  await add(1, []);
  let respond = () => {};
  const release = (items) => new Promise((resolve) => (respond = () => resolve(store.release(items))));
  await start({ store: storeView(store, { release }) });
  expect(running.size).toBe(0);
  respond();
  await settled();
  expect(running.size).toBe(2);
});

it('runs one suspect for all workers of a store, and the next when its worker has closed', async () => {
  await add(1, ['crash', 'crash']);
  const [other] = await add(1, ['crash', 'crash'], { queue: 'mail' });
  const worker = await start();
  await start({ queue: 'mail' });
  expect(running.has(other)).toBe(false);
  await Promise.all([worker.close(), clock.advance(3000)]);
  expect(running.has(other)).toBe(true);
});

it('lets another worker run a suspect whose worker was paused during the claim', async () => {
  const [id] = await add(1, ['crash', 'crash']);
  let respond = () => {};
  const responded = new Promise((resolve) => (respond = resolve));
  const claim = (request) => store.claim(request).finally(() => responded);
  const paused = await start({ store: storeView(store, { claim }) });
  paused.concurrency = 0;
  respond();
  await settled();
  expect(running.size).toBe(0);
  await start();
  expect([...running.keys()]).toEqual([id]);
});

it('does not let a suspect that never ends hold up the others for long, or fill their history', async () => {
  const [, second] = await add(2, ['crash', 'crash']);
  await start();
  await clock.advance(599_000);
  expect(running.size).toBe(1);
  await clock.advance(31_000);
  expect(running.size).toBe(2);
  expect((await store.job(second)).attemptLog.length).toBeLessThan(45);
});

it.each([
  [5, 3],
  [3, 1],
])('keeps chunks together until the last of %i attempts', async (maxAttempts, count) => {
  await add(3, ['crash', 'crash'], { maxAttempts });
  await start({ chunks: { render: { size: 3, handler: (jobs) => jobs.map(handler) } } });
  expect(running.size).toBe(count);
});

it('leaves no claim waiting in a log while a suspect runs', async () => {
  const [id] = await add(1, ['crash', 'crash']);
  Object.assign(store.capabilities, { hasOwnThread: true });
  const waiting = new Set();
  const claim = (request) => {
    if (request.waitMs > 0) waiting.add(request);
    return store.claim(request).finally(() => waiting.delete(request));
  };
  await start({ store: storeView(store, { claim }), queue: 'mail' });
  await start({ store: storeView(store, { claim }) });
  await add(1, [], { queue: 'mail' });
  await clock.advance(50);
  expect([running.size, waiting.size]).toEqual([2, 0]);
  running.get(id)();
  await clock.advance(50);
  expect(waiting.size).toBe(2);
});

describe('waiting suspects', () => {
  const BY = { actor: 'ada' };
  const statesOf = async (ids) => (await stored(ids)).map(({ state }) => state);
  const brief = () => pause(clock, 5);

  async function finish(id) {
    running.get(id)();
    await settled();
  }

  it.each(['memory', 'log'])('start as soon as the one before them ends, and leave no timer: %s', async (kind) => {
    Object.assign(store.capabilities, { kind });
    const ids = await add(30, ['crash', 'crash']);
    const worker = await start();
    for (const id of ids) {
      expect([...running.keys()]).toEqual([id]);
      await finish(id);
    }
    await worker.close();
    await store.close();
    expect(clock.timers).toBe(0);
  });

  it('keep being woken if another process claims them', async () => {
    const ids = await add(30, ['crash', 'crash']);
    await start({ handler: brief });
    const elsewhere = vi.fn(brief);
    // Unlike a view, it shares none of the state that a process keeps for a store.
    const other = new Proxy({}, { get: (_, name) => store[name]?.bind?.(store) ?? store[name] });
    Object.assign(backgroundTasksOf(other).logger, { warn() {} });
    await start({ store: other, handler: elsewhere });
    await clock.advance(1000);
    expect(elsewhere).toHaveBeenCalled();
    expect(await statesOf(ids)).toEqual(Array(30).fill('completed'));
  });

  it('do not wait for long behind one whose queue is paused', async () => {
    const [first] = await add(2, ['crash', 'crash']);
    const [other] = await add(1, ['crash', 'crash'], { queue: 'mail' });
    await start();
    await start({ queue: 'mail' });
    await store.pause('pdf', BY);
    await finish(first);
    await clock.advance(2000);
    expect([...running.keys()]).toEqual([other]);
  });

  it('keep their times and their order after "Run now"', async () => {
    const [first, ...others] = await add(20, ['crash', 'crash']);
    await start();
    const times = async () => (await stored(others)).map(({ runAtMs }) => runAtMs);
    const before = await times();
    await clock.advance(500);
    await store.runNow({ ids: others.toReversed() }, BY);
    await settled();
    expect(await times()).toEqual(before);
    await finish(first);
    expect([...running.keys()]).toEqual([others[0]]);
  });

  it('are skipped if an operator has rescheduled, cancelled or deleted them', async () => {
    const [first, postponed, cancelled, deleted, last] = await add(5, ['crash', 'crash']);
    await start();
    await store.reschedule({ ids: [postponed] }, clock.now() + 3_600_000, BY);
    await store.cancel({ ids: [cancelled] }, BY);
    await store.remove({ ids: [deleted] }, BY);
    await finish(first);
    expect([...running.keys()]).toEqual([last]);
    expect(await statesOf([postponed])).toEqual(['scheduled']);
  });

  it('keep a time that an operator sets while they are being woken', async () => {
    const [first, second] = await add(2, ['crash', 'crash']);
    async function runNow(...call) {
      await store.reschedule({ ids: [second] }, clock.now() + 3_600_000, BY);
      return store.runNow(...call);
    }
    await start({ store: storeView(store, { runNow }) });
    await finish(first);
    expect(await store.job(second)).toMatchObject({ state: 'scheduled', runAtMs: clock.now() + 3_600_000 });
  });

  it('start at their times if they cannot be woken', async () => {
    const ids = await add(3, ['crash', 'crash']);
    await start({ store: storeView(store, { runNow: () => Promise.reject(new Error('no')) }), handler: brief });
    await clock.advance(4005);
    expect(await statesOf(ids)).toEqual(Array(3).fill('completed'));
  });
});

describe('beside jobs that have crashed twice and have attempts left, a suspect', () => {
  async function startAll(options = {}) {
    const [suspect] = await add(1, ['crash', 'crash']);
    const others = await add(2, ['crash', 'crash'], { queue: 'mail', maxAttempts: 5 });
    await start({ queue: ['pdf', 'mail'], ...options });
    return { suspect, others };
  }

  it('starts as soon as they have ended', async () => {
    const { suspect, others } = await startAll();
    expect([...running.keys()]).toEqual(others);
    for (const id of others) {
      expect(running.has(suspect)).toBe(false);
      running.get(id)();
      await settled();
    }
    expect([...running.keys()]).toEqual([suspect]);
  });

  it.each([
    ['run for long', handler],
    ['keep snoozing', () => pause(clock, 700).then(() => Promise.reject(new Snooze(0)))],
  ])('waits for less than 40 seconds if they %s', async (_, other) => {
    const { suspect } = await startAll({ handler: (job) => (job.queue === 'mail' ? other(job) : handler(job)) });
    await clock.advance(40_000);
    expect(running.has(suspect)).toBe(true);
  });
});

describe('after four crashes, jobs that poll', () => {
  const poll = () => pause(clock, 20).then(() => Promise.reject(new Snooze(1000)));

  it.each([5, 10, null])('run together again once each has had a short run, with %j attempts', async (maxAttempts) => {
    const ids = await add(3, FOUR_CRASHES, { maxAttempts });
    const first = await start({ handler: poll });
    await clock.advance(10_000);
    await Promise.all([first.close(), clock.advance(3000)]);
    await start();
    expect(running.size).toBe(3);
    expect((await store.job(ids[0])).runMeta).toEqual({ recoveredAttempt: 5 });
  });

  it.each([
    [10, 3],
    [null, 3],
    [5, 1],
  ])('form chunks again, except on their last attempt: with %j attempts, of %i', async (maxAttempts, size) => {
    await add(3, FOUR_CRASHES, { maxAttempts });
    const sizes = [];
    const handler = (jobs) => sizes.push(jobs.length) && poll();
    await start({ chunks: { render: { size: 3, waitMs: 500, handler } } });
    await clock.advance(10_000);
    expect([sizes[0], sizes.at(-1)]).toEqual([1, size]);
  });
});

describe('maxCrashes', () => {
  /** Runs a process whose store calls stop at a crash. It crashes in a handler that calls `crash`, or after `ms`. */
  async function runProcess(ms, handle, options = {}) {
    let hasCrashed = false;
    const crash = () => {
      hasCrashed = true;
      return new Promise(() => {});
    };
    const call =
      (name) =>
      (first, ...rest) => {
        if (hasCrashed) return new Promise(() => {});
        return name === 'claim'
          ? pause(clock, 500).then(() => (hasCrashed ? crash() : store.claim({ ...first, waitMs: 0 })))
          : store[name](first, ...rest);
      };
    const methods = ['claim', 'ack', 'fail', 'release', 'extend', 'note', 'job'].map((name) => [name, call(name)]);
    const calls = Object.fromEntries(methods);
    const own = storeView(store, calls);
    Object.assign(backgroundTasksOf(own).logger, { warn: (line) => warnings.push(line) });
    const handler = (_, context) => handle(crash, context);
    const worker = new Worker({
      store: own,
      queue: 'pdf',
      name: 'w',
      clock,
      handler,
      leaseMs: 3000,
      maxCrashes: 5,
      ...options,
    });
    worker.on('dead', (event) => deaths.push(event));
    worker.start();
    for (let left = ms; left > 0 && !hasCrashed; left -= 1000) await clock.advance(1000);
    const isKilledByJob = hasCrashed;
    hasCrashed = true;
    await clock.advance(5000);
    void worker.close({ graceMs: 0 });
    return isKilledByJob;
  }

  const hang = () => new Promise(() => {});
  let deaths = [];
  beforeEach(() => {
    deaths = [];
  });

  it.each([
    [2, { maxCrashes: 2 }],
    [5, { maxCrashes: undefined }],
  ])('makes a job dead that has crashed its process %i times, whatever its attempts', async (maxCrashes, options) => {
    const [id] = await add(1, [], { maxAttempts: 100 });
    let crashes = 0;
    while (crashes < 10 && (await runProcess(60_000, (crash) => crash(), options))) crashes++;
    expect([crashes, await store.job(id)]).toMatchObject([
      maxCrashes,
      { state: 'dead', lastError: { class: 'LeaseExpired' } },
    ]);
    const retryLimit = { option: 'maxCrashes', reason: `${maxCrashes} crashes in a row interrupted it` };
    expect(deaths).toMatchObject([{ job: { id, payload: null }, retryLimit }]);
  });

  it('does so for a job whose own log lines fill its history', async () => {
    await add(1, [], { maxAttempts: null });
    const chatter = async (crash, { log }) => {
      for (let line = 0; line < 300; line++) log('working');
      await pause(clock, 1000).then(crash);
    };
    let crashes = 0;
    while (crashes < 10 && (await runProcess(60_000, chatter))) crashes++;
    expect([crashes, deaths.length]).toEqual([5, 1]);
  });

  it.each([
    [
      'saves a new checkpoint',
      8,
      (step, run, work) => step.run('pages', ({ checkpoint }) => checkpoint(run).then(work)),
    ],
    ['completes a step', 8, (step, run, work) => step.run(`page-${run}`, () => {}).then(work)],
    ['repeats its checkpoint', 5, (step, _, work) => step.run('pages', ({ checkpoint }) => checkpoint(1).then(work))],
  ])('lets a job that %s between crashes have %i of 8', async (_, expected, script) => {
    await add(1, [], { maxAttempts: null });
    let crashes = 0;
    const handle = (crash, { step }) => script(step, crashes, () => pause(clock, 2000).then(crash));
    while (crashes < 8 && (await runProcess(60_000, handle))) crashes++;
    expect([crashes, deaths.length]).toEqual([expected, Number(expected === 5)]);
  });

  it('spares a job whose log lines after each checkpoint fill its history', async () => {
    await add(1, [], { maxAttempts: null });
    let crashes = 0;
    const handle = (crash, { step, log }) =>
      step.run('pages', async ({ checkpoint }) => {
        await checkpoint(crashes);
        for (let line = 0; line < 300; line++) log('working');
        await pause(clock, 2000).then(crash);
      });
    while (crashes < 8 && (await runProcess(60_000, handle))) crashes++;
    expect([crashes, deaths]).toEqual([8, []]);
  });

  it('records progress at the next checkpoint if a note has failed, and then no more', async () => {
    const [id] = await add(1, ['crash'], { maxAttempts: null });
    const note = vi.fn((items) => store.note(items)).mockRejectedValueOnce(new Error('No connection.'));
    const handler = (_, { step }) =>
      step.run('pages', async ({ checkpoint }) => {
        await pause(clock, 100);
        for (const page of [1, 2, 3]) await checkpoint(page);
        await hang();
      });
    const worker = await start({ store: storeView(store, { note }), handler, maxCrashes: 5 });
    const onError = vi.fn();
    worker.on('error', onError);
    await clock.advance(1000);
    expect(onError).toHaveBeenCalledOnce();
    expect([note.mock.calls.length, (await store.job(id)).runMeta]).toEqual([
      2,
      { progressAttempt: 2, stepBytes: expect.any(Number) },
    ]);
  });

  it('spares the job of an application that crashes for another reason, for hours', async () => {
    const [id] = await add(1, [], { maxAttempts: null });
    for (let crashes = 0; crashes < 30; crashes++) await runProcess(300_000, hang, { leaseMs: 4000 });
    expect((await store.job(id)).attempts).toBeGreaterThanOrEqual(5);
    expect(warnings).toContainEqual(expect.stringMatching(/waits \d+ s before its next attempt.*maxCrashes/));
    await runProcess(900_000, () => {});
    expect(await store.job(id)).toMatchObject({ state: 'completed' });
  });

  it('spares a job that polls between its crashes', async () => {
    const [id] = await add(1, [], { maxAttempts: null });
    for (let crashes = 0; crashes < 8; crashes++) {
      const handle = vi.fn((crash) => crash()).mockRejectedValueOnce(new Snooze(1000));
      expect(await runProcess(60_000, handle)).toBe(true);
    }
    expect(await store.job(id)).toMatchObject({ state: 'ready', attempts: 8 });
  });

  it('gives a last chance to a job whose crashes no worker with the option has seen', async () => {
    const [id] = await add(1, Array(7).fill('crash'), { maxAttempts: null });
    await runProcess(60_000, () => {});
    expect(await store.job(id)).toMatchObject({ state: 'completed' });
  });

  it.each([1, 21, 2.5, '5'])('rejects %j', (maxCrashes) => {
    expect(() => new Worker({ store, queue: 'pdf', name: 'w', clock, handler, maxCrashes })).toThrow('maxCrashes');
  });
});
