import type { Rules } from '../rules.js';
import { actingRules } from './acting.js';
import { browsingRules } from './browsing.js';
import { claimRules } from './claim.js';
import { closingRules } from './closing.js';
import { deadGroupRules } from './dead-groups.js';
import { dedupeRules } from './dedupe.js';
import { endingRules } from './ending.js';
import { enqueueRules } from './enqueue.js';
import { eventRules } from './events.js';
import { expiryRules } from './expiry.js';
import { failingRules } from './failing.js';
import { findingRules } from './finding.js';
import { headerRules } from './headers.js';
import { hostileValueRules } from './hostile-values.js';
import { jobExpiryRules } from './job-expiry.js';
import { leaseRules } from './leases.js';
import { notingRules } from './noting.js';
import { orderRules } from './order.js';
import { pausingRules } from './pausing.js';
import { planningRules } from './planning.js';
import { racingRules } from './racing.js';
import { readingRules } from './reading.js';
import { redrivingRules } from './redriving.js';
import { releasingRules } from './releasing.js';
import { reopeningRules } from './reopening.js';
import { requestRules } from './requests.js';
import { retentionRules } from './retention.js';
import { searchingRules } from './searching.js';
import { settlingRules } from './settling.js';
import { transferringRules } from './transferring.js';
import { validationRules } from './validation.js';
import { waitingRules } from './waiting.js';

/** All test groups, in the order in which a store author is likely to implement them. */
export const groups: Readonly<Record<string, Rules>> = {
  enqueue: enqueueRules,
  dedupe: dedupeRules,
  'request ids': requestRules,
  validation: validationRules,
  claim: claimRules,
  'the order of jobs': orderRules,
  'a waiting claim': waitingRules,
  leases: leaseRules,
  'settling a lease': settlingRules,
  notes: notingRules,
  'a failed job': failingRules,
  release: releasingRules,
  'lease expiry': expiryRules,
  redrive: redrivingRules,
  'operator actions': actingRules,
  transfer: transferringRules,
  'a paused queue': pausingRules,
  'job expiry': jobExpiryRules,
  'headers and timeout': headerRules,
  retention: retentionRules,
  events: eventRules,
  waitForEnd: endingRules,
  browse: browsingRules,
  search: searchingRules,
  find: findingRules,
  deadGroups: deadGroupRules,
  plan: planningRules,
  queries: readingRules,
  'hostile values': hostileValueRules,
  concurrency: racingRules,
  close: closingRules,
  reopen: reopeningRules,
};
