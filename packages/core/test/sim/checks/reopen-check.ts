import type { JobDetail } from '@holdfast/contract';
import type { Loss } from '../sim-world.js';
import type { StoreView, ViewedJob } from '../store-view.js';
import { COMMIT_QUEUE } from './entry-ledger.js';
import { checkLastError, checkLostLease, RunMetaWrites } from './facts-check.js';
import { type FoundKeyed, KEYED_QUEUE } from './key-ledger.js';
import type { JobSpec, JobVersion, KnownJob, OpenCall } from './known-job.js';
import { UNREADABLE } from './known-job.js';
import type { Ledger, OpenEnqueue } from './ledger.js';

/** What an open found, and what the preceding crash may have lost. */
export interface Reopened {
  readonly view: StoreView;
  readonly loss: Loss;
  /** The highest value that the wall clock has reached. */
  readonly latestWallMs: number;
  /** Reads the payload of a job that is not in the ledger. */
  payloadOf(id: number): string;
  detailOf(id: number): JobDetail | undefined;
  /** Whether the log began in the format of the previous release. */
  readonly wasEarlierFormat: boolean;
}

/** Checks that an open found everything that was guaranteed, and nothing else. Does not update the ledger. */
export function checkReopened(ledger: Ledger, found: Reopened): Map<number, OpenEnqueue> {
  const { checks } = ledger;
  const { view, loss } = found;
  const { foundSeq } = view;
  const floor = ledger.durableSeq - 1;
  checks.that('committed prefix', foundSeq >= floor, () => `commit ${foundSeq} is the last, and ${floor} was durable`);
  for (const job of ledger.jobs.values()) {
    const last = job.now;
    const isKept = loss === 'unsynced' || last.seq <= foundSeq || last.seq <= ledger.durableSeq;
    checks.that(
      'only power loss rolls back',
      isKept,
      () => `job ${job.id} was rolled back to commit ${foundSeq} without a power failure`,
    );
    checkJob(ledger, job, found);
    checkFacts(ledger, job, found);
  }
  for (const queue of new Set([...ledger.paused.keys(), ...view.pauses.keys()])) checkPause(ledger, queue, found);
  ledger.keys.checkReopened(liveKeyed(found));
  ledger.entries.checkReopened(view.commits);
  return checkUnknown(ledger, found);
}

function liveKeyed({ view, payloadOf }: Reopened): FoundKeyed[] {
  const live = [...view.jobs.values()].filter(({ queue, state }) => queue === KEYED_QUEUE && state === 'waiting');
  return live.map(({ id }) => ({ id, payload: payloadOf(id) }));
}

function checkPause({ checks, paused }: Ledger, queue: string, { view, latestWallMs }: Reopened): void {
  const known = paused.get(queue);
  if (known === 'open') return;
  const shown = view.pauses.get(queue);
  const isPaused = shown !== undefined;
  // A pause that has expired takes effect again if the clock is set back.
  const mayHaveEnded = [known, shown].some((pause) => (pause?.untilMs ?? Number.POSITIVE_INFINITY) <= latestWallMs);
  const describeFailure = () =>
    `${queue} is ${isPaused ? '' : 'not '}paused, contrary to the result that an operator received`;
  checks.that('actions persist', isPaused === (known !== undefined) || mayHaveEnded, describeFailure);
}

