import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { isDead } from '../model.js';

const PAGE = { limit: 200 };

/** Every dead job is in one error group, and the group's filter selects exactly its jobs. */
export function errorGroups(cluster: Cluster): Feature {
  async function check(): Promise<void> {
    const { store, model } = cluster;
    const selected: string[] = [];
    for (const { fingerprint, count, errorClass } of (await store.deadGroups!({}, PAGE)).groups) {
      const { rows } = await store.browse({ errorFingerprint: fingerprint }, PAGE);
      const classes = rows.map(({ lastError }) => lastError?.class);
      assert.deepEqual(classes, Array(count).fill(errorClass), `The filter of ${errorClass} selects other jobs.`);
      selected.push(...rows.map(({ id }) => id));
    }
    const dead = model.jobs.filter(isDead).map(({ id }) => id);
    assert.deepEqual(selected.sort(), dead.sort(), 'The error groups do not add up to the dead jobs.');
  }

  return { operations: [{ weight: 2, run: () => cluster.advance(0).then(check) }] };
}
