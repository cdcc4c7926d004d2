import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { Queue, startHistory } from '../../index.js';
import { Operator } from '../start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const HOUR_MS = 3_600_000;
const RETRIES = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } } as const;

function setUp() {
  let runs = 0;
  const fixture = stepFixture((step, { name, attempt }) => {
    const ship = (parcel = 'ship') => step.run(parcel, fail, RETRIES);
    if (name === 'plain' || (name === 'both' && attempt === 1)) fail();
    if (name === 'failsLater' && runs++ > 0) fail();
    if (name === 'sleeps') return step.sleep('rest', HOUR_MS);
    return name === 'parallel' ? Promise.all([ship('a'), ship('b')]) : ship();
  });
  const { faults, clock, queue, advance } = fixture;
  const { views, actions } = new Operator({ store: faults.store, clock, warn: expect.fail });
  async function add(name: string, length = 1, delayMs = 0, to = queue) {
    const jobs = await to.enqueueMany(Array.from({ length }, () => ({ name, payload: null, delayMs, ...RETRIES })));
    await advance(1000);
    return jobs.map(({ id }) => id);
  }
  return { ...fixture, views, actions, add, totals: async () => (await views.queues.fresh()).shown.totals! };
}

describe('retrying jobs', () => {
  it('are the same in rows, the filter, the Overview and a selection', async () => {
    const { add, store, views, actions, totals } = setUp();
    await store.runNow({ ids: await add('both') }, BY);
    for (const name of ['plain', 'sleeps', 'step', 'parallel']) await add(name);
    await add('delayed', 1, HOUR_MS);
    const { rows, filter } = await views.jobs.list({ q: 'state:retrying' });
    expect(rows.map(({ name }) => name)).toEqual(['parallel', 'step', 'plain', 'both']);
    expect((await views.jobs.list({})).rows.filter(({ retrying }) => retrying)).toEqual(rows);
    for (const { id } of rows) expect((await views.jobs.show(id)).job.retrying).toBe(true);
    expect((await views.jobs.list({ q: 'state:retrying step:ship error:declined' })).rows).toHaveLength(2);
    expect((await totals()).retrying).toBe(4);
    expect((await views.statistics.of('work')).sample.retrying).toBe(4);

    expect(await actions.selection.apply(await actions.selection.plan('cancel', { filter: filter! }), BY)).toBe(4);
    expect(await totals()).toMatchObject({ retrying: 0, counts: { scheduled: 2 } });
  });

  it('are counted once if an attempt fails before it reaches the step that is being retried', async () => {
    const { add, advance, totals } = setUp();
    await add('delayed', 1, 9 * HOUR_MS);
    await add('failsLater');
    await advance(HOUR_MS);
    expect((await totals()).retrying).toBe(1);
  });

  it('are never in another state', async () => {
    const { add, views } = setUp();
    await add('plain');
    expect((await views.jobs.list({ retrying: true })).rows).toHaveLength(1);
    expect((await views.jobs.list({ retrying: true, state: 'dead' })).rows).toEqual([]);
  });

  it('are estimated from the first page if there are many', async () => {
    const { add, store, totals } = setUp();
    await add('step', 30);
    await add('delayed', 50, HOUR_MS);
    const read = store.entries.bind(store);
    vi.spyOn(store, 'entries').mockImplementation((query) => read('prefix' in query ? { ...query, limit: 10 } : query));
    const states = vi.spyOn(store, 'jobStates');
    expect((await totals()).retrying).toBe(30);
    expect(states.mock.calls.flat(2)).toHaveLength(10);
  });

  it("add their steps' failures to the Overview's rate", async () => {
    const { add, faults, clock, advance, totals } = setUp();
    const history = startHistory({ store: faults.store, clock });
    onTestFinished(() => history.close());
    await add('step', 6);
    await advance(59_000);
    expect((await totals()).rates.failedPerSecond).toBeCloseTo(0.1);
    await advance(120_000);
    expect((await totals()).rates.failedPerSecond).toBe(0);
  });
});

describe('counts by step', () => {
  it('read one page of a queue without steps', async () => {
    const { add, store, views } = setUp();
    await add('sleeps');
    await add('delayed', 1000, HOUR_MS, new Queue('mail', { store }));
    expect(await views.jobs.countByStep('mail')).toEqual({ steps: [], isComplete: false, sampled: 200 });
  });

  it('find old jobs behind many that have no steps', async () => {
    const { add, views } = setUp();
    await add('sleeps', 3);
    expect(await views.jobs.countByStep('work')).toMatchObject({ steps: [{ jobs: 3 }], isComplete: true });
    await add('delayed', 1000, HOUR_MS);
    expect(await views.jobs.countByStep('work')).toMatchObject({ steps: [{ jobs: 3 }], sampled: 203 });
  });
});
