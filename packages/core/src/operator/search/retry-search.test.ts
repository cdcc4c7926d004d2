import { storeView } from '@holdfast/contract/internal';
import { byDueTime, formatDuePosition } from '@holdfast/contract/internal/filter';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** A job fails with the message in its payload: in a step if its name is `step`. */
function setUp(wrap = (store) => store, redaction = {}) {
  const retries = (baseMs: number) => ({ maxAttempts: 5, backoff: { kind: 'fixed', baseMs, jitter: 'none' } }) as const;
  const fixture = stepFixture((step, { name, payload }) => {
    const send = () => Promise.reject(new Error(payload));
    if (name === 'sleeps') return step.sleep('rest', 2 * DAY_MS);
    return name === 'step' ? step.run('send', send, retries(3 * HOUR_MS)) : send();
  });
  const { clock, queue, advance } = fixture;
  const operator = new Operator({ store: wrap(fixture.store), clock, redaction, warn: expect.fail });
  onTestFinished(() => operator.bulkRunner.stop());
  async function add(name: string, payloads: string[], delayMs = 0) {
    const jobs = await queue.enqueueMany(payloads.map((payload) => ({ name, payload, delayMs, ...retries(HOUR_MS) })));
    await advance(1000);
    return jobs.map(({ id }) => id);
  }
  const names = async (query) => (await operator.views.jobs.list(query)).rows.map(({ name }) => name);
  return { ...fixture, ...operator, add, names };
}

async function outage(...options: Parameters<typeof setUp>) {
  const fixture = setUp(...options);
  const { add } = fixture;
  const reminders = [...(await add('reminder', [''], 7 * DAY_MS)), ...(await add('digest', [''], DAY_MS))];
  await add('sleeps', ['']);
  await add('plain', ['Mailbox 1 is unavailable', 'Mailbox 22 is unavailable', 'The card was declined']);
  await add('step', ['Mailbox 333 is unavailable']);
  return { ...fixture, reminders };
}

describe('upcoming jobs', () => {
  it('are the scheduled jobs that are not retrying, in lists, counts and plans', async () => {
    const { names, facets, actions } = await outage();
    expect(await names({ q: 'state:upcoming' })).toEqual(['sleeps', 'digest', 'reminder']);
    expect(await names({ q: 'retrying' })).toEqual(['step', 'plain', 'plain', 'plain']);
    expect(await names({ q: 'state:scheduled' })).toHaveLength(7);
    expect(await names({ upcoming: true, state: 'ready' })).toEqual([]);
    expect((await facets.read({ upcoming: true })).queues).toEqual([{ name: 'work', count: 3 }]);
    const selection = { filter: { upcoming: true } } as const;
    expect((await actions.bulk.plan({ act: { kind: 'remove' }, selection })).summary.states).toEqual({ scheduled: 3 });
  });

  it('are counted by the store while nothing is retrying', async () => {
    const { add, store, actions } = setUp();
    await add('reminder', ['', ''], DAY_MS);
    const browse = vi.spyOn(store, 'browse');
    const selection = { filter: { upcoming: true } } as const;
    expect((await actions.bulk.plan({ act: { kind: 'reprioritise', priority: 1 }, selection })).plan.planned).toBe(2);
    expect(browse).not.toHaveBeenCalled();
  });

  it('are deleted in bulk without the retrying ones', async () => {
    const { store, actions, bulkRunner, names } = await outage();
    const { plan } = await actions.bulk.plan({ act: { kind: 'remove' }, selection: { filter: { upcoming: true } } });
    await actions.bulk.start(plan, { ...BY, reason: 'test' }, { undoWindowMs: 0, ratePerSecond: 10_000 });
    expect(
      (await store.entries({ namespace: 'holdfast.operations.retries', prefix: '', limit: 1 })).entries,
    ).toHaveLength(1);
    bulkRunner.start();
    await expect.poll(() => names({})).toEqual(['step', 'plain', 'plain', 'plain']);
  });
});