function checkJob(ledger: Ledger, job: KnownJob, found: Reopened): void {
  const { view, latestWallMs } = found;
  const { checks } = ledger;
  const { id, spec } = job;
  const row = view.jobs.get(id);
  const left = survivingVersion(ledger, job, view);
  const version = asOpened(job, left);
  const describeFailure = () =>
    `job ${id} was ${version.state} after ${version.attempts} attempts, and is ${row?.state} after ${row?.attempts} (commit ${view.foundSeq}; open: ${job.openCalls.join()}; ${JSON.stringify(job.versions)} durable ${ledger.durableSeq} ${found.loss})`;
  if (job.uncertainUpToSeq > view.foundSeq) {
    checks.that('no loss', row !== undefined || mayVanish(job, job.now), describeFailure);
    return;
  }
  const isOver = (spec.expiresAtMs ?? Number.POSITIVE_INFINITY) <= latestWallMs && version.state === 'waiting';
  checks.that(
    job.confirmed ? 'no loss' : 'durable before visible',
    row !== undefined || mayVanish(job, version) || isOver,
    describeFailure,
  );
  if (row === undefined) return;
  // An unconfirmed transfer may or may not have been stored.
  const queue = job.openCalls.includes('transfer') ? row.queue : job.queue;
  const text = [row.queue, row.name, row.maxAttempts, row.payloadBytes];
  const wanted = [queue, spec.name, spec.maxAttempts, Buffer.byteLength(spec.payload)];
  checks.that(
    'no phantom',
    String(text) === String(wanted),
    () => `job ${id} is ${String(text)}, not ${String(wanted)}`,
  );
  checks.that('fencing', row.state !== 'leased', () => `job ${id} is leased after an open`);
  const calls = job.openCalls;
  checks.that('ack is final', version.state !== 'completed' || row.state === 'completed', describeFailure);
  checks.that('actions persist', version.state !== 'removed', describeFailure);
  checks.that('actions persist', version.state !== 'cancelled' || row.state === 'cancelled', describeFailure);
  checks.that(
    'actions persist',
    row.state !== 'cancelled' || version.state === 'cancelled' || isOver || calls.includes('cancel'),
    describeFailure,
  );
  checks.that(
    'accurate errors',
    row.state !== 'completed' || version.state === 'completed' || calls.includes('ack'),
    describeFailure,
  );
  const isMoved = calls.includes('redrive') || (left.state === 'leased' && calls.length > 0);
  checks.that('dead only at max', version.state !== 'dead' || row.state === 'dead' || isMoved, describeFailure);
  checkDeath(ledger, job, version, row, describeFailure);
  checkAttempts(ledger, job, version, row, describeFailure);
}

/** A job's levels and meta are checked when it is delivered. */
function checkFacts({ checks, durableSeq }: Ledger, { id, runMeta }: KnownJob, found: Reopened): void {
  const row = found.view.jobs.get(id);
  const detail = row !== undefined && (runMeta.wasNoted || row.state === 'dead') ? found.detailOf(id) : undefined;
  if (detail === undefined) return;
  runMeta.check(checks, id, detail.runMeta, Math.max(found.view.foundSeq, durableSeq));
  if (detail.state !== 'dead') return;
  checkLastError(checks, detail, found.wasEarlierFormat);
  checkLostLease(checks, detail, found.view);
}

/** If only a part of a turn has survived, any version from that turn may be in it. */
function survivingVersion({ durableSeq, turnEnds }: Ledger, job: KnownJob, { foundSeq, jobs }: StoreView): JobVersion {
  const seq = Math.max(foundSeq, durableSeq);
  const row = jobs.get(job.id);
  const isFound = (version: JobVersion): boolean =>
    row === undefined
      ? mayVanish(job, version)
      : asOpened(job, version).state === row.state && version.attempts === row.attempts;
  return job.versions.find((version) => version.seq === turnEnds.get(seq) && isFound(version)) ?? job.at(seq);
}

function checkDeath(
  { checks, openClaims }: Ledger,
  { spec, openCalls }: KnownJob,
  version: JobVersion,
  row: ViewedJob,
  describeFailure: () => string,
): void {
  if (row.state !== 'dead' || version.state === 'dead' || row.lastError?.class === UNREADABLE) return;
  const isLast = row.attempts === spec.maxAttempts && (openClaims > 0 || openCalls.includes('fail'));
  checks.that('dead only at max', isLast || openCalls.includes('fail'), describeFailure);
}

function checkAttempts(
  { checks, openClaims }: Ledger,
  { openCalls }: KnownJob,
  version: JobVersion,
  row: ViewedJob,
  describeFailure: () => string,
): void {
  const least = openCalls.includes('redrive') ? 0 : version.attempts - (openCalls.includes('release') ? 1 : 0);
  const isUnread = row.lastError?.class === UNREADABLE;
  const most = version.attempts + (openClaims > 0 || isUnread ? 1 : 0);
  checks.that('attempts', row.attempts >= least && row.attempts <= most, describeFailure);
}

/** A lease does not survive its process, so the open ends the attempt. */
function asOpened({ spec }: KnownJob, version: JobVersion): JobVersion {
  if (version.state !== 'leased') return version;
  const { maxAttempts } = spec;
  return { ...version, state: maxAttempts !== null && version.attempts >= maxAttempts ? 'dead' : 'waiting' };
}

const ENDS: readonly OpenCall[] = ['ack', 'cancel', 'remove'];

