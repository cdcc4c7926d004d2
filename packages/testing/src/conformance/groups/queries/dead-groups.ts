import { CursorInvalidError, type DeadGroupFilter, type JobError } from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, present, type TestGroup } from '../../fixture.js';

const FULL: JobError = {
  class: 'TypeError',
  message: 'mailbox 7 is full',
  stack: 'TypeError\n    at send (/app/src/mail.js:3:1)',
};
const FULL_TOO: JobError = { ...FULL, message: 'mailbox 12 is full' };
const GONE: JobError = { class: 'RangeError', message: '' };
const BY = { actor: 'olga' };

async function dead(fixture: Fixture, error: JobError, queue = 'mail', name = 'send'): Promise<string> {
  const leased = await fixture.leased({ queue, name });
  await fixture.fail(leased, 'dead', error);
  return leased.id;
}

async function groups(fixture: Fixture, filter: DeadGroupFilter = {}, limit = 50, cursor?: string) {
  return fixture.store.deadGroups(filter, { limit, ...(cursor === undefined ? {} : { cursor }) });
}

export const deadGroupRules: TestGroup = {
  async 'groups dead jobs by cause'(fixture) {
    expect(await groups(fixture)).toEqual({ groups: [], total: { value: 0, relation: 'exact' } });
    const first = await dead(fixture, FULL);
    const gone = await dead(fixture, GONE);
    const second = await dead(fixture, FULL_TOO, 'print', 'bounce');
    const page = await groups(fixture);
    expect(page.total).toEqual({ value: 2, relation: 'exact' });
    expect(page.groups).toMatchObject([
      {
        ...errorKind(FULL),
        message: 'mailbox <number> is full',
        frame: 'send src/mail.js',
        count: 2,
        samples: [second, first],
        firstDeadAtMs: (await fixture.job(first)).updatedAtMs,
        lastDeadAtMs: (await fixture.job(second)).updatedAtMs,
      },
      { ...errorKind(GONE), count: 1, samples: [gone] },
    ]);
    expect(page.groups[0]?.queues).toEqual(
      expect.arrayContaining([
        { queue: 'mail', count: 1 },
        { queue: 'print', count: 1 },
      ]),
    );
    expect(page.groups[0]?.names).toEqual(
      expect.arrayContaining([
        { name: 'send', count: 1 },
        { name: 'bounce', count: 1 },
      ]),
    );
  },

  async 'takes samples and times from the matching jobs that are still dead'(fixture) {
    const bounce = await dead(fixture, FULL, 'mail', 'bounce');
    const ids: string[] = [];
    while (ids.length < 9) ids.unshift(await dead(fixture, FULL));
    expect((await groups(fixture, { name: 'bounce' })).groups).toMatchObject([{ samples: [bounce] }]);
    await fixture.store.redrive({ ids: [bounce, ...ids.splice(0, 2), ...ids.splice(-1)] }, BY);
    expect((await groups(fixture)).groups).toMatchObject([
      {
        samples: ids.slice(0, 5),
        firstDeadAtMs: (await fixture.job(present(ids.at(-1)))).updatedAtMs,
        lastDeadAtMs: (await fixture.job(present(ids[0]))).updatedAtMs,
      },
    ]);
  },

  async 'separates errors by status code'(fixture) {
    const unavailable = await dead(fixture, { class: 'Error', message: 'HTTP 503 for order 1' });
    const notFound = { class: 'Error', message: 'HTTP 404 for order 2' };
    await dead(fixture, notFound);
    await dead(fixture, notFound);
    const found = (await groups(fixture)).groups;
    expect(found).toMatchObject([
      { message: 'HTTP 404 for order <number>', count: 2 },
      { message: 'HTTP 503 for order <number>', count: 1 },
    ]);
    const { rows } = await fixture.store.browse({ errorFingerprint: present(found[1]).fingerprint }, { limit: 50 });
    expect(rows.map(({ id }) => id)).toEqual([unavailable]);
  },

  async 'filters groups by queue, name, class and text'(fixture) {
    await dead(fixture, FULL);
    await dead(fixture, FULL, 'print', 'bounce');
    await dead(fixture, GONE);
    const counts = async (filter: DeadGroupFilter) =>
      (await groups(fixture, filter)).groups.map(({ errorClass, count }) => [errorClass, count]).sort();
    expect(await counts({ queue: 'print' })).toEqual([['TypeError', 1]]);
    expect(await counts({ name: 'send' })).toEqual([
      ['RangeError', 1],
      ['TypeError', 1],
    ]);
    expect(await counts({ errorClass: 'RangeError' })).toEqual([['RangeError', 1]]);
    expect(await counts({ text: 'MAIL.js' })).toEqual([['TypeError', 2]]);
    expect(await counts({ text: 'nothing' })).toEqual([]);
  },

  async 'finds new groups regardless of their size'(fixture) {
    await dead(fixture, FULL);
    await dead(fixture, FULL, 'print');
    await fixture.time.advance(1000);
    const gone = await fixture.job(await dead(fixture, GONE));
    await dead(fixture, FULL_TOO, 'print');
    const since = async (firstDeadFromMs: number, more: DeadGroupFilter = {}) => {
      const page = await groups(fixture, { firstDeadFromMs, ...more }, 1);
      return [page.groups.map(({ errorClass }) => errorClass), page.total.value];
    };
    expect(await since(0)).toEqual([['TypeError'], 2]);
    expect(await since(gone.updatedAtMs)).toEqual([['RangeError'], 1]);
    expect(await since(gone.updatedAtMs, { queue: 'print' })).toEqual([[], 0]);
    expect(await since(gone.updatedAtMs + 60_000)).toEqual([[], 0]);
  },

  async 'finds groups by fingerprint and by their last death'(fixture) {
    const { store } = fixture;
    await dead(fixture, FULL);
    await dead(fixture, FULL, 'print');
    await fixture.time.advance(1000);
    const lastDeadFromMs = (await fixture.job(await dead(fixture, GONE))).updatedAtMs;
    const latest = await dead(fixture, FULL_TOO);
    expect(await store.findDeadGroups({ lastDeadFromMs, limit: 1 })).toEqual(await groups(fixture, {}, 1));
    await store.remove({ ids: [latest] }, BY);
    const gone = await groups(fixture, { errorClass: GONE.class });
    expect(await store.findDeadGroups({ lastDeadFromMs, limit: 1 })).toEqual(gone);
    expect(await store.findDeadGroups({ fingerprints: ['1-0', errorKind(GONE).fingerprint], limit: 10_000 })).toEqual(
      gone,
    );
    expect(await store.findDeadGroups({ fingerprints: [], limit: 1 })).toMatchObject({ groups: [] });
    expect(await store.findDeadGroups({ cursor: '0.1-0', limit: 1 })).toMatchObject({
      groups: [],
      total: { value: 2 },
    });
  },

  async 'lists and counts the jobs of a group'(fixture) {
    const ids = [await dead(fixture, FULL), await dead(fixture, FULL_TOO)];
    await dead(fixture, GONE);
    await groups(fixture);
    const { fingerprint } = errorKind(FULL);
    const page = await fixture.store.browse({ errorFingerprint: fingerprint }, { limit: 50 });
    expect(page.rows.map(({ id }) => id)).toEqual(ids.toReversed());
    expect(page.total).toEqual({ value: 2, relation: 'exact' });
    expect((await fixture.store.browse({ errorFingerprint: '1-0' }, { limit: 5 })).rows).toEqual([]);
  },

  async 'drops redriven and removed jobs, and counts jobs that die again'(fixture) {
    const [one, two] = [await dead(fixture, FULL), await dead(fixture, FULL)];
    await groups(fixture);
    await fixture.store.redrive({ ids: [one] }, BY);
    expect((await groups(fixture)).groups).toMatchObject([{ count: 1, samples: [two] }]);
    await fixture.store.remove({ ids: [two] }, BY);
    expect((await groups(fixture)).groups).toEqual([]);
    await fixture.fail(await fixture.claimOne(), 'dead', GONE);
    expect((await groups(fixture)).groups).toMatchObject([{ errorClass: 'RangeError', count: 1, samples: [one] }]);
  },

  async 'returns each group on exactly one page'(fixture) {
    for (let n = 0; n < 5; n++)
      for (let times = 0; times <= n % 2; times++) await dead(fixture, { ...GONE, class: `E${n}` });
    const seen: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await groups(fixture, {}, 2, cursor);
      seen.push(...page.groups.map(({ errorClass, count }) => `${errorClass} ${count}`));
      cursor = page.next;
    } while (cursor !== undefined);
    expect(seen.toSorted()).toEqual(['E0 1', 'E1 2', 'E2 1', 'E3 2', 'E4 1']);
    expect(seen.slice(0, 2).toSorted()).toEqual(['E1 2', 'E3 2']);
  },

  async 'continues from a cursor whose group no longer exists'(fixture) {
    for (let n = 0; n < 3; n++)
      for (let times = 0; times <= n; times++) await dead(fixture, { ...GONE, class: `E${n}` });
    const first = await groups(fixture, {}, 2);
    expect(first.groups.map(({ errorClass }) => errorClass)).toEqual(['E2', 'E1']);
    await fixture.store.remove({ ids: present(first.groups[1]).samples }, BY);
    const second = await groups(fixture, {}, 2, present(first.next));
    expect(second.groups.map(({ errorClass }) => errorClass)).toEqual(['E0']);
    expect(second.next).toBeUndefined();
  },

  async 'rejects an invalid cursor'(fixture) {
    for (const cursor of ['', 'x', '-1', '1', '1.', '.1', '%', "' or 1=1 --", '\u0000', 'x'.repeat(10_000)]) {
      await expect(groups(fixture, {}, 1, cursor), cursor.slice(0, 9)).rejects.toThrow(CursorInvalidError);
    }
  },

  async 'keeps the groups across a restart'(fixture) {
    const one = await dead(fixture, FULL);
    await dead(fixture, FULL_TOO);
    await dead(fixture, GONE, 'keeps two');
    await groups(fixture);
    await fixture.store.redrive({ ids: [one] }, BY);
    for (const how of ['closed', 'killed'] as const) {
      await fixture.reopen(how);
      expect((await groups(fixture)).groups.map(({ errorClass, count }) => [errorClass, count]).sort()).toEqual([
        ['RangeError', 1],
        ['TypeError', 1],
      ]);
    }
  },
};
