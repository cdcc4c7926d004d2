import { settled, type VirtualClock } from '../virtual-clock.js';

/** Controls time for a store under test, whether virtual or real. */
export interface TestTime {
  /** The timing tolerance: events closer together than this may be observed in either order. */
  readonly graceMs: number;
  /** How long before a deadline a test checks that it has not passed. The calls in between may take this long. */
  readonly marginMs: number;
  /** Advances time and runs whatever becomes due. */
  advance(ms: number): Promise<void>;
  /** Waits until pending calls have reached the store. */
  settle(): Promise<void>;
}

export function virtualTime(clock: VirtualClock): TestTime {
  return { graceMs: 1, marginMs: 1, advance: (ms) => clock.advance(ms), settle: settled };
}

const REAL_GRACE_MS = 250;
const REAL_MARGIN_MS = 2500;
const REAL_SETTLE_MS = 50;

export const realTime: TestTime = {
  graceMs: REAL_GRACE_MS,
  marginMs: REAL_MARGIN_MS,
  advance: pause,
  settle: () => pause(REAL_SETTLE_MS),
};

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
