import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { JobsQuery } from '@holdfast/contract';
import { byDueTime, formatDuePosition } from '@holdfast/contract/internal/filter';
import { Operator } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { isDead } from '../model.js';

const PAGE = { limit: 200 };

/** Every dead or retrying job is in one error group, and the group's filter selects exactly its jobs. */
export function errorGroups(cluster: Cluster): Feature {
  async function check(): Promise<void> {
    const { store, model } = cluster;
    const selected: string[] = [];
    for (const { fingerprint, count, errorClass } of (await store.deadGroups({}, PAGE)).groups) {
      const { rows } = await store.browse({ errorFingerprint: fingerprint }, PAGE);
      const classes = rows.map(({ lastError }) => lastError?.class);
      assert.deepEqual(classes, Array(count).fill(errorClass), `The filter of ${errorClass} selects other jobs.`);
      selected.push(...rows.map(({ id }) => id));
    }
    const dead = model.jobs.filter(isDead).map(({ id }) => id);
    assert.deepEqual(selected.sort(), dead.sort(), 'The error groups do not add up to the dead jobs.');
  }

  /** Checks the operator's views against one list of the scheduled jobs, unless that changes in the meantime. */
  async function checkScheduled(): Promise<void> {
    const { views } = new Operator({ store: cluster.store, warn: assert.fail });
    const list = async (query: JobsQuery) => (await views.jobs.list({ ...PAGE, ...query })).rows;
    const scheduled = await list({ state: 'scheduled' });
    const { groups } = await views.retries.list({});
    const grouped = await Promise.all(groups.map(({ fingerprint }) => list({ errorFingerprint: fingerprint })));
    const [upcoming, due] = [await list({ upcoming: true }), await list({ sort: 'due', limit: 3 })];
    const dueLater = due.length === 0 ? [] : await list({ sort: 'due', dueAfter: formatDuePosition(due.at(-1)!) });
    if (!isDeepStrictEqual(await list({ state: 'scheduled' }), scheduled)) return;
    const idsOf = (rows: typeof scheduled) => rows.map(({ id }) => id).sort();
    assert.deepEqual(
      grouped.map(({ length }) => length),
      groups.map(({ count }) => count),
      'A retry group selects other jobs.',
    );
    assert.deepEqual(
      idsOf(grouped.flat()),
      idsOf(scheduled.filter(({ retrying }) => retrying)),
      'The retry groups do not add up.',
    );
    assert.deepEqual(
      idsOf(upcoming),
      idsOf(scheduled.filter(({ retrying }) => !retrying)),
      'The upcoming jobs are not the rest.',
    );
    assert.deepEqual(
      [...due, ...dueLater],
      scheduled.filter(({ suspended }) => !suspended).sort(byDueTime),
      'The pages by due time have other jobs.',
    );
  }

  const run = () =>
    cluster
      .advance(0)
      .then(check)
      .then(checkScheduled)
      .then(() => checkRedactedSearch(cluster));
  return { operations: [{ weight: 2, run }] };
}

/** A path that hides every field of the payloads must not hide the jobs from a search for their name. */
async function checkRedactedSearch({ store }: Cluster): Promise<void> {
  const redaction = { redactPaths: ['payload[*]'] };
  const { jobs } = new Operator({ store, redaction, warn: assert.fail }).views;
  const list = async (query: JobsQuery) => (await jobs.list({ ...PAGE, ...query })).rows;
  const name = (await list({}))[0]?.name;
  if (name === undefined) return;
  const [named, found] = [await list({ name }), await list({ name, text: name })];
  if (isDeepStrictEqual(await list({ name }), named)) assert.deepEqual(found, named, 'The search finds other jobs.');
}
