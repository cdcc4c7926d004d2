import { type Commit, StoreFullError } from '@holdfast/contract';
import { STEPS_NAMESPACE } from '@holdfast/contract/internal';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { DAY_MS, HOUR_MS, LEASE_MS } from '../scenario.js';

/** Lets time pass, freezes and kills processes, restarts the store and fills its disk. */
export function faults(cluster: Cluster): Feature {
  const { random, processes } = cluster;

  function kill(): void {
    const index = random.below(processes.length);
    cluster.log(`${processes[index]!.name} is killed and replaced`);
    cluster.startProcess(index);
  }

  /** At most one process is frozen, and the invariants require the others to carry on without it. */
  function freezeOrThaw(running: Process): void {
    const process = processes.find(({ isFrozen }) => isFrozen) ?? running;
    process.isFrozen = !process.isFrozen;
    cluster.log(`${process.name} ${process.isFrozen ? 'freezes' : 'continues'}`);
    if (!process.isFrozen) process.wake(cluster.clock.now());
  }

  function restart(): Promise<void> {
    const how = random.pick(['closed', 'killed'] as const);
    cluster.log(`the store is ${how}, and everything restarts`);
    return cluster.start(how);
  }

  /** Only the commits that record steps find the disk full. */
  function fillDisk({ name, calls }: Process): void {
    for (const call of calls) {
      const head = call.method === 'commit' ? (call.args[0] as Commit).writes[0] : undefined;
      if (head?.namespace !== STEPS_NAMESPACE || !head.key.startsWith('j/') || !head.value) continue;
      cluster.log(`${name} finds the disk full`);
      calls.delete(call);
      call.respond(Promise.reject(new StoreFullError('the test', 0)));
    }
  }

  return {
    operations: [
      { weight: 12, run: () => cluster.advance(1 + random.below(random.pick([100, 600, 3000]))) },
      {
        weight: 3,
        run: () => cluster.advance(random.pick([LEASE_MS, LEASE_MS, LEASE_MS, HOUR_MS, DAY_MS, 15 * DAY_MS])),
      },
      { weight: 3, run: freezeOrThaw },
      { weight: 6, run: fillDisk },
      { weight: 2, run: kill },
      { weight: 1, run: restart },
    ],
  };
}
