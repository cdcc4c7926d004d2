import { type StorageReport, StoreFailedError, StoreFullError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { DAY_MS, START_MS, withCommit } from '../../../test/schedules/schedule-fixture.js';
import { IncidentRecorder } from './incident-recorder.js';
import { INCIDENT_KINDS, INCIDENTS_KEPT, readIncidents, readLeaseExpiries } from './incident-table.js';
import { endOnLog } from './presence.js';

function setUp() {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const recorder = (pid: number, through = store) =>
    new IncidentRecorder({ store: through, clock, id: `id${pid}`, process: { pid, host: 'web' }, maxAgeMs: DAY_MS });
  async function run(seconds: number, ...recorders: IncidentRecorder[]) {
    for (let elapsed = 0; elapsed < seconds; elapsed += 10) {
      await clock.advance(10_000);
      await Promise.all(recorders.map((each) => each.record()));
    }
  }
  async function abandon(count: number, queue = 'mail') {
    await store.enqueue(Array.from({ length: count }, () => ({ queue, name: 'send', payload: '', maxAttempts: 1 })));
    return store.claim({ queues: [queue], worker: 'stuck', limit: count, leaseMs: 1000 });
  }
  const all = async () => (await Promise.all(INCIDENT_KINDS.map((kind) => readIncidents(store, kind)))).flat();
  const summary = async () => (await all()).map(({ kind, process }) => `${kind} ${process?.pid}`).sort();
  return { clock, store, recorder, run, abandon, all, summary };
}

it('records a silent process as crashed once, and retracts that if it was only frozen', async () => {
  const { recorder, run, summary } = setUp();
  const [first, second, silent] = [recorder(1), recorder(2), recorder(3)];
  await run(120, first, second, silent);
  await run(60, first, second);
  expect(await summary()).toEqual(['crashed 3', 'started 1', 'started 2', 'started 3']);
  await silent.record(true);
  await run(120, first, second);
  expect(await summary()).toEqual(['started 1', 'started 2', 'started 3', 'stopped 3']);
});

it('records a full disk once when there is space again, and takes no process for crashed', async () => {
  const { store, recorder, run } = setUp();
  let isFull = false;
  const filling = withCommit(store, async (change) => {
    expect(change.essential).toBeUndefined();
    if (isFull) throw new StoreFullError('test', undefined);
    return store.commit(change);
  });
  const [first, second] = [recorder(1, filling), recorder(2, filling)];
  await run(10, first, second);
  isFull = true;
  await run(300, first, second);
  isFull = false;
  await run(20, first);
  expect(await readIncidents(store, 'crashed')).toEqual([]);
  await run(20, first, second);
  expect(await readIncidents(store, 'diskFull')).toMatchObject([
    { atMs: START_MS + 30_000, untilMs: START_MS + 320_000 },
  ]);
});

it('stores nothing twice if every response is lost', async () => {
  const { clock, store, recorder, abandon, all } = setUp();
  const lose = (change) => store.commit(change).then(() => Promise.reject(new StoreFailedError('unknown', 'Lost.')));
  const lossy = recorder(1, withCommit(store, lose));
  const [{ id }] = await abandon(1);
  for (let pass = 0; pass < 6; pass++) {
    await lossy.record().catch((error) => expect(error).toBeInstanceOf(StoreFailedError));
    await clock.advance(10_000);
  }
  expect(await all()).toMatchObject([{ kind: 'started' }, { kind: 'leaseExpired', id, worker: 'stuck' }]);
  expect(await readLeaseExpiries(store)).toEqual(await store.leaseExpiries());
});

it('bounds incidents by number and age, and keeps a crash through a flood of expiries', async () => {
  const { clock, store, recorder, run, abandon, all } = setUp();
  await recorder(3).record();
  const recorders = [recorder(1), recorder(2)];
  await run(60, ...recorders);
  for (let round = 0; round < 7; round++) {
    await abandon(200);
    await run(10, ...recorders);
  }
  expect(await readIncidents(store, 'leaseExpired', { toMs: START_MS + 80_000 })).toEqual([]);
  expect(await readIncidents(store, 'leaseExpired')).toHaveLength(INCIDENTS_KEPT);
  const [newest] = await readIncidents(store, 'leaseExpired', { toMs: START_MS + 100_000, limit: 1 });
  expect(newest.atMs).toBeGreaterThan(START_MS + 90_000);
  expect(await readIncidents(store, 'crashed')).toHaveLength(1);
  await clock.advance(DAY_MS);
  await run(10, ...recorders);
  expect(await all()).toEqual([]);
});

it('dates a crash by when the process was last seen, and says how long nothing ran', async () => {
  const { clock, store, recorder, run } = setUp();
  await recorder(1).record();
  await clock.advance(3_590_000);
  await run(120, recorder(2));
  expect(await readIncidents(store, 'crashed')).toMatchObject([{ lastSeenAtMs: START_MS, downMs: 3_600_000 }]);
});

it('omits the expiries of internal queues', async () => {
  const { store, recorder, run, abandon } = setUp();
  await abandon(1, 'holdfast.operation-runs');
  await run(10, recorder(1));
  expect(await store.leaseExpiries()).toHaveLength(1);
  expect(await readLeaseExpiries(store)).toEqual([]);
});

it.each([
  ['an owner that was killed', true, 'unclean', 2, 2000, 'crashed'],
  ['an owner that closed the log', true, 'clean', 2, 2000, 'stopped'],
  ['an owner whose log a tool has recovered', true, 'clean', 3, 2000, 'crashed'],
  ['a process that may still reconnect', false, 'unclean', 2, 2000, undefined],
  ['a process that never reconnected', false, 'clean', 2, 60_000, 'crashed'],
])('judges %s after a log was reopened', (_title, isOwner, kind, epoch, nowMs, expected) => {
  const presence = { process: { pid: 1, host: 'web' }, seenAtMs: 0, log: { sessions: ['old'], isOwner, epoch: 1 } };
  const report = {
    recovery: { kind, epoch, atMs: 1000 },
    sharing: { processes: [{ id: 'new', ...presence.process }] },
  };
  expect(endOnLog(presence, report as StorageReport, nowMs)).toBe(expected);
});
