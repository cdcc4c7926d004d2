/** Plans the changes of `sleep` and `receive`. A wait is written again on every run, which fences earlier leases. */
import type { Entry, JobStore, LeasedJob } from '@holdfast/contract';
import { guardedDeletion, STEPS_NAMESPACE, sortable, stepKeys } from '@holdfast/contract/internal';
import { isOldMessage, unreadMessages } from '../mailboxes.js';
import type { ReceiveOptions } from '../step.js';
import type { StepChange } from '../storage/journal.js';
import { type LastRetry, type Message, recordWrite, type StepRecord, type Waiter } from '../storage/step-records.js';

export interface WaitContext {
  readonly store: JobStore;
  readonly job: LeasedJob;
  readonly identity: string;
  /** The job's queue at its first step. */
  readonly firstQueue: string;
  /** The store's time, read before anything else. */
  readonly nowMs: number;
  readonly lastRetry: () => Promise<LastRetry>;
  /** See `Head.skipsStale`. */
  readonly skipsStale: boolean;
  waiter(): Promise<Waiter>;
  /** Reports the names of the messages that a `receive` leaves unread as it times out. */
  noteUnread(names: readonly string[]): void;
}

export function planSleep(step: StepRecord, msOrDate: number | Date, { nowMs }: WaitContext): StepChange {
  const { untilMs = Math.ceil(typeof msOrDate === 'number' ? nowMs + msOrDate : msOrDate.getTime()) } = step;
  if (untilMs > nowMs) return { step: { ...step, untilMs, state: 'waiting' } };
  return { step: { ...step, untilMs, state: 'completed', endedAtMs: nowMs } };
}

/** Consumes a message, records the timeout, or registers the job as a waiter. */
export async function planReceive(
  current: StepRecord,
  options: ReceiveOptions,
  context: WaitContext,
): Promise<StepChange> {
  const { job, firstQueue, nowMs } = context;
  const { key, timeoutMs } = options;
  const messages = [...options.messages];
  const { untilMs = Math.ceil(nowMs + Math.max(0, timeoutMs)) } = current;
  // A job that was transferred also keeps reading where its senders expect it.
  const queues = new Set([current.mailbox?.queue ?? firstQueue, firstQueue, job.queue]);
  const keyed = key === undefined ? undefined : [...queues].map((queue) => ({ queue, key }));
  const step = { ...current, untilMs, messages, mailbox: keyed?.[0] };
  const mailboxes = (keyed ?? [job.id]).map(stepKeys.mailbox);
  const waiterKeys = mailboxes.map((mailbox) => `${stepKeys.waiters(mailbox)}${sortable(step.startedAtMs)}.${job.id}`);
  const completed = { ...step, state: 'completed', endedAtMs: nowMs } as const;
  const leave = waiterKeys.map((waiterKey) => ({ namespace: STEPS_NAMESPACE, key: waiterKey, value: null }));
  const scans = await Promise.all(mailboxes.map((mailbox) => scan(mailbox, step, context)));
  const [message] = scans.flatMap(({ first }) => first ?? []).sort((one, other) => one.atMs - other.atMs);
  if (message !== undefined) {
    const writes = [...leave, guardedDeletion(STEPS_NAMESPACE, message.entry)];
    return { step: { ...completed, message: message.name, result: message.payload }, writes };
  }
  if (untilMs <= nowMs) {
    if (keyed !== undefined) scans.push(await scan(stepKeys.mailbox(job.id), step, context));
    context.noteUnread(scans.flatMap(({ skipped }) => skipped));
    return { step: completed, writes: leave };
  }
  const waiter: Waiter = { ...(await context.waiter()), messages, expiresAtMs: untilMs };
  return { step: { ...step, state: 'waiting' }, writes: waiterKeys.map((waiterKey) => recordWrite(waiterKey, waiter)) };
}

/** Finds the first message that the step accepts, and the names of those before it that only have the wrong name. */
async function scan(
  mailbox: string,
  { untilMs, messages }: { readonly untilMs: number; readonly messages: readonly string[] },
  { store, job, identity, nowMs }: WaitContext,
): Promise<{ readonly first?: Message & { readonly entry: Entry }; readonly skipped: string[] }> {
  const skipped: string[] = [];
  for await (const message of unreadMessages(store, mailbox)) {
    const isForJob = isOldMessage(message, nowMs)
      ? job.enqueuedAtMs <= message.atMs
      : (message.identity ?? identity) === identity;
    if (!isForJob || message.atMs > untilMs) continue;
    if (messages.includes(message.name)) return { first: message, skipped };
    skipped.push(message.name);
  }
  return { skipped };
}
