import type { ClaimedJob } from '../../../src/log-store/engine/engine-calls.js';
import type { KnownJob } from './known-job.js';
import type { Ledger } from './ledger.js';

export interface Moment {
  readonly wallMs: number;
  readonly monotonicMs: number;
  /** The sequence number of the last commit written. */
  readonly seq: number;
}

/** Checks that a claim was allowed to return this job, and records the delivery. */
export function delivered(ledger: Ledger, claimed: ClaimedJob, leaseMs: number, at: Moment): void {
  const { checks } = ledger;
  const { id, token, attempt } = claimed;
  checks.that('token order', token > ledger.lastToken, () => `token ${token} follows ${ledger.lastToken}`);
  ledger.lastToken = token;
  const job = ledger.jobs.get(id);
  const isAsked = () =>
    [...ledger.openEnqueues].some(({ specs }) => specs.some(({ payload }) => payload === claimed.payload));
  checks.that(
    'durable before visible',
    job !== undefined || !isAsked(),
    () => `job ${id} runs before its enqueue was confirmed`,
  );
  checks.that('no phantom', job !== undefined, () => `job ${id} (${String(claimed.payload)}) was never enqueued`);
  if (job === undefined) return;
  checkContents(ledger, job, claimed);
  job.runMeta.check(checks, id, claimed.runMeta, at.seq);
  if (job.uncertainUpToSeq < at.seq) {
    checkState(ledger, job, claimed, at);
    checkOrder(ledger, job, at);
  }
  job.change(at.seq, 'leased', attempt);
  job.token = token;
  job.deadlineMs = at.monotonicMs + leaseMs;
  job.expiresAtMs = undefined;
  job.wasOffered = false;
  job.repeat = undefined;
}

function checkContents(
  { checks }: Ledger,
  { id, spec, priority, queue, openCalls }: KnownJob,
  { payload, shape, extras }: ClaimedJob,
): void {
  const found = [payload, shape.queue, shape.name, shape.maxAttempts];
  const wanted = [spec.payload, openCalls.includes('transfer') ? shape.queue : queue, spec.name, spec.maxAttempts];
  checks.that(
    'no phantom',
    String(found) === String(wanted),
    () => `job ${id} is ${String(found)}, not ${String(wanted)}`,
  );
  const [facts, given] = [
    JSON.stringify([shape.levels, extras?.meta, extras?.headers]),
    JSON.stringify([spec.levels, spec.meta, null]),
  ];
  checks.that('no phantom', facts === given, () => `job ${id} has the facts ${facts}, not ${given}`);
  const isKnown = !openCalls.includes('reprioritise');
  checks.that(
    'no phantom',
    !isKnown || shape.priority === priority,
    () => `job ${id} has priority ${shape.priority}, not ${priority}`,
  );
}

function checkState(ledger: Ledger, job: KnownJob, { attempt }: ClaimedJob, { wallMs }: Moment): void {
  const { checks } = ledger;
  const { id, now, openCalls, spec } = job;
  const isOpen = (call: (typeof openCalls)[number]) => openCalls.includes(call);
  checks.that('fencing', now.state !== 'leased', () => `job ${id} is leased twice`);
  checks.that('ack is final', now.state !== 'completed', () => `job ${id} runs after its ack`);
  checks.that('dead only at max', now.state !== 'dead' || isOpen('redrive'), () => `job ${id} runs though it is dead`);
  const isGone = now.state === 'cancelled' || now.state === 'removed';
  checks.that('actions persist', !isGone, () => `job ${id} runs though it is ${now.state}`);
  const isPaused = !isOpen('transfer') && ledger.isPaused(job.queue, wallMs);
  checks.that('actions persist', !isPaused, () => `job ${id} runs though ${job.queue} is paused`);
  const before = now.state === 'dead' ? 0 : now.attempts;
  checks.that(
    'attempts',
    attempt === before + 1 || isOpen('redrive') || (ledger.readsFail && attempt > before),
    () => `attempt ${attempt} of job ${id} follows ${before}`,
  );
  const { maxAttempts } = spec;
  checks.that(
    'dead only at max',
    maxAttempts === null || attempt <= maxAttempts,
    () => `attempt ${attempt} of job ${id} is above ${maxAttempts}`,
  );
  checks.that(
    'repeats have a reason',
    attempt === 1 || job.repeat !== undefined || isOpen('redrive') || ledger.readsFail,
    () => `job ${id} runs again without a reason`,
  );
  const isAnyTime = isOpen('runNow') || isOpen('redrive') || job.wasDue;
  checks.that(
    'delay',
    wallMs >= job.runAtMs || isAnyTime,
    () => `job ${id} runs ${job.runAtMs - wallMs} ms before its time`,
  );
  const { expiresAtMs = Number.POSITIVE_INFINITY } = job;
  checks.that('delay', wallMs < expiresAtMs || job.wasOffered, () => `job ${id} starts though it has expired`);
}

/** Within a queue, jobs that were never rescheduled must start in order of priority number, then of age. */
function checkOrder(ledger: Ledger, job: KnownJob, { wallMs, seq }: Moment): void {
  if (!isInOrder(job) || ledger.readsFail) return;
  const { id } = job;
  const passed = [...ledger.jobs.values()].find(
    (other) =>
      comesBefore(other, job) &&
      isInOrder(other) &&
      isBeside(other, job) &&
      other.runAtMs <= wallMs &&
      other.uncertainUpToSeq < seq,
  );
  ledger.checks.that('order', passed === undefined, () => `job ${id} starts before job ${passed?.id}`);
}

function isInOrder({ ordered, now, repeat, openCalls }: KnownJob): boolean {
  return ordered && now.state === 'waiting' && now.attempts === 0 && repeat === undefined && openCalls.length === 0;
}

function isBeside(one: KnownJob, other: KnownJob): boolean {
  return one.queue === other.queue && one.spec.name === other.spec.name;
}

function comesBefore(one: KnownJob, other: KnownJob): boolean {
  return one.priority === other.priority ? one.id < other.id : one.priority < other.priority;
}
