export const RATE = { max: 200, perMs: 1000 };
/** Starts are timed in the handlers. The margin keeps varying delays after the claim from counting as a violation. */
export const WINDOW_MS = 0.9 * RATE.perMs;
export const AT_ONCE_LIMIT = 2;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
  readonly blockedJobs: number;
  readonly activeGroups: number;
  /** More than `activeGroups`, so that their memory stands out from the variation of a process's resident size. */
  readonly storedGroups: number;
}

export function planOf(rounds: number, scale: number): Plan {
  const scaled = (count: number) => Math.ceil(count * scale);
  return { rounds, scale, blockedJobs: scaled(1e6), activeGroups: scaled(100_000), storedGroups: scaled(1e6) };
}
