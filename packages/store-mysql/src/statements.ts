import type { StatementName } from '@holdfast/sql-store';
import * as actions from './steps/actions.js';
import * as awaited from './steps/awaited-jobs.js';
import { claim, leaseJobs, nextNames, queueHeads } from './steps/claim.js';
import * as deadGroups from './steps/dead-groups.js';
import { decide } from './steps/decisions.js';
import * as enqueue from './steps/enqueue.js';
import * as entries from './steps/entries.js';
import * as events from './steps/events.js';
import * as followers from './steps/followers.js';
import { moveToBack } from './steps/group-positions.js';
import * as jobs from './steps/job-queries.js';
import * as keys from './steps/keys-and-requests.js';
import * as lanes from './steps/lanes.js';
import { holdLeases, leasesToAwait } from './steps/lease-locks.js';
import * as limits from './steps/limits.js';
import * as notes from './steps/notes.js';
import * as plans from './steps/plans.js';
import * as queues from './steps/queues.js';
import * as session from './steps/session.js';
import * as settle from './steps/settlement.js';
import type { Step } from './steps/step.js';
import * as sweep from './steps/sweep.js';
import * as workers from './steps/workers.js';

/** The MySQL implementation of each store operation. */
export const STEPS: { readonly [Name in StatementName]: Step<Name> } = {
  enqueue: enqueue.enqueue,
  enqueueKeyed: enqueue.enqueueKeyed,
  replace: enqueue.replace,
  holdWaiting: enqueue.holdWaiting,
  clone: enqueue.clone,
  lockNames: keys.lockNames,
  tryLockNames: keys.tryLockNames,
  keyHolders: keys.keyHolders,
  keyWindows: keys.keyWindows,
  takeKeyChecks: followers.takeKeyChecks,
  addKeyChecks: followers.addKeyChecks,
  resumeJobs: followers.resumeJobs,
  findRequests: keys.findRequests,
  keepRequests: keys.keepRequests,
  claim,
  queueHeads,
  nextNames,
  ack: settle.ack,
  fail: settle.fail,
  release: settle.release,
  extend: settle.extend,
  locate: settle.locate,
  holdLeases,
  leasesToAwait,
  notedLeases: notes.notedLeases,
  keepNotes: notes.keepNotes,
  cancel: actions.cancel,
  redrive: actions.redrive,
  runNow: actions.runNow,
  reprioritise: actions.reprioritise,
  transfer: actions.transfer,
  remove: actions.remove,
  forget: actions.forget,
  decide,
  moveToBack,
  holdAwaited: awaited.holdAwaited,
  releaseAwaited: awaited.releaseAwaited,
  forgetAwaited: awaited.forgetAwaited,
  ends: awaited.ends,
  expireJobs: actions.expireJobs,
  snapshot: plans.snapshot,
  hasBeen: plans.hasBeen,
  plannedCounts: plans.plannedCounts,
  deaths: deadGroups.deaths,
  deathSamples: deadGroups.deathSamples,
  forgetDeaths: deadGroups.forgetDeaths,
  tellWorkers: workers.tellWorkers,
  crews: workers.crews,
  busyWorkers: workers.busyWorkers,
  detail: jobs.detail,
  page: jobs.page,
  count: jobs.count,
  countByQueue: jobs.countByQueue,
  numbers: jobs.numbers,
  leases: jobs.leases,
  deadJobs: jobs.deadJobs,
  endedContents: jobs.endedContents,
  leaseExpiries: jobs.leaseExpiries,
  queues: queues.queues,
  totals: queues.totals,
  fold: queues.fold,
  catchUp: plans.catchUp,
  forgetThroughput: queues.forgetThroughput,
  queueIds: queues.queueIds,
  addQueues: queues.addQueues,
  pause: queues.pause,
  resume: queues.resume,
  look: sweep.look,
  promote: sweep.promote,
  overdueLeases: sweep.overdueLeases,
  endedHeads: sweep.endedHeads,
  beyondCount: sweep.beyondCount,
  beyondAge: sweep.beyondAge,
  beyondBytes: sweep.beyondBytes,
  forgetEvents: sweep.forgetEvents,
  forgetLeaseExpiries: sweep.forgetLeaseExpiries,
  forgetRequests: keys.forgetRequests,
  forgetWindows: keys.forgetWindows,
  protectIds: session.protectIds,
  sinceSkip: session.sinceSkip,
  nextProcess: session.nextProcess,
  meta: session.meta,
  time: session.time,
  storage: session.storage,
  listenOn: events.listenOn,
  lastEvent: events.lastEvent,
  events: events.events,
  entriesByKey: entries.entriesByKey,
  entriesInRange: entries.entriesInRange,
  dueEntries: entries.dueEntries,
  lockStripes: entries.lockStripes,
  entryVersions: entries.entryVersions,
  writeEntries: entries.writeEntries,
  reserveEntry: entries.reserveEntry,
  createEntries: entries.createEntries,
  entryCommits: entries.entryCommits,
  laneState: lanes.laneState,
  openLanes: lanes.openLanes,
  resetLanes: lanes.resetLanes,
  lockLaneJobs: lanes.lockLaneJobs,
  wokenQueues: lanes.wokenQueues,
  leaseJobs,
  limitRevision: limits.limitRevision,
  limitFacts: limits.limitFacts,
  saveLimits: limits.saveLimits,
  forgetScopes: limits.forgetScopes,
  leaseGroups: limits.leaseGroups,
  groupCounts: limits.groupCounts,
};
