export const CONCURRENCY = 100;
export const LEAVES = 3;
/** The larger fan-in and the larger batch have this many times the jobs of the smaller ones. */
export const GROWTH = 10;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
  readonly trees: number;
  /** The jobs of the smaller flow, including the one that waits. */
  readonly fanIn: number;
  /** The jobs of the smaller batch. */
  readonly batchJobs: number;
}

export function planOf(rounds: number, scale: number): Plan {
  const scaled = (count: number) => Math.ceil(count * scale);
  // The larger fan-in is already the largest flow that is allowed.
  const fanIn = Math.max(2, Math.min(1000, scaled(1000)));
  return { rounds, scale, trees: scaled(1000), fanIn, batchJobs: scaled(100_000) };
}
