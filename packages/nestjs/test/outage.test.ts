import 'reflect-metadata';
import { defaultCodec, Flows, Queue, startCoordinator, startOutboxRelay } from '@holdfast/core';
import { HoldfastModule, logStore } from '@holdfast/nestjs';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Test } from '@nestjs/testing';
import { expect, it } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileScript } from './compile-program.js';
import { postgresOutbox } from './outbox-databases.js';
import { PAGES, Shop, World } from './programs/outage-shop.js';
import { temporaryDirectory } from './temporary-directory.js';

const MINUTE = 60_000;
const START_MS = Date.UTC(2027, 2, 1, 2);
const ENTRIES = 30;
const POSTGRES_PACKAGE = new URL('../../store-postgres/dist/index.js', import.meta.url).href;
const NEVER = new Promise(() => {});

const script = await compileScript('outage-app.ts', 'outage-shop.ts');

const numbers = (length) => Array.from({ length }, (_, index) => index);
const valuesOf = (effects, kind) => effects.flatMap((line) => line.match(`^${kind} (.*)`)?.[1] ?? []);

/** Starts the shop as a process that can be killed: its timers then never fire, and its calls never reach the store. */
async function startShop({ store, clock, call, errors }) {
  const life = new AbortController();
  const ownClock = {
    now: () => clock.now(),
    monotonicMs: () => clock.monotonicMs(),
    setTimer: (ms, fire) => clock.setTimer(ms, () => life.signal.aborted || fire()),
    clearTimer: (timer) => clock.clearTimer(timer),
  };
  const claim = (request) =>
    store.claim({ ...request, signal: AbortSignal.any([life.signal, request.signal ?? life.signal]) });
  const ownStore = new Proxy(store, {
    get(_, name) {
      if (typeof store[name] !== 'function') return store[name];
      return (...args) => (life.signal.aborted ? NEVER : name === 'claim' ? claim(...args) : store[name](...args));
    },
  });
  const world = {
    call,
    work: (ms) => new Promise((done) => ownClock.setTimer(ms, done)),
    kill() {
      life.abort();
      return NEVER;
    },
  };
  // The testing module cannot lose a process, so this takes its place.
  const overrides = {
    clock: ownClock,
    schedulerOptions: { clock: ownClock },
    openStore: async () => ownStore,
    storeForWorkers: () => ownStore,
    createFlows: () => new Flows({ store: ownStore, clock: ownClock }),
    configure: () => startCoordinator({ store: ownStore, clock: ownClock }),
    runHook: (_name, hook) => hook(),
    afterRootCreated() {},
    afterWorkersStart() {},
  };
  const provide = 'HoldfastTestingModule';
  const imports = [
    HoldfastModule.forRoot({ store: logStore() }),
    HoldfastModule.registerQueue({ name: 'shop', groups: { ordered: true } }),
    { module: class {}, global: true, providers: [{ provide, useValue: overrides }], exports: [provide] },
  ];
  const providers = [Shop, { provide: World, useValue: world }];
  const app = await Test.createTestingModule({ imports, providers }).compile();
  app.useLogger({ log() {}, warn() {}, error: (line) => life.signal.aborted || errors.push(line) });
  await app.init();
  return life;
}

