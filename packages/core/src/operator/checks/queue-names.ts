import type { BulkTarget, JobId, JobStore, QueueNameVerdict } from '@holdfast/contract';
import {
  checkText,
  didYouMean,
  escapedText,
  isInternalQueue,
  nameProblem,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { nearMiss } from '@holdfast/contract/internal/filter';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { readConfiguredQueues } from '../../queue-settings/declarations/queues-in-use.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { isDeclared } from '../../queue-settings/rules/rule-table.js';
import { InternalQueueError, MisspelledQueueError, OperatorError } from '../operator-error.js';

const OUTER_SPACE = /^\p{White_Space}|\p{White_Space}$/u;
/** Joiners between two characters and variation selectors are allowed, because emoji and some scripts need them. */
const INVISIBLE = /[[\p{Cc}\p{DI}\p{Zl}\p{Zp}\u2800]--[\p{Join_C}\p{VS}]]|^[\p{Join_C}\p{VS}]|\p{Join_C}$/v;
const UNREADABLE = /[[\p{C}\p{Z}\p{DI}\u2800]--[ ]]/gv;

export interface NamedQueue {
  readonly queue: string;
  /** Accepts a new queue whose name resembles an existing one. */
  readonly allowNewQueue?: boolean | undefined;
}

/**
 * Checks a queue that an action is about to write to. A store creates any queue that is named, so a typo would pause or
 * fill a queue that no worker reads.
 * @throws OperatorError, InvalidArgumentError
 */
export async function checkQueueName(
  store: JobStore,
  { queue, allowNewQueue }: NamedQueue,
  field = 'queue',
): Promise<{ isNew: boolean }> {
  rejectInternalQueue(queue, field);
  checkText(field, queue, STORE_LIMITS.queueNameBytesMax);
  const verdict = await judgeQueueName(store, queue);
  if (verdict.kind === 'invalid')
    throw new OperatorError('INVALID_REQUEST', `${verdict.detail} Nothing was changed.`, field);
  if (verdict.kind === 'misspelled' && !allowNewQueue) throw new MisspelledQueueError(queue, verdict.similar, field);
  return { isNew: verdict.kind !== 'existing' };
}

/**
 * Decides how actions treat a queue name. A queue that is already in use may have any name.
 * @param stored The names of the store's queues, if the caller has read them.
 */
export async function judgeQueueName(
  store: JobStore,
  queue: string,
  stored?: readonly string[],
): Promise<QueueNameVerdict> {
  if (isInternalQueue(queue)) return invalid(`${quoted(queue)} is reserved for Holdfast.`);
  const problem = nameProblem(queue, STORE_LIMITS.queueNameBytesMax);
  if (problem !== undefined) return invalid(`${problem}.`);
  // Listing every queue is expensive, and only needed for a suggestion.
  if ((stored ?? (await storedNames(store, [queue]))).includes(queue)) return { kind: 'existing' };
  if (isDeclared(store, queue)) return { kind: 'new' };
  const others = (stored ?? (await storedNames(store))).filter((name) => !isInternalQueue(name));
  const objection = objectionTo(queue, nearMiss(queue, others));
  return objection === undefined || (await hasWorkersOrSettings(store, queue)) ? { kind: 'new' } : objection;
}

function objectionTo(queue: string, similar: string | undefined): QueueNameVerdict | undefined {
  const hidden = OUTER_SPACE.test(queue)
    ? 'starts or ends with white space'
    : INVISIBLE.test(queue) && 'has an invisible character';
  if (hidden) {
    const advice = similar === undefined ? 'Remove it.' : `Did you mean ${quoted(similar)}?`;
    return invalid(`${quoted(queue)} ${hidden}. ${advice}`);
  }
  if (similar === undefined) return undefined;
  return { kind: 'misspelled', similar, detail: `Unknown queue ${quoted(queue)}. ${didYouMean(queue, similar)}` };
}

/** Neither makes a store create the queue. */
async function hasWorkersOrSettings(store: JobStore, queue: string): Promise<boolean> {
  if ((await readConfiguredQueues(store)).has(queue)) return true;
  return (await new Limits(store).groups({ queue, limit: 1 })).groups.length > 0;
}

async function storedNames(store: JobStore, only?: readonly string[]): Promise<string[]> {
  return (await store.queues(only)).map(({ name }) => name);
}

function invalid(problem: string): QueueNameVerdict {
  return { kind: 'invalid', detail: `The queue name ${problem}` };
}

function quoted(queue: string): string {
  return escapedText(queue, UNREADABLE);
}

/** Without this check, an admin could delete their own audit trail. @throws InternalQueueError */
export function rejectInternalQueue(queue: string, field: string): void {
  if (isInternalQueue(queue)) throw new InternalQueueError(queue, field);
}

export async function rejectInternalTarget(store: JobStore, { act, selection }: BulkTarget): Promise<void> {
  if (act.kind === 'transfer') rejectInternalQueue(act.queue, 'act.queue');
  if ('ids' in selection) return rejectInternalJobs(store, selection.ids);
  if (selection.filter.queue !== undefined) rejectInternalQueue(selection.filter.queue, 'selection.filter.queue');
}

export async function rejectInternalJobs(store: JobStore, ids: readonly JobId[]): Promise<void> {
  const plan = await store.plan({ ids });
  const names = plan.queues.map(({ queue }) => queue);
  const isComplete = names.length < STORE_LIMITS.planQueuesMax;
  const queues = isComplete ? names : await queuesOf(store, ids);
  for (const queue of queues) rejectInternalQueue(queue, 'ids');
}

async function queuesOf(store: JobStore, ids: readonly JobId[]): Promise<string[]> {
  const queues: string[] = [];
  for await (const { queue } of jobDetails(store, ids)) queues.push(queue);
  return queues;
}
