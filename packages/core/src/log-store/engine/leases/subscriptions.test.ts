import { SeededRandom } from '@holdfast/testing';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { ShapeTable } from '../../state/jobs/shape-table.js';
import { Lane, LaneHeap } from '../../state/scheduling/lane.js';
import type { ClaimedJob } from '../engine-calls.js';
import { Subscription } from './subscription.js';

afterEach(() => {
  vi.restoreAllMocks();
});

const numbered = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`);
const jobIn = (queue: string, name = 'send', priority = 0) => ({ shape: { ...SHAPE, queue, name, priority } });
const idsOf = (jobs: readonly { id: number }[] | undefined) => jobs?.map(({ id }) => id);

/** Counts how often `work` looks up a queue, reads the first job of a lane or queue, or iterates a set. */
function stepsOf(work: () => void): number {
  const spies = [
    vi.spyOn(ShapeTable.prototype, 'queue'),
    vi.spyOn(Lane.prototype, 'first', 'get'),
    vi.spyOn(LaneHeap.prototype, 'first', 'get'),
  ];
  let iterated = 0;
  const iterate = Set.prototype[Symbol.iterator];
  Set.prototype[Symbol.iterator] = function (this: Set<unknown>) {
    iterated += this.size;
    return iterate.call(this);
  };
  try {
    work();
  } finally {
    Set.prototype[Symbol.iterator] = iterate;
  }
  const calls = spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
  vi.restoreAllMocks();
  return iterated + calls;
}

describe.each([
  ['queues', (list: string[]) => ({ queues: list }), (name: string) => jobIn(name)],
  ['names', (list: string[]) => ({ names: list }), (name: string) => jobIn('mail', name)],
] as const)('a repeated claim takes the same steps with 100 and with 3,000 %s', (_lists, listsOf, jobOf) => {
  /** @param prepare runs before the first claim, and `work` after it */
  function expectSameSteps(
    prepare: (harness: EngineHarness, list: string[]) => void,
    work: (harness: EngineHarness, lists: object) => void,
  ): void {
    const [few, many] = [100, 3000].map((count) => {
      const harness = new EngineHarness({ segmentBytes: 16 * 1024 * 1024 });
      const lists = { ...listsOf(numbered(count)), listsKey: 'key' };
      prepare(harness, numbered(count));
      harness.claim({ ...lists, limit: 1 });
      const unreadable = new Proxy([], { get: () => expect.unreachable('the list was read again') });
      return stepsOf(() => work(harness, { ...lists, ...listsOf(unreadable) }));
    });
    expect(few).toBeGreaterThan(0);
    expect(many).toBe(few);
  }

  it('if all have jobs', () => {
    expectSameSteps(
      (harness, list) => harness.enqueue(...list.map(jobOf)),
      (harness, lists) => expect(harness.claim({ ...lists, limit: 10 })).toHaveLength(10),
    );
  });

  it('if one has jobs, and as many others that it does not want', () => {
    expectSameSteps(
      (harness, list) => harness.enqueue(...list.map((name) => jobOf(`other-${name}`)), ...Array(20).fill(jobOf('n7'))),
      (harness, lists) => expect(harness.claim({ ...lists, limit: 10 })).toHaveLength(10),
    );
  });

  it('if it waits and is woken', () => {
    expectSameSteps(
      () => {},
      (harness, lists) => {
        const { result } = harness.startClaim({ ...lists, waitMs: 1000 });
        harness.enqueue(jobOf('unwanted'));
        const ids = harness.enqueue(jobOf('n7'));
        expect(idsOf(result.value)).toEqual(ids);
      },
    );
  });
});

it('serves waiting claims with different lists in call order', () => {
  const harness = new EngineHarness();
  const lists = [
    { queues: ['mail', 'web'] },
    { names: ['other'] },
    { names: ['send'] },
    { queues: ['mail', 'web'] },
    {},
  ];
  const results = lists.map((each) => harness.startClaim({ ...each, waitMs: 1000, limit: 1 }).result);
  const [a, b, c] = harness.enqueue({}, {}, {});
  expect(results.map(({ value }) => value?.[0]?.id)).toEqual([a, undefined, b, c, undefined]);
});

it('stops updating an unused subscription, but never one with a waiting claim', () => {
  const harness = new EngineHarness();
  harness.claim({ names: ['unused'] });
  const { result } = harness.startClaim({ names: ['awaited'], waitMs: 1000 });
  const offers = vi.spyOn(Subscription.prototype, 'offerLane');
  harness.enqueue(...numbered(200).map((name) => jobIn('mail', name)));
  const toUnused = offers.mock.contexts.filter((each) => (each as Subscription).names?.has('unused'));
  expect(toUnused.length).toBeLessThan(25);
  const [unused, awaited] = harness.enqueue(jobIn('mail', 'unused'), jobIn('mail', 'awaited'));
  expect(idsOf(result.value)).toEqual([awaited]);
  expect(idsOf(harness.claim({ names: ['unused'] }))).toEqual([unused]);
});

it('keeps the claim order while other claims and operator actions change the queues', () => {
  const seed = Number(process.env.HOLDFAST_SEED ?? Date.now() % 2 ** 31);
  console.log(`seed ${seed}`);
  const random = new SeededRandom(seed);
  const harness = new EngineHarness({ segmentBytes: 16 * 1024 * 1024 });
  const all = numbered(8);
  const some = () => [random.pick(all), ...all.filter(() => random.below(2) === 0), ...numbered(200).slice(8)];
  const listChoices = Array.from({ length: 6 }, (_, index) => ({
    queues: some(),
    names: index < 2 ? undefined : some(),
  }));
  const jobs: { id: number; queue: string; name: string; priority: number; lease?: ClaimedJob | undefined }[] = [];
  const paused = new Set<string>();
  const enqueue = () => {
    const job = { queue: random.pick(all), name: random.pick(all), priority: random.below(3) };
    jobs.push({ ...job, id: harness.enqueue(jobIn(job.queue, job.name, job.priority))[0]! });
  };
  const claim = () => {
    const { queues, names } = random.pick(listChoices);
    const limit = 1 + random.below(3);
    const expected = jobs
      .filter(
        ({ queue, name, lease }) =>
          !lease && !paused.has(queue) && queues.includes(queue) && (names?.includes(name) ?? true),
      )
      .sort((one, other) => one.priority - other.priority || one.id - other.id)
      .slice(0, limit);
    const claimed = harness.claim({ queues, names, limit });
    expect(idsOf(claimed)).toEqual(idsOf(expected));
    for (const [index, job] of expected.entries()) job.lease = claimed[index];
  };
  const change = () => {
    const job = random.pick(jobs.slice(-60));
    if (job.lease !== undefined) {
      harness.release(job.lease);
      job.lease = undefined;
    } else if (random.below(2) === 0) {
      job.priority = random.below(3);
      harness.act({ kind: 'reprioritise', priority: job.priority }, harness.ids(job.id));
    } else {
      job.queue = random.pick(all);
      harness.act({ kind: 'transfer', queue: job.queue }, harness.ids(job.id));
    }
  };
  const togglePause = () => {
    const queue = random.pick(all);
    if (paused.delete(queue)) harness.resume(queue);
    else {
      harness.pause(queue);
      paused.add(queue);
    }
  };
  enqueue();
  for (let step = 0; step < 3000; step++)
    random.pick([enqueue, enqueue, enqueue, claim, claim, change, change, togglePause])();
});