it('carries a shop with the default options through an outage of two hours and five crashes', async () => {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = new Queue('shop', { store });
  const minute = () => (clock.now() - START_MS) / MINUTE;
  const [effects, errors] = [[], []];
  function call(effect) {
    if (minute() < 120) throw new Error('Status 503');
    effects.push(effect);
  }
  const start = () => startShop({ store, clock, call, errors });
  let life = await start();
  let kills = 0;
  async function runUntil(endMinute) {
    while (minute() < endMinute) {
      await clock.advance(10_000);
      if (life.signal.aborted) [life, kills] = [await start(), kills + 1];
    }
  }

  const options = JSON.stringify({ group: 'account' });
  const rows = numbers(ENTRIES).map((n) => ({ requestId: `row ${n}`, name: 'entry', payload: `${n}`, options }));
  const outbox = {
    codec: defaultCodec,
    async carry(rowsMax, enqueue) {
      if (rows.length > 0) await enqueue(rows.slice(0, rowsMax));
      return rows.splice(0, rowsMax).length;
    },
    async retryRefused() {},
  };
  const relay = startOutboxRelay({ queue, outbox, clock, onError: (error) => errors.push(error.message) });
  const stale = await queue.enqueue('code', 'stale', { expiresInMs: 5 * MINUTE });
  const healthy = [await queue.enqueue('import', null), await queue.enqueue('return', 'c-1')];
  await runUntil(30);
  await queue.send({ key: 'c-1' }, 'approved', null);
  const poison = await queue.enqueue('render', 'poison', { maxAttempts: 100 });
  healthy.push(await queue.enqueue('render', 'innocent', { retryForMs: 10_000 }));
  await runUntil(118);
  healthy.push(await queue.enqueue('code', 'fresh', { expiresInMs: 5 * MINUTE }));
  await runUntil(190);
  life.abort();
  await relay.close();

  for (const { id } of healthy) expect(await queue.job(id)).toMatchObject({ state: 'completed' });
  expect(valuesOf(effects, 'code')).toEqual(['fresh']);
  expect(valuesOf(effects, 'entry').map(Number)).toEqual(numbers(ENTRIES));
  expect(valuesOf(effects, 'page').map(Number)).toEqual(numbers(PAGES));
  expect([valuesOf(effects, 'refund'), valuesOf(effects, 'nightly')]).toEqual([['c-1'], ['report']]);
  const ticks = valuesOf(effects, 'minutely').map((ms) => (ms - START_MS) / MINUTE);
  expect(ticks).toEqual(numbers(71).map((n) => 120 + n));
  expect(kills).toBe(5);
  const dead = 'is dead and will not be retried, because';
  expect(errors).toEqual(
    expect.arrayContaining([
      expect.stringContaining(`${stale.id} (shop/code) ${dead} a retry would have started after its expiry`),
      expect.stringContaining(`${poison.id} (shop/render) ${dead} 5 crashes in a row interrupted it`),
      expect.stringContaining(`(shop/minutely) ${dead} its schedule would have lost a tick`),
    ]),
  );
  expect(errors.filter((line) => !/shop\/(code|render|minutely)/.test(line))).toEqual([]);
});

it.for(process.env.HOLDFAST_TEST_FULL ? ['the log', 'PostgreSQL'] : ['the log'])(
  'carries the shop through an outage and five real kills, on %s',
  { timeout: 120_000 },
  async (store, { skip }) => {
    const database = await postgresOutbox();
    skip(typeof database === 'string', database);
    const last = { dedupe: { key: 'last entry', until: 'deleted' } };
    const entry = (n) => ({ name: 'entry', payload: n, options: { group: 'account', ...(n === ENTRIES - 1 && last) } });
    await database.place(numbers(ENTRIES).map(entry), 'COMMIT');
    const environment = {
      ...(store === 'the log' && { QUEUE_DIRECTORY: temporaryDirectory() }),
      POSTGRES_OPTIONS: JSON.stringify(database.storeOptions),
      POSTGRES_PACKAGE,
      MINUTELY: '* * * * * *',
    };
    expect(await new ChildProgram(script, environment).ended).toBe(0);
    const OUTAGE_ENDS_AT_MS = String(Date.now() + 5000);
    const runs = [];
    do {
      // This saves the wait for a killed process's leases. Short leases would not do: a worker that cannot read a job's
      // history within a sixth of the lease gives the job another chance. The lock waits for a claim in progress.
      if (store === 'PostgreSQL') await database.query(`LOCK lease; UPDATE lease SET deadline_ms = ${Date.now()}`);
      runs.push(new ChildProgram(script, { ...environment, OUTAGE_ENDS_AT_MS }));
    } while ((await runs.at(-1).ended) === 'SIGKILL' && runs.length < 8);

    const lines = runs.flatMap(({ lines }) => lines);
    expect(runs).toHaveLength(6);
    expect(JSON.parse(lines.find((line) => line.startsWith('{')))).toEqual({
      poison: 'dead',
      // A code that no process has started in time is cancelled.
      stale: expect.stringMatching(/dead|cancelled/),
      innocent: 'completed',
      import: 'completed',
      'c-1': 'completed',
      'last entry': 'completed',
    });
    // A kill can repeat the work that it interrupts.
    const doneOf = (kind) => valuesOf(lines, kind).filter((value, index, all) => value !== all[index - 1]);
    expect([doneOf('code'), doneOf('refund')]).toEqual([['fresh'], ['c-1']]);
    expect(doneOf('entry').map(Number)).toEqual(numbers(ENTRIES));
    expect(doneOf('page').map(Number)).toEqual(numbers(PAGES));
    expect(valuesOf(runs.at(-1).lines, 'minutely')).not.toEqual([]);
    expect(lines.filter((line) => line.includes('maxCrashes'))).toEqual([
      expect.stringMatching(
        /shop\/render.*5 crashes in a row interrupted it \(maxCrashes\): (ProcessEnded|LeaseExpired)/,
      ),
    ]);
  },
);
