import { repeat } from '../../runner/rounds.js';
import { type StoreLocation, withTemporaryStore } from '../../runner/temporary-store.js';
import { footprint } from './batch-memory.js';
import { holdfastTreesMs } from './holdfast-trees.js';
import { LEAVES, type Plan } from './plan.js';

export const STEPS = { smallTrees, footprint };

export type Steps = typeof STEPS;

export interface TreeTimes {
  readonly holdfastMs: number[];
  /** Empty without Redis. */
  readonly bullmqMs: number[];
}

/** The first round of each library only warms it up. */
async function smallTrees(location: StoreLocation, redisPort: number | null, plan: Plan): Promise<TreeTimes> {
  // Loaded on demand, so that it does not add to the memory of the other steps.
  const { bullmqTreesMs } = await import('./bullmq-trees.js');
  const [holdfastMs, bullmqMs]: [number[], number[]] = [[], []];
  await repeat(plan.rounds + 1, async () => {
    holdfastMs.push(await withTemporaryStore(location, (store) => holdfastTreesMs(store, plan.trees, LEAVES)));
    if (redisPort !== null) bullmqMs.push(await bullmqTreesMs(redisPort, plan.trees, LEAVES));
  });
  return { holdfastMs: holdfastMs.slice(1), bullmqMs: bullmqMs.slice(1) };
}