describe('groups of retrying jobs', () => {
  it('join the errors of jobs and steps, and select exactly their jobs', async () => {
    const { views, names, clock } = await outage();
    const { groups, jobs, next } = await views.retries.list({});
    expect({ jobs, next }).toEqual({ jobs: 4, next: undefined });
    expect(groups).toMatchObject([
      {
        count: 3,
        errorClass: 'Error',
        example: { message: 'Mailbox 333 is unavailable' },
        queues: [{ queue: 'work', count: 3 }],
        names: [
          { name: 'plain', count: 2 },
          { name: 'step', count: 1 },
        ],
      },
      { count: 1, example: { message: 'The card was declined' } },
    ]);
    expect(groups[0].nextAttemptAtMs - clock.now()).toBeCloseTo(HOUR_MS, -4);
    expect(await names({ q: `cause:${groups[0].fingerprint}` })).toEqual(['step', 'plain', 'plain']);
    expect(await names({ errorFingerprint: groups[1].fingerprint })).toEqual(['plain']);
    expect((await views.retries.list({ q: 'name:step' })).groups).toMatchObject([{ count: 1 }]);
  });

  it('are run now by their fingerprint, under the pattern of their error', async () => {
    const { views, actions, bulkRunner, bulkOperations } = await outage();
    const { groups, filter } = await views.retries.list({});
    const selection = { filter: { ...filter, errorFingerprint: groups[0].fingerprint } };
    const { plan, summary } = await actions.bulk.plan({ act: { kind: 'runNow' }, selection });
    expect([summary.eligible, summary.neverFailed]).toEqual([3, undefined]);
    await actions.bulk.start(plan, BY, { undoWindowMs: 0, ratePerSecond: 10_000 });
    bulkRunner.start();
    await expect
      .poll(() => bulkOperations.list())
      .toMatchObject([{ status: 'done', done: 3, errorLabel: 'Error: Mailbox <number> is unavailable' }]);
  });

  it('show redacted errors', async () => {
    const { add, views } = setUp();
    await add('plain', ['Rejected with password=hunter2']);
    await add('step', ['Denied with token=hunter2']);
    const shown = JSON.stringify(await views.retries.list({}));
    expect(shown).toMatch(/Denied.*Rejected/);
    expect(shown).not.toContain('hunter2');
  });

  it('are found without reading the other scheduled jobs, although some steps are failing', async () => {
    const { add, store, views, names } = setUp();
    await add('step', Array(3).fill('Down'));
    await add('plain', Array(2).fill('Down'));
    await add('reminder', Array(300).fill(''), DAY_MS);
    const browse = vi.spyOn(store, 'browse');
    const { groups } = await views.retries.list({});
    expect(groups).toMatchObject([{ count: 5 }]);
    const pages = await Promise.all(browse.mock.results.map(({ value }) => value));
    expect(pages.flatMap(({ rows }) => rows)).toHaveLength(5);

    const query = { errorFingerprint: groups[0].fingerprint, limit: 2 };
    const second = { ...query, cursor: (await views.jobs.list(query)).next };
    const third = { ...query, cursor: (await views.jobs.list(second)).next };
    expect(await Promise.all([query, second, third].map(names))).toEqual([
      ['step', 'step'],
      ['step', 'plain'],
      ['plain'],
    ]);
  });

  it('continue in another request when a scan takes long', async () => {
    const { add, store, clock } = setUp();
    await add('plain', Array(250).fill('Down'));
    let monotonicMs = 0;
    const slowClock = { now: () => clock.now(), monotonicMs: () => (monotonicMs += 300) };
    const { views } = new Operator({ store, clock: slowClock, warn: expect.fail });
    const first = await views.retries.list({});
    const second = await views.retries.list({ cursor: first.next });
    expect([first.jobs, second.jobs, second.next]).toEqual([200, 50, undefined]);
    expect(second.groups[0].fingerprint).toBe(first.groups[0].fingerprint);
  });
});

