import type { Clock } from '@holdfast/contract';
import { SharedPoll } from './shared-poll.js';
import { systemClock } from './system-clock.js';

/**
 * Polls in real time even if the store has a virtual clock, so that a test can await an update without advancing time.
 * @param clock Differs from the real one only in a simulation.
 */
export function startPoll<Value>(
  read: (keys: readonly string[]) => Promise<ReadonlyMap<string, Value>>,
  clock: Clock = systemClock,
): SharedPoll<Value> {
  return new SharedPoll(clock, read);
}