/** Finished jobs may be dropped by retention. Others may disappear only if a pending call could have ended them. */
function mayVanish({ openCalls }: KnownJob, { state }: JobVersion): boolean {
  if (state === 'removed' || state === 'completed' || state === 'cancelled') return true;
  return openCalls.some((call) => ENDS.includes(call));
}

/**
 * Checks the jobs that are not in the ledger: each must belong to a pending enqueue that was applied completely and
 * once.
 */
function checkUnknown(ledger: Ledger, { view, payloadOf, latestWallMs }: Reopened): Map<number, OpenEnqueue> {
  const { checks, openEnqueues, never } = ledger;
  const met = new Map<number, OpenEnqueue>();
  const seen = new Set<string>();
  for (const [id, row] of view.jobs) {
    if (ledger.jobs.has(id) || row.queue === KEYED_QUEUE || row.queue === COMMIT_QUEUE) continue;
    const payload = payloadOf(id);
    checks.that(
      'accurate errors',
      !never.has(payload),
      () => `job ${id} (${payload}) was rejected, or was absent after an earlier open`,
    );
    checks.that('accurate errors', !seen.has(payload), () => `payload ${payload} is stored twice`);
    seen.add(payload);
    const open = [...openEnqueues].find(({ specs }) => specs.some((spec) => spec.payload === payload));
    checks.that('no phantom', open !== undefined, () => `job ${id} (${payload}) was never enqueued`);
    const spec = open!.specs.find((one) => one.payload === payload)!;
    const text = [row.queue, row.name, row.priority, row.maxAttempts];
    const wanted = [spec.queue, spec.name, spec.priority, spec.maxAttempts];
    checks.that(
      'no phantom',
      String(text) === String(wanted),
      () => `job ${id} is ${String(text)}, not ${String(wanted)}`,
    );
    checks.that('ids', id > ledger.highestId || open!.isOver, () => `ID ${id} is reused`);
    met.set(id, open!);
  }
  for (const open of new Set(met.values())) {
    // An expired job may have been cancelled and dropped by retention before its enqueue was confirmed.
    const isOver = ({ expiresAtMs }: JobSpec) => (expiresAtMs ?? Number.POSITIVE_INFINITY) <= latestWallMs;
    const missing = open.specs.filter((spec) => !seen.has(spec.payload) && !isOver(spec)).length;
    const describeFailure = () => `${missing} of the ${open.specs.length} jobs of one enqueue are missing`;
    checks.that('committed prefix', missing === 0, describeFailure);
  }
  return met;
}

/** Makes the recovered state the new baseline. Nothing in it may be lost afterwards. */
export function adoptReopened(ledger: Ledger, found: Reopened): void {
  const met = checkReopened(ledger, found);
  const { view } = found;
  const seq = view.foundSeq;
  for (const [id, open] of met) {
    const spec = open.specs.find(({ payload }) => payload === found.payloadOf(id))!;
    const job = ledger.addRecovered(id, spec, open, seq);
    ledger.openEnqueues.delete(open);
    job.confirmed = false;
  }
  for (const job of ledger.jobs.values()) {
    adoptJob(job, view.jobs.get(job.id), seq);
    job.runMeta = new RunMetaWrites(job.runMeta.wasNoted ? found.detailOf(job.id)?.runMeta : undefined);
  }
  ledger.keys.adoptReopened(liveKeyed(found));
  ledger.entries.adoptReopened(view.commits);
  ledger.closeOpenEnqueues();
  ledger.turnEnds.clear();
  ledger.paused.clear();
  for (const [queue, { untilMs }] of view.pauses) ledger.paused.set(queue, { untilMs });
  ledger.openClaims = 0;
  ledger.durableSeq = seq;
}

function adoptJob(job: KnownJob, row: ViewedJob | undefined, seq: number): void {
  const before = job.now;
  const state = row === undefined ? 'removed' : row.state;
  const attempts = row?.attempts ?? before.attempts;
  job.versions = [{ seq, state, attempts }];
  if (job.openCalls.length > 0) job.ordered = false;
  job.openCalls = [];
  job.uncertainUpToSeq = 0;
  if (row === undefined) return;
  const hadRun = before.attempts > 0 || attempts > 0;
  if (hadRun) job.repeat = 'process ended';
  job.priority = row.priority;
  job.queue = row.queue;
  job.runAtMs = row.runAtMs;
  job.wasDue = row.shown === 'ready';
  job.expiresAtMs = row.expiresAtMs;
  job.wasOffered = false;
}
