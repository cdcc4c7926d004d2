import 'reflect-metadata';
import { getQueueToken, HoldfastModule, logStore, Process, Processor, Scheduled } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileScript } from './compile-program.js';
import { postgresOutbox } from './outbox-databases.js';
import { temporaryDirectory } from './temporary-directory.js';

const MINUTE = 60_000;
const START_MS = Date.UTC(2027, 2, 1, 2);
const POSTGRES_PACKAGE = new URL('../../store-postgres/dist/index.js', import.meta.url).href;

const script = await compileScript('failing-app.ts');

it('carries an application with the default options through an outage of two hours', async () => {
  const done = [];
  const minute = () => (jobs.now - START_MS) / MINUTE;
  function call({ name, payload }) {
    if (minute() < 120 || payload === 'bad') throw new Error('Status 503');
    done.push({ name, payload, minute: minute() });
  }
  @Processor('shop')
  class Shop {
    @Process('minutely')
    @Scheduled({ cron: '* * * * *' })
    minutely(job) {
      call(job);
    }

    @Process('nightly')
    @Scheduled({ cron: '0 3 * * *' })
    nightly(job) {
      call(job);
    }

    @Process()
    other(job) {
      call(job);
    }
  }
  const errors = [];
  const imports = [
    HoldfastModule.forRoot({ store: logStore() }),
    HoldfastModule.registerQueue({ name: 'shop', groups: { ordered: true, onDead: 'continue' } }),
    HoldfastTestingModule.forRoot({ now: START_MS }),
  ];
  const app = await Test.createTestingModule({ imports, providers: [Shop] }).compile();
  app.useLogger({ log() {}, warn() {}, error: (line) => errors.push(line) });
  onTestFinished(() => app.close().finally(() => app.useLogger(false)));
  await app.init();
  const [queue, jobs] = [app.get(getQueueToken('shop')), app.get(HoldfastTesting)];

  const stale = await queue.enqueue('code', 'stale', { expiresInMs: 5 * MINUTE });
  await jobs.advance(117 * MINUTE);
  await queue.enqueue('code', 'fresh', { expiresInMs: 5 * MINUTE });
  const bad = await queue.enqueue('entry', 'bad', { group: 'account', retryForMs: 10 * MINUTE });
  await queue.enqueue('entry', 'next', { group: 'account' });
  await jobs.advance(63 * MINUTE);

  const minutesOf = (name) => done.filter((job) => job.name === name).map(({ minute }) => minute);
  expect(minutesOf('minutely')).toEqual(Array.from({ length: 61 }, (_, index) => 120 + index));
  expect((await queue.getSchedule('minutely')).counts.skipped).toBe(0);
  expect(minutesOf('nightly')).toHaveLength(1);
  expect(done.filter(({ payload }) => payload !== null)).toEqual([
    { name: 'code', payload: 'fresh', minute: expect.toSatisfy((at) => at < 122) },
    { name: 'entry', payload: 'next', minute: expect.toSatisfy((at) => at > 126 && at < 127) },
  ]);
  const dead = 'is dead and will not be retried, because';
  expect(errors).toEqual(
    expect.arrayContaining([
      `Job ${stale.id} (shop/code) ${dead} a retry would have started after its expiry (maxAttemptsWhenLate): Error: Status 503`,
      `Job ${bad.id} (shop/entry) ${dead} its time for retries would have been exceeded (retryForMs): Error: Status 503`,
      expect.stringContaining(`(shop/minutely) ${dead} its schedule would have lost a tick (maxAttemptsWhenLate)`),
    ]),
  );
});

it.for(['the log', 'PostgreSQL'])(
  'ends a job after it has killed five processes, on %s',
  { timeout: 120_000 },
  async (store, { skip }) => {
    const database = store === 'PostgreSQL' ? await postgresOutbox() : undefined;
    skip(typeof database === 'string', database);
    const POSTGRES_OPTIONS = database && JSON.stringify(database.storeOptions);
    const environment = { QUEUE_DIRECTORY: temporaryDirectory(), POSTGRES_OPTIONS, POSTGRES_PACKAGE };
    expect(await new ChildProgram(script, { ...environment, IS_FIRST: '1' }).ended).toBe(0);
    const runs = [];
    do runs.push(new ChildProgram(script, environment));
    while ((await runs.at(-1).ended) === 'SIGKILL' && runs.length < 8);
    const lines = runs.flatMap(({ lines }) => lines);
    expect(runs).toHaveLength(6);
    // A code that no process has started in time is cancelled.
    const code = expect.stringMatching(/dead|cancelled/);
    const states = JSON.parse(lines.find((line) => line.startsWith('{')));
    expect(states).toEqual({ poison: 'dead', innocent: 'completed', code, bad: 'dead', next: 'completed' });
    expect(lines.filter((line) => line.includes('maxCrashes'))).toEqual([
      expect.stringMatching(
        /shop\/render.*5 crashes in a row interrupted it \(maxCrashes\): (ProcessEnded|LeaseExpired)/,
      ),
    ]);
  },
);
