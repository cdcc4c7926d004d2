import type { IfFailed } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';

export interface GraphNode {
  readonly key: string;
  readonly after: readonly string[];
  readonly ifFailed: IfFailed;
}

/** Returns an acyclic graph of 2 to 8 nodes, each of which comes after its dependencies. */
export function randomGraph(random: SeededRandom): GraphNode[] {
  const keys = Array.from({ length: 2 + random.below(7) }, (_, index) => `job${index}`);
  const density = random.pick([0.25, 0.5, 0.8]);
  return keys.map((key, index) => ({
    key,
    after: keys.slice(0, index).filter(() => random.chance(density)),
    ifFailed: random.chance(0.3) ? 'run' : 'stop',
  }));
}
