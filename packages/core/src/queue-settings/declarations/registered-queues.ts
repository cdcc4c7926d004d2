/** Decides which of the applications that register a queue publishes its codec and defaults. */

import type { JobStore } from '@holdfast/contract';
import { profileOf } from '../../codecs/codec-profile.js';
import type { JobDefaults } from '../../job-options/job-options.js';
import type { PublishedRules } from '../rules/published-rules.js';
import { declaredRules, lacksPublishedCodec, syncRules } from '../rules/rule-table.js';
import { type Announcement, latestFirst } from './announcements.js';

export interface QueueRegistration {
  /** Includes the application's defaults for all queues. */
  readonly defaults?: JobDefaults | undefined;
  readonly hasOwnDefaults?: boolean;
  /** Whether this process has a worker for the queue. */
  readonly isProcessed?: boolean;
}

type Registrations = ReadonlyMap<string, QueueRegistration>;

/** The queues for which a process has defaults, as it announces them. */
export function defaultsClaims(registrations: Registrations): [queue: string, precedence: number][] {
  return [...registrations].filter(([, { defaults }]) => defaults).map(([queue, one]) => [queue, precedenceOf(one)]);
}

export function publishRegistrations(
  store: JobStore,
  registrations: Registrations,
  own: Announcement,
  others: readonly Announcement[],
): Promise<void> {
  const rivals = others.map((other) => ({ claims: new Map(other.defaults), isLater: latestFirst(other, own) < 0 }));
  return syncRules(store, [...registrations.keys()], (stored, queue) => {
    const registration = registrations.get(queue)!;
    const { defaults, isProcessed } = registration;
    const declared = declaredRules(store, queue);
    const codec = lacksPublishedCodec(declared, stored) ? undefined : declared.codec;
    const precedence = precedenceOf(registration);
    const yields = rivals.some(({ claims, isLater }) => {
      const claimed = claims.get(queue) ?? -1;
      // A process without defaults announces nothing, so in a tie it yields to the rival, which cannot see it.
      return claimed > precedence || (claimed === precedence && (isLater || defaults === undefined));
    });
    const setsCodec = codec && (isProcessed || stored.isProducerCodec !== false);
    const change = yields ? {} : defaultsChange(registration, stored);
    return {
      isRegistered: true,
      ...(setsCodec && { codec: profileOf(codec), isProducerCodec: !isProcessed }),
      ...change,
    };
  });
}

function precedenceOf({ hasOwnDefaults, isProcessed }: QueueRegistration): number {
  return (hasOwnDefaults ? 2 : 0) + (isProcessed ? 1 : 0);
}

/** A worker's defaults outlast it. Those of a producer that has ended give way, or they could never be removed. */
function defaultsChange(registration: QueueRegistration, stored: PublishedRules): PublishedRules {
  const { defaults, hasOwnDefaults, isProcessed } = registration;
  if (isProcessed) return { defaults, isProducerDefaults: false };
  if (JSON.stringify(defaults) === JSON.stringify(stored.defaults)) return hasOwnDefaults ? { defaults } : {};
  const isReplaceable = stored.isProducerDefaults ?? stored.defaults === undefined;
  return hasOwnDefaults || isReplaceable ? { defaults, isProducerDefaults: true } : {};
}
