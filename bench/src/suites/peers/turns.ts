/** A run's position within its workload and round. */
export interface Turn {
  readonly turn: number;
  readonly entrant: string;
}

/**
 * Orders the runs of one round. The order rotates between rounds, and every queue runs next to a run of the reference,
 * so that each pair sees similar machine conditions.
 */
export function planTurns(entrants: readonly string[], reference: string, round: number): string[] {
  const others = entrants.filter((name) => name !== reference);
  if (!entrants.includes(reference)) return rotated(others, round);
  if (others.length === 0) return [reference];
  // The pattern is: reference, a, b, reference, c, d, reference.
  const turns = rotated(others, round).flatMap((name, index) => (index % 2 === 0 ? [reference, name] : [name]));
  return others.length % 2 === 0 ? [...turns, reference] : turns;
}

/** Returns the run nearest to `turn`. The earlier one wins a tie. */
export function nearestTurn<One extends Turn>(turns: readonly One[], turn: number): One | undefined {
  let nearest: One | undefined;
  for (const candidate of turns) {
    if (nearest === undefined || Math.abs(candidate.turn - turn) < Math.abs(nearest.turn - turn)) nearest = candidate;
  }
  return nearest;
}

export function rotated<Item>(items: readonly Item[], by: number): Item[] {
  return items.map((_, index) => items[(index + by) % items.length]!);
}
