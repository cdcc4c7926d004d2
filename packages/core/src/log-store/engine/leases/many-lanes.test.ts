import { SeededRandom } from '@holdfast/testing';
import { afterEach, expect, it, vi } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { setLimits } from '../../../../test/log-store/model/limit-harness.js';
import { GroupLanes } from '../../state/groups/group-lanes.js';
import { ReadyJobs } from '../../state/scheduling/ready-jobs.js';
import type { ClaimedJob, EngineClaim } from '../engine-calls.js';

afterEach(() => {
  vi.restoreAllMocks();
});

const seed = Number(process.env.HOLDFAST_SEED ?? Date.now() % 2 ** 31);
const newHarness = () => new EngineHarness({ segmentBytes: 16 * 1024 * 1024 });
const job = (name: string, group?: string, priority = 0) => ({ shape: { ...SHAPE, name, priority }, group });
const orders = (count: number, group?: string) => Array.from({ length: count }, (_, at) => job(`order-${at}`, group));
const idsOf = (jobs: readonly ClaimedJob[] | undefined) => jobs?.map(({ id }) => id);

/** Counts how often `work` reads the jobs of a lane or a row of a group. */
function stepsOf(work: () => void): number {
  const spies = [
    vi.spyOn(ReadyJobs.prototype, 'top', 'get'),
    vi.spyOn(ReadyJobs.prototype, 'visitDown'),
    vi.spyOn(GroupLanes.prototype, 'firstJob'),
  ];
  work();
  const steps = spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
  vi.restoreAllMocks();
  return steps;
}

it.each([undefined, 'tenant'])('visits few of 3,000 names in each call (group: %s)', (group) => {
  const harness = newHarness();
  const [firstId] = harness.enqueue(...orders(3000, group));
  // Replay gives no name a row of its own, whereas the first names of a queue get one.
  harness.reopen('closed');
  const calls: Record<string, () => unknown> = {
    'the summary of the queue': () => harness.engine.queues(),
    'the details of an early job': () => harness.job(firstId! + 3),
    'a claim for the other names': () => harness.claim({ limit: 1, exceptNames: ['order-0'] }),
    'a claim for one name': () => harness.claim({ limit: 1, names: ['order-2000'] }),
    'a claim for all names': () => harness.claim({ limit: 1 }),
  };
  for (const [name, call] of Object.entries(calls)) {
    const steps = stepsOf(() => expect(call(), name).not.toEqual([]));
    expect(steps, name).toBeLessThan(300);
  }
});

it(`finds the oldest job, and counts the jobs ahead, among many lanes (seed ${seed})`, () => {
  const random = new SeededRandom(seed);
  const harness = newHarness();
  const jobs: { id: number; priority: number; atMs: number }[] = [];
  for (let step = 0; step < 300; step++) {
    harness.advance(random.below(3));
    const priority = random.below(3);
    const [id] = harness.enqueue(job(`n${random.below(60)}`, undefined, priority));
    jobs.push({ id: id!, priority, atMs: harness.clock.now() });
    const changed = random.pick(jobs);
    changed.priority = random.below(step % 10 === 0 ? 5 : 3);
    harness.act({ kind: 'reprioritise', priority: changed.priority }, harness.ids(changed.id));
    jobs.sort((one, other) => one.priority - other.priority || one.id - other.id);
    expect(harness.engine.queues()[0]!.oldestReadyAtMs).toBe(Math.min(...jobs.map(({ atMs }) => atMs)));
    const ahead = random.below(jobs.length);
    expect(harness.job(jobs[ahead]!.id)!.ahead?.value).toBe(ahead);
    const exceptNames = Array.from({ length: 30 }, () => `n${random.below(60)}`);
    if (step % 2 === 0) continue;
    const next = jobs.findIndex(({ id }) => !exceptNames.includes(harness.job(id)!.name));
    const expected = next < 0 ? [] : [jobs.splice(next, 1)[0]!.id];
    expect(idsOf(harness.claim({ exceptNames, limit: 1 }))).toEqual(expected);
  }
});

it.each([false, true])(
  `starts grouped jobs in the same order if names are mixed (ordered: %s, seed ${seed})`,
  (ordered) => {
    const random = new SeededRandom(seed);
    const [plain, mixing] = [orders(300).map(() => job('order')), orders(300)].map((earlierJobs) => {
      const harness = newHarness();
      setLimits(harness, { kind: 'groups', queue: 'mail' }, { declared: { ordered } });
      harness.enqueue(...earlierJobs.map((earlier) => ({ ...earlier, delayMs: 3_600_000 })));
      return harness;
    }) as [EngineHarness, EngineHarness];
    const inBoth = <Result>(call: (harness: EngineHarness) => Result): Result => {
      const result = call(plain);
      expect(call(mixing)).toEqual(result);
      return result;
    };
    const ids: number[] = [];
    let started = 0;
    for (let step = 0; step < 400; step++) {
      // A name that a claim has listed is never mixed again, so the names keep changing.
      const name = () => `n${(step >> 3) + random.below(6)}`;
      const added = [0, 1].map(() => job(name(), random.pick(['a', 'b', 'c', undefined]), random.below(2)));
      ids.push(...inBoth((harness) => harness.enqueue(...added)));
      const [id, priority] = [random.pick(ids.slice(-20)), random.below(2)];
      const action = random.below(4) === 0 ? 'remove' : ({ kind: 'reprioritise', priority } as const);
      for (const harness of [plain, mixing]) harness.act(action, harness.ids(id));
      const lists = random.pick<Partial<EngineClaim>>([{}, {}, { names: [name()] }, { exceptNames: [name()] }]);
      const limit = 1 + random.below(3);
      started += inBoth((harness) => {
        const jobs = harness.claim({ ...lists, limit });
        if (jobs.length > 0) harness.ack(...jobs);
        return idsOf(jobs)!;
      }).length;
    }
    expect(started).toBeGreaterThan(200);
  },
);

it('serves a waiting claim for one name in a queue that mixes the others', () => {
  const harness = newHarness();
  harness.enqueue(...orders(300, 'tenant'));
  const { result } = harness.startClaim({ names: ['awaited'], waitMs: 1000 });
  const [, awaited] = harness.enqueue(job('other', 'tenant'), job('awaited', 'tenant'));
  expect(idsOf(result.value)).toEqual([awaited]);
});
