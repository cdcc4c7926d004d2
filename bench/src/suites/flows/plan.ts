export const CONCURRENCY = 100;
export const LEAVES = 3;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
  readonly trees: number;
  readonly batchJobs: number;
}

export function planOf(rounds: number, scale: number): Plan {
  const scaled = (count: number) => Math.ceil(count * scale);
  return { rounds, scale, trees: scaled(1000), batchJobs: scaled(1_000_000) };
}
