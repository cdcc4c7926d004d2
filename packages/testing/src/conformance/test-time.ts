import { settled, type VirtualClock } from '../virtual-clock.js';

/** Controls time for a store under test, whether virtual or real. */
export interface TestTime {
  /** The timing tolerance: events closer together than this may be observed in either order. */
  readonly graceMs: number;
  monotonicMs(): number;
  /** Advances time and runs whatever becomes due. */
  advance(ms: number): Promise<void>;
  /** Waits until pending calls have reached the store. */
  settle(): Promise<void>;
}

export function virtualTime(clock: VirtualClock, catchUp?: () => Promise<void>): TestTime {
  return {
    graceMs: 1,
    monotonicMs: () => clock.monotonicMs(),
    async advance(ms) {
      await clock.advance(ms);
      await catchUp?.();
    },
    settle: catchUp ?? settled,
  };
}

const REAL_GRACE_MS = 250;
const REAL_SETTLE_MS = 50;

export const realTime: TestTime = {
  graceMs: REAL_GRACE_MS,
  monotonicMs: () => performance.now(),
  advance: pause,
  settle: () => pause(REAL_SETTLE_MS),
};

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
