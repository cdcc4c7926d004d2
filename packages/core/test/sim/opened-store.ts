import { HoldfastError } from '@holdfast/contract';
import type { LogEngine } from '../../src/log-store/engine/log-engine.js';
import { InvariantViolation } from './checks/invariants.js';
import type { Reopened } from './checks/reopen-check.js';
import { ProcessEnded, SimFileSystem } from './sim-file-system.js';
import type { Loss, SimWorld } from './sim-world.js';
import { viewStore } from './store-view.js';

const NO_LISTENERS = { onFatal: () => {}, onLeasesDue: () => {} };

/** Opens a store and reads its entire contents. A crash must never cause the open to be rejected. */
export function openAndInspect(world: SimWorld, loss: Loss): Reopened {
  try {
    const engine = world.open(new SimFileSystem(world.disk, world.random), NO_LISTENERS);
    world.checks.that('corruption detection', true, () => '');
    return inspectStore(engine, world, loss);
  } catch (error) {
    if (!(error instanceof HoldfastError)) throw error;
    throw Object.assign(new InvariantViolation('corruption detection', error.message), { cause: error });
  }
}

export function inspectStore(engine: LogEngine, world: SimWorld, loss: Loss): Reopened {
  const { checks, latestWallMs } = world;
  const view = viewStore(engine, world.disk);
  const recount = new Map<string, number>();
  for (const { queue, shown } of view.jobs.values()) {
    const key = `${queue} ${shown}`;
    recount.set(key, (recount.get(key) ?? 0) + 1);
  }
  for (const { name, counts } of engine.queues()) {
    for (const [state, count] of Object.entries(counts)) {
      const found = recount.get(`${name} ${state}`) ?? 0;
      checks.that('conservation', found === count, () => `${name} counts ${count} ${state} jobs, but lists ${found}`);
    }
  }
  const detailOf = (id: number) => engine.job(`${engine.storeTag}-${id.toString(36)}`);
  const payloadOf = (id: number) => String(detailOf(id)?.payload);
  return { view, loss, latestWallMs, payloadOf, detailOf, wasEarlierFormat: world.settings.upgradeAtMs !== undefined };
}

/** Opens a store with a planned crash. Returns whether the crash happened before the open finished. */
export function endsInOpen(world: SimWorld, files: SimFileSystem): boolean {
  try {
    world.open(files, NO_LISTENERS);
  } catch (error) {
    if (!(error instanceof ProcessEnded) && !files.ended) throw error;
  }
  return files.ended;
}
