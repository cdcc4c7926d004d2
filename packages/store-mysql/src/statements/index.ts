import type { StatementName } from '@holdfast/sql-store';
import type { Statement } from '../sql/statement.js';
import * as actions from './actions.js';
import * as awaited from './awaited-jobs.js';
import { claim, leaseJobs, nextNames, queueHeads, readyNames } from './claim.js';
import * as deadGroups from './dead-groups.js';
import { decide } from './decisions.js';
import * as enqueue from './enqueue.js';
import * as entries from './entries.js';
import * as events from './events.js';
import * as followers from './followers.js';
import { mark, moveToBack } from './group-positions.js';
import * as jobs from './job-queries.js';
import * as keys from './keys-and-requests.js';
import * as lanes from './lanes.js';
import { holdLeases, leasesToAwait } from './lease-locks.js';
import * as limits from './limits.js';
import * as notes from './notes.js';
import * as plans from './plans.js';
import * as queues from './queues.js';
import * as session from './session.js';
import * as settle from './settlement.js';
import * as sweep from './sweep.js';
import * as workers from './workers.js';

/** The MySQL implementation of each named statement. */
export const STATEMENTS: { readonly [Name in StatementName]: Statement<Name> } = {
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
  deadDebounced: followers.deadDebounced,
  newestDebounced: followers.newestDebounced,
  retakeKeys: followers.retakeKeys,
  findRequests: keys.findRequests,
  keepRequests: keys.keepRequests,
  claim,
  queueHeads,
  nextNames,
  readyNames,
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
  lockUnchanged: actions.lockUnchanged,
  reprioritise: actions.reprioritise,
  transfer: actions.transfer,
  remove: actions.remove,
  forget: actions.forget,
  decide,
  jobIdentity: keys.jobIdentity,
  mark,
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
  queueNames: queues.queueNames,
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