describe('the preview of "Run now"', () => {
  it('counts the jobs that have never failed and would run, by filter and by id', async () => {
    const { actions, views, store, reminders } = await outage();
    const [dueToMs, dueFromMs] = await Promise.all(reminders.map(async (id) => (await store.job(id)).runAtMs));
    const ids = (await views.jobs.list({})).rows.map(({ id }) => id);
    for (const selection of [{ ids }, { filter: { state: 'scheduled' } }, { filter: { queue: 'work' } }]) {
      const { summary } = await actions.bulk.plan({ act: { kind: 'runNow' }, selection });
      expect(summary.neverFailed).toEqual({ jobs: { value: 2, relation: 'exact' }, dueFromMs, dueToMs });
    }
  });
});

/** Applies `dueFirst` and `unattempted` to pages of 300 jobs. */
function withHints(store) {
  return storeView(store, {
    async browse(filter, { dueFirst, unattempted, ...page }) {
      if (!dueFirst) return store.browse(filter, page);
      const first = await store.browse(filter, { ...page, limit: 150 });
      const last = first.next ? await store.browse(filter, { ...page, limit: 150, cursor: first.next }) : undefined;
      const rows = [...first.rows, ...(last?.rows ?? [])].filter(({ attempts }) => !(unattempted && attempts > 0));
      return { ...(last ?? first), rows: rows.sort(byDueTime).slice(0, page.limit) };
    },
  });
}

describe.each([
  ['ignores', (store) => store],
  ['applies', withHints],
])('the sort by due time, on a store that %s the hints', (_, wrap) => {
  it('orders scheduled and retrying jobs, together or apart', async () => {
    const { names } = await outage(wrap);
    const upcoming = ['digest', 'sleeps', 'reminder'];
    const retrying = ['plain', 'plain', 'plain', 'step'];
    expect(await names({ sort: 'due' })).toEqual([...retrying, ...upcoming]);
    expect(await names({ sort: 'due', upcoming: true, limit: 2 })).toEqual(upcoming.slice(0, 2));
    expect(await names({ sort: 'due', q: 'retrying' })).toEqual(retrying);
    expect(await names({ sort: 'due', q: 'error:mailbox' })).toEqual(retrying.slice(1));
    expect(await names({ sort: 'due', state: 'dead' })).toEqual([]);
  });

  it('lists every job once, page by page, although many are due together', async () => {
    const { add, views } = setUp(wrap);
    const [late, early] = [
      await add('late', Array(280).fill(''), DAY_MS),
      await add('early', Array(240).fill(''), 9000),
    ];
    const retrying = [...(await add('plain', Array(70).fill('Down'))), ...(await add('step', Array(70).fill('Down')))];
    const listAll = async (query, dueAfter?) => {
      const { rows } = await views.jobs.list({ ...query, sort: 'due', limit: 60, dueAfter });
      if (rows.length === 0) return [];
      return [...rows.map(({ id }) => id), ...(await listAll(query, formatDuePosition(rows.at(-1))))];
    };
    expect(await listAll({})).toEqual([...early, ...retrying, ...late]);
    expect(await listAll({ upcoming: true })).toEqual([...early, ...late]);
    expect(await listAll({ retrying: true })).toEqual(retrying);
    expect((await views.jobs.list({ sort: 'due', name: 'plain' })).total).toEqual({ value: 70, relation: 'exact' });
    await expect(listAll({}, 'tomorrow')).rejects.toThrow("dueAfter must be a job's runAtMs and id");
  });

  it('finds a retrying step behind hundreds of jobs that are due earlier', async () => {
    const { add, names } = setUp(wrap);
    await add('reminder', Array(250).fill(''), HOUR_MS);
    await add('step', ['Down']);
    expect(await names({ sort: 'due', q: 'retrying' })).toEqual(['step']);
  });
});
