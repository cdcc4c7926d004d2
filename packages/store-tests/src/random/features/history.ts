import assert from 'node:assert/strict';
import { HISTORY_NAMESPACE as namespace } from '@holdfast/contract/internal';
import { startHistory } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { DAY_MS } from '../scenario.js';

const maxAgeMs = DAY_MS;

/** Kills and freezes may lose history, but nothing is counted twice, and old slots are deleted. */
export function history(cluster: Cluster): Feature {
  const record = ({ store, clock }: Process) => startHistory({ store, clock, maxAgeMs });
  let completions = 0;
  let starts = 0;

  async function checkCounts(): Promise<void> {
    const { store, clock } = cluster;
    const { views } = new Operator({ store, clock, warn: assert.fail });
    const { completed, run } = (await views.history.series({ fromMs: clock.now() - 2 * maxAgeMs })).totals;
    assert(completed <= completions, `The history has ${completed} completions instead of ${completions}.`);
    assert((run?.count ?? 0) <= starts, `The history has ${run?.count} attempts instead of ${starts}.`);
  }

  return {
    operations: [
      { weight: 1, run: record },
      { weight: 1, run: checkCounts },
    ],
    onStatus({ status }) {
      if (status === 'completed') completions++;
      if (status === 'leased') starts++;
    },
    checkDrained: checkCounts,
    async checkEmpty() {
      const { store, clock } = cluster;
      await startHistory({ store, clock, maxAgeMs }).close();
      const { entries } = await store.entries({ namespace, due: true, limit: 10 });
      assert.deepEqual(entries, [], 'Expired slots are left.');
    },
  };
}
