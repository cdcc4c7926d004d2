import type { Clock, JobStore } from '@holdfast/contract';
import { perStore } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { systemClock } from '../../runtime/system-clock.js';
import { RuleFollower } from './rule-table.js';

/** A `Queue` takes no clock, so a simulation replaces the one for its store here. */
export const followerTimeOf = perStore((): { clock: Clock } => ({ clock: systemClock }));

export function followRules(store: JobStore, queue: string, codec: PayloadCodec | undefined): RuleFollower {
  return new RuleFollower(store, queue, codec, followerTimeOf(store).clock);
}
