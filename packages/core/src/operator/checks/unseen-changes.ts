/**
 * Rejects an action that would overwrite a change that its sender has not seen. A request without `expected` always
 * passes, and so does one that only repeats its own change, as it does after a lost response.
 */
import { isDeepStrictEqual } from 'node:util';
import type {
  ActionOrigin,
  AlertSilence,
  GroupLimits,
  LimitOverride,
  OperatorAction,
  QueuePause,
  Rate,
  SilenceAlertBody,
} from '@holdfast/contract';
import { formatDuration } from '@holdfast/contract/internal';
import { ChangedMeanwhileError } from '../operator-error.js';

export type SeenPause = Pick<QueuePause, 'sinceMs' | 'untilMs' | 'actor'> | null | undefined;
export type SeenAction = Pick<OperatorAction, 'atMs'> | null | undefined;

const LIMIT_NAMES = { concurrency: 'the concurrency', rate: 'the rate limit', weight: 'the weight' } as const;

const JOB_CHANGES: Readonly<Record<OperatorAction['act'], (action: OperatorAction) => string>> = {
  redrive: () => 'retried the job',
  cancel: () => 'cancelled the job',
  runNow: () => 'made the job ready',
  reschedule: () => 'rescheduled the job',
  reprioritise: ({ priority }) => `set the job's priority to ${priority}`,
  transfer: () => 'moved the job to another queue',
  clone: () => 'created the job',
};

/** Whether setting `wanted` would replace an override other than the `expected` one. */
export function replacesUnseenLimits(
  current: LimitOverride | undefined,
  expected: GroupLimits | null | undefined,
  wanted: GroupLimits | null,
): boolean {
  const differs = (limits: GroupLimits | null) => limitChanges(limits, current?.limits).length > 0;
  return expected !== undefined && differs(expected) && differs(wanted);
}

/** @param by Who has made the last change, if that is known. */
export function changedLimits(
  current: GroupLimits | undefined,
  expected: GroupLimits | null | undefined,
  by: ActionOrigin | undefined,
): ChangedMeanwhileError {
  const last = by === undefined ? '' : ` The last change was by ${JSON.stringify(by.actor)}${reasonOf(by)}.`;
  const changes = limitChanges(expected, current).join(', and ');
  return new ChangedMeanwhileError(`Meanwhile, ${changes}.${last}`, current ?? null);
}

/**
 * @param repeat The sender and duration of a request to pause.
 * @throws ChangedMeanwhileError
 */
export function rejectUnseenPause(
  current: QueuePause | undefined,
  expected: SeenPause,
  repeat?: ActionOrigin & { readonly forMs: number | undefined },
): void {
  // A pause that has ended cannot be lost.
  if (expected === undefined || current === undefined) return;
  const { sinceMs, untilMs, actor, reason } = current;
  if (sinceMs === expected?.sinceMs && untilMs === expected.untilMs && actor === expected.actor) return;
  const isTimed = untilMs !== undefined;
  if (actor === repeat?.actor && reason === repeat.reason && isTimed === (repeat.forMs !== undefined)) return;
  const length = isTimed ? `for ${formatDuration(untilMs - sinceMs)}` : 'until it is resumed';
  const change = `Meanwhile, ${JSON.stringify(actor)} has paused it ${length}${reasonOf(current)}.`;
  throw new ChangedMeanwhileError(change, { sinceMs, ...(isTimed && { untilMs }), actor });
}

/**
 * A job's own progress is no such change, because its state decides which actions are allowed.
 * @param acts The job's history of operator actions.
 * @throws ChangedMeanwhileError
 */
export function rejectUnseenActions(
  acts: readonly OperatorAction[],
  expected: SeenAction,
  repeat: ActionOrigin & { readonly act: string },
): void {
  if (expected === undefined) return;
  const unseen = acts.slice(acts.findLastIndex(({ atMs }) => atMs === expected?.atMs) + 1);
  const others = unseen.filter(
    ({ act, actor, reason }) => act !== repeat.act || actor !== repeat.actor || reason !== repeat.reason,
  );
  if (others.length === 0) return;
  const changes = others.map((action) => `${JSON.stringify(action.actor)} has ${JOB_CHANGES[action.act](action)}`);
  throw new ChangedMeanwhileError(`Meanwhile, ${[...new Set(changes)].join(', and ')}.`, { atMs: acts.at(-1)!.atMs });
}

/**
 * @param repeat The sender of the request, and the end of its silence.
 * @throws ChangedMeanwhileError
 */
export function rejectUnseenSilence(
  current: AlertSilence | undefined,
  expected: SilenceAlertBody['expected'],
  repeat: Pick<AlertSilence, 'actor' | 'untilMs'>,
  nowMs: number,
): void {
  if (expected === undefined || current === undefined) return;
  const { actor, untilMs } = current;
  // Colleagues may share a login, but a repeat never shortens the silence.
  const isRepeat = actor === repeat.actor && untilMs <= repeat.untilMs;
  if (untilMs <= nowMs || untilMs === expected?.untilMs || isRepeat) return;
  const change = `Meanwhile, ${JSON.stringify(actor)} has set a silence that ends in ${formatDuration(untilMs - nowMs)}.`;
  throw new ChangedMeanwhileError(change, { untilMs });
}

function limitChanges(from: GroupLimits | null | undefined, to: GroupLimits | undefined): string[] {
  return (['concurrency', 'rate', 'weight'] as const).flatMap((field) => {
    const [before, after] = [normalized(from?.[field]), normalized(to?.[field])];
    if (isDeepStrictEqual(before, after)) return [];
    if (after === undefined) return `${LIMIT_NAMES[field]} was reset to its default`;
    return `${LIMIT_NAMES[field]} was set to ${after === null ? '"no limit"' : amountOf(after)}`;
  });
}

function normalized(limit: number | Rate | null | undefined): typeof limit {
  return limit && typeof limit === 'object' ? { ...limit, spread: limit.spread === true } : limit;
}

function amountOf(limit: number | Rate): string {
  if (typeof limit === 'number') return String(limit);
  return `${limit.max} per ${formatDuration(limit.perMs, { precision: 'exact' })}${limit.spread ? ' (evenly spaced)' : ''}`;
}

function reasonOf({ reason }: ActionOrigin): string {
  return reason === undefined ? '' : `, with the reason ${JSON.stringify(reason)}`;
}
