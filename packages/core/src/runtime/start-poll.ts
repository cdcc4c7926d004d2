import { systemClock } from '../system/system-clock.js';
import { SharedPoll } from './shared-poll.js';

/** Polls in real time even on a virtual clock, so that a test can await an update without advancing time. */
export function startPoll<Value>(
  read: (keys: readonly string[]) => Promise<ReadonlyMap<string, Value>>,
): SharedPoll<Value> {
  return new SharedPoll(systemClock, read);
}
