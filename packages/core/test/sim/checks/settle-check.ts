import type { JobDetail, SettleResult } from '@holdfast/contract';
import type { CheckedNote } from '@holdfast/contract/internal';
import type { Moment } from './delivery-check.js';
import { type KnownJob, type OpenCall, UNREADABLE } from './known-job.js';
import type { Ledger } from './ledger.js';

export const BACKOFF_MS = 700;

export type SettleCall =
  | { readonly kind: 'ack' }
  | { readonly kind: 'fail'; readonly then: 'backoff' | 'dead' | { readonly retryInMs: number } }
  | { readonly kind: 'release'; readonly delayMs: number }
  | { readonly kind: 'extend'; readonly leaseMs: number }
  | { readonly kind: 'note'; readonly note: CheckedNote };

const ACTIONS: readonly OpenCall[] = ['cancel', 'remove', 'redrive'];

/** Checks the result of a call with a lease token: it must be `ok` exactly when the token is the active lease's. */
export function settled(
  ledger: Ledger,
  id: number,
  token: number,
  call: SettleCall,
  result: SettleResult,
  at: Moment,
): void {
  const { checks } = ledger;
  const job = ledger.jobs.get(id);
  const isVague = job !== undefined && job.uncertainUpToSeq >= at.seq;
  const isLive = job?.now.state === 'leased' && job.token === token;
  const isRepeat = call.kind === 'ack' && job?.now.state === 'completed' && job.token === token;
  checks.that(
    'fencing',
    result !== 'ok' || isLive || isRepeat || isVague,
    () => `${call.kind} of job ${id} succeeded with a stale token`,
  );
  const isDoubtful = isVague || (job?.openCalls.some((open) => ACTIONS.includes(open)) ?? false);
  const describeFailure = () => `the lease of job ${id} ended ${(job?.deadlineMs ?? 0) - at.monotonicMs} ms early`;
  checks.that('lease time', result === 'ok' || !isLive || isDoubtful, describeFailure);
  if (result === 'ok' && isLive && job !== undefined) apply(job, call, at);
}

function apply(job: KnownJob, call: SettleCall, at: Moment): void {
  const { attempts } = job.now;
  if (call.kind === 'extend') job.deadlineMs = at.monotonicMs + call.leaseMs;
  else if (call.kind === 'note') return;
  else if (call.kind === 'ack') job.change(at.seq, 'completed', attempts);
  else if (call.kind === 'fail') attemptEnded(job, call.then, 'failed', at);
  else {
    job.change(at.seq, 'waiting', attempts - 1);
    job.runAtMs = at.wallMs + call.delayMs;
    job.repeat = 'released';
  }
}

type Ending = Extract<SettleCall, { kind: 'fail' }>['then'];

function attemptEnded(job: KnownJob, then: Ending, reason: 'failed' | 'expired', at: Moment): void {
  const { attempts } = job.now;
  const { maxAttempts } = job.spec;
  const isDead = then === 'dead' || (maxAttempts !== null && attempts >= maxAttempts);
  job.change(at.seq, isDead ? 'dead' : 'waiting', attempts);
  job.runAtMs = at.wallMs + (typeof then === 'object' ? then.retryInMs : BACKOFF_MS);
  job.repeat = reason;
}

/**
 * Records the application's reply to a ping: each lease that was overdue when the ping was sent ends as a failed
 * attempt.
 */
export function leasesExpired(ledger: Ledger, askedMs: number, at: Moment): number {
  const over = ledger.leased.filter(({ deadlineMs }) => deadlineMs <= askedMs);
  for (const job of over) if (!hasPendingAction(job)) attemptEnded(job, 'backoff', 'expired', at);
  return over.length;
}

/** Call before the turn that expires leases. A pending action may have ended one, and can return in that turn. */
export function leasesExpiring(ledger: Ledger, askedMs: number): void {
  for (const job of ledger.leased.filter((one) => one.deadlineMs <= askedMs && hasPendingAction(one))) {
    job.uncertainUpToSeq = Number.POSITIVE_INFINITY;
    job.repeat = 'expired';
  }
}

function hasPendingAction({ openCalls }: KnownJob): boolean {
  return openCalls.some((open) => ACTIONS.includes(open));
}

/** The states in which each call may leave a job. */
const AFTER: Record<OpenCall, readonly (JobDetail['state'] | undefined)[]> = {
  ack: ['completed'],
  fail: ['scheduled', 'ready', 'dead'],
  release: ['scheduled', 'ready'],
  cancel: ['cancelled', undefined],
  remove: [undefined],
  runNow: ['scheduled', 'ready'],
  reprioritise: ['scheduled', 'ready'],
  transfer: ['scheduled', 'ready'],
  redrive: ['ready'],
};

/** Checks the result of an action against `found`, the job as the store now shows it. */
export function checkAction(
  ledger: Ledger,
  job: KnownJob,
  call: OpenCall,
  done: number,
  found: JobDetail | undefined,
  at: Moment,
): void {
  ledger.end(job, call);
  const { checks } = ledger;
  const isFinal = call === 'cancel' || call === 'remove';
  const hasEnded = found === undefined || found.state === 'cancelled';
  const describeFailure = () => `${call} of job ${job.id} was done, and it is ${found?.state}`;
  checks.that('actions persist', !isFinal || done === 0 || hasEnded, describeFailure);
  if (call === 'redrive' && done > 0) job.repeat = 'redriven';
  if (done > 0) job.ordered = false;
  const isOpen = job.openCalls.length > 0;
  const before = job.now;
  const state = coarseStateOf(found?.state);
  const isUnchanged = state === before.state || (found === undefined && isForgettable(before.state));
  const isExpired = state === 'cancelled' && job.expiresAtMs !== undefined;
  // A waiting claim leased the job in this same turn, or failed to read it, and its result comes next.
  const isClaimed = ledger.openClaims > 0 && (state === 'leased' || found?.lastError?.class === UNREADABLE);
  const isUnclear = isOpen || isClaimed || job.uncertainUpToSeq > 0;
  const isExplained = isUnchanged || isExpired || isUnclear || AFTER[call].includes(found?.state);
  checks.that(
    'actions persist',
    isExplained,
    () => `job ${job.id} was ${before.state}, and after ${call} it is ${found?.state}`,
  );
  job.versions = [{ seq: ledger.durableSeq, state, attempts: found?.attempts ?? before.attempts }];
  job.uncertainUpToSeq = isOpen ? Number.POSITIVE_INFINITY : at.seq;
  if (found === undefined) return;
  job.runAtMs = found.state === 'ready' ? Math.min(found.runAtMs, at.wallMs) : found.runAtMs;
  job.priority = found.priority;
  job.queue = found.queue;
}

function isForgettable(state: string): boolean {
  return state === 'completed' || state === 'cancelled';
}

function coarseStateOf(state: JobDetail['state'] | undefined) {
  if (state === undefined) return 'removed';
  return state === 'scheduled' || state === 'ready' ? 'waiting' : state;
}
