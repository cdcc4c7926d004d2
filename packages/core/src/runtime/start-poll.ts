import { SharedPoll } from './shared-poll.js';
import { systemClock } from './system-clock.js';

/** Polls in real time even on a virtual clock, so that a test can await an update without advancing time. */
export function startPoll<Value>(
  read: (keys: readonly string[]) => Promise<ReadonlyMap<string, Value>>,
): SharedPoll<Value> {
  return new SharedPoll(systemClock, read);
}
