import type { SqlStore } from '@holdfast/sql-store';
import type { VirtualClock } from '@holdfast/testing';
import type { Subject } from './compare-stores.js';

interface SqlSubjectParts {
  /** Its SQL must read the time that `setTime` sets. */
  readonly store: SqlStore<unknown>;
  readonly clock: VirtualClock;
  setTime(nowMs: number): Promise<unknown>;
  close(): Promise<void>;
}

/** Adapts a SQL store, whose timers run in real time, by sweeping it at each virtual moment when something is due. */
export function sqlSubject({ store, clock, setTime, close }: SqlSubjectParts): Subject {
  const advance = async (ms: number) => {
    const untilMs = clock.now() + ms;
    for (;;) {
      const dueInMs = await store.sweepNow();
      const leftMs = untilMs - clock.now();
      if (leftMs === 0) return;
      await clock.advance(Math.min(leftMs, Math.max(1, dueInMs)));
      await setTime(clock.now());
    }
  };
  return { store, advance, close };
}
