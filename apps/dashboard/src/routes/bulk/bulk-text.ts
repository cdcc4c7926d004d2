import type { BulkOperation, BulkPlanResponse, JobFilter, Total } from '@holdfast/contract';
import { formatCount, formatNoun, formatTotal } from '../../format/number.js';
import { stateLabel } from '../../format/state-label.js';
import { formatAge, formatClock, formatDateTime, formatDayAndMinute, formatDuration } from '../../format/time.js';
import { visibleText } from '../../format/untrusted-text.js';
import { actionLabels, actionText } from '../actions/action-text.js';
import { staleLabels } from '../actions/stale-text.js';
import { jobsText } from '../jobs/jobs-text.js';
import { stateChoiceOf } from '../jobs/jobs-view.js';

type Plan = BulkPlanResponse['plan'];

/** Dialog titles for the actions that do not fit the pattern "<verb> jobs". */
const titles: Readonly<Record<string, string>> = {
  drain: actionLabels.drain.verb,
  runNow: 'Run jobs now',
  reprioritise: 'Change the priority of jobs',
  transfer: 'Move jobs to another queue',
};

export const bulkText = {
  halfDone: ({ value, relation }: Total) =>
    `${relation === 'atLeast' ? 'At least ' : ''}${formatNoun(value, 'job')} ${value === 1 ? 'is' : 'are'} half done`,
  halfDoneNote: 'Completed steps are not undone, and the remaining steps will never run.',
  neverFailed: ({ value, relation }: Total) =>
    `${relation === 'atLeast' ? 'At least ' : ''}${formatCount(value)} of these jobs ${value === 1 ? 'has' : 'have'} never failed`,
  neverFailedNote({ jobs, dueFromMs, dueToMs }: NonNullable<Plan['neverFailed']>, nowMs: number): string {
    const [first, last] = [dueFromMs, dueToMs].map((atMs) => formatAge(Math.max(0, atMs - nowMs)));
    const due = first === last ? first : `${first} to ${last}`;
    return `${jobs.value === 1 ? 'It is' : 'They are'} due in ${due}, and would run early.`;
  },
  resettable: (count: number) => `${formatNoun(count, 'job')} ran other steps after the one that failed`,
  resetFailedStep: 'Run the failed step again, and keep the later ones',
  title: ({ kind }: Pick<BulkOperation['act'], 'kind'>) => titles[kind] ?? `${actionLabels[kind].verb} jobs`,
  counting: 'Counting the affected jobs…',
  filter: 'Jobs',
  allJobs: 'all jobs',
  byIds: (count: number) => `${formatNoun(count, 'selected job')}`,
  asOf: (atMs: number) => `As of ${formatClock(atMs)}. Jobs added or changed after that are not affected.`,
  matched: (plan: Plan) => `${formatTotal(plan.matched)} ${plan.matched.value === 1 ? 'job matches' : 'jobs match'}`,
  eligible: (plan: Plan, action: BulkOperation['act']) =>
    `${action.kind === 'runNow' || action.kind === 'reschedule' ? 'Up to ' : ''}` +
    `${formatCount(plan.eligible)} can ${actionLabels[action.kind].can}`,
  ineligible: (plan: Plan) => {
    const parts = Object.entries(plan.ineligible).filter(([, count]) => count > 0);
    const total = parts.reduce((sum, [, count]) => sum + count, 0);
    if (total === 0) return undefined;
    return `${formatCount(total)} will be skipped: ${byReason(parts)}`;
  },
  suspended: (max: number) => `Those ${stateLabel('suspended')} (at most ${formatCount(max)}) will be skipped.`,
  queues: 'Queues',
  samples: 'Examples',
  rate: 'Jobs per second',
  rateNote: (eligible: number, rate: number) =>
    rate > 0 ? `about ${formatDuration(Math.ceil(eligible / rate) * 1_000)}` : '',
  rateRange: 'Enter a rate from 1 to 10,000 jobs per second.',
  typeNumber: (count: number) => `Type ${count} to confirm`,
  numberRequired: 'Type the number to confirm.',
  reasonRequired: 'Enter a reason for the audit trail.',
  nothing: 'This action applies to none of these jobs.',
  count: 'Continue',
  confirm: (action: BulkOperation['act'], { eligible, suspendedMax }: Plan) => {
    const jobs = formatNoun(eligible, 'job');
    if (action.kind === 'drain') return `Cancel ${formatNoun(eligible, 'waiting job')}`;
    if (action.kind === 'runNow') return `Run ${suspendedMax === undefined ? '' : 'up to '}${jobs} now`;
    if (action.kind === 'reschedule') return `Reschedule to ${formatDayAndMinute(action.runAtMs)}`;
    if (action.kind === 'transfer') return `Move ${jobs} to ${visibleText(action.queue)}`;
    if (action.kind === 'reprioritise') return `Set the priority of ${jobs} to ${formatCount(action.priority)}`;
    return `${actionLabels[action.kind].verb} ${jobs}`;
  },
  undoNote: (ms: number) => `Deletion starts ${formatDuration(ms)} after you confirm. You can undo it until then.`,
  atLeast: 'Counting stopped early. The action applies to all matching jobs, which may be more.',
  operations: 'Operations in progress',
  running: (operation: BulkOperation) =>
    `${actionLabels[operation.act.kind].doing} ${formatNoun(operation.planned, 'job')}`,
  soon: (operation: BulkOperation) =>
    `${actionLabels[operation.act.kind].doing} ${formatNoun(operation.planned, 'job')} shortly. You can still undo this.`,
  waiting: (operation: BulkOperation, inMs: number) =>
    `${actionLabels[operation.act.kind].doing} ${formatNoun(operation.planned, 'job')} in ${Math.max(0, Math.ceil(inMs / 1_000))} s`,
  paused: (operation: BulkOperation) =>
    `Paused: ${formatCount(operation.done)} of ${formatCount(operation.planned)} done`,
  progress: (operation: BulkOperation) =>
    `${formatCount(operation.done)} of ${formatCount(operation.planned)}${skippedNote(operation)}`,
  done: (operation: BulkOperation) => `${formatNoun(operation.done, 'job')} ${actionLabels[operation.act.kind].done}`,
  aborted: (operation: BulkOperation) =>
    operation.done === 0 ? 'Undone: nothing was changed' : `Aborted after ${formatNoun(operation.done, 'job')}`,
  failed: (operation: BulkOperation) => `Failed after ${formatNoun(operation.done, 'job')}`,
  skipped: skippedText,
  statuses: {
    waiting: 'waiting',
    running: 'running',
    paused: 'paused',
    done: 'done',
    aborted: 'aborted',
    failed: 'failed',
  } satisfies Record<BulkOperation['status'], string>,
  pause: 'Pause',
  resume: 'Resume',
  abort: 'Abort',
  undo: 'Undo',
  dismiss: 'Dismiss',
  started: 'Operation started',
  progressUnavailable: 'Could not load its progress. Check the Activity page.',
} as const;

const skipReasonLabels: Readonly<Record<string, string>> = {
  ...staleLabels,
  missing: 'not found',
  changed: 'changed since the count',
  leased: 'running',
};

/** An operation's counts do not distinguish a waiting job from one that changed after the plan. */
const NOT_RUN = `${stateLabel('suspended')}, waiting in a step, or changed since the count`;
const NOT_RESCHEDULED = 'waiting in a step or for another job, due to expire first, or changed since the count';

/** For the actions that skip some jobs in the state that they apply to. */
const exceptionLabels: Readonly<Partial<Record<BulkOperation['act']['kind'], typeof skipReasonLabels>>> = {
  redrive: { dead: actionText.neverRan },
  runNow: { scheduled: NOT_RUN, changed: NOT_RUN },
  reschedule: { scheduled: NOT_RESCHEDULED, ready: NOT_RESCHEDULED, changed: NOT_RESCHEDULED },
};

function byReason(parts: readonly (readonly [reason: string, count: number])[], labels = skipReasonLabels): string {
  const counts = new Map<string, number>();
  for (const [reason, count] of parts) {
    const label = labels[reason] ?? reason;
    counts.set(label, (counts.get(label) ?? 0) + count);
  }
  return Array.from(counts, ([label, count]) => `${formatCount(count)} ${label}`).join(', ');
}

function skippedText({ skipped, act }: BulkOperation): string | undefined {
  const parts = Object.entries(skipped).filter(([, count]) => count > 0);
  const total = parts.reduce((sum, [, count]) => sum + count, 0);
  if (total === 0) return undefined;
  const labels = { ...skipReasonLabels, ...exceptionLabels[act.kind] };
  return `${formatCount(total)} skipped: ${byReason(parts, labels)}`;
}

function skippedNote(operation: BulkOperation): string {
  const total = Object.values(operation.skipped).reduce((sum, count) => sum + count, 0);
  return total === 0 ? '' : `, ${formatCount(total)} skipped`;
}

/** Describes a filter in one line. `errorLabel`, if given, replaces the error fingerprint. */
export function filterSummary(filter: JobFilter, errorLabel: string | undefined): string {
  const { errorFingerprint: _fingerprint, ...others } = filter;
  const conditions = filterConditions(errorLabel === undefined ? filter : others).map(
    ([name, value]) => `${name} ${value}`,
  );
  const parts = errorLabel === undefined ? conditions : [visibleText(errorLabel), ...conditions];
  return parts.length === 0 ? bulkText.allJobs : parts.join(' · ');
}

function stateWord(filter: JobFilter): string | undefined {
  const state = stateChoiceOf(filter);
  return state && jobsText.state[state].toLowerCase();
}

/** The conditions of a filter, as labels and values. */
export function filterConditions(filter: JobFilter): readonly (readonly [name: string, value: string])[] {
  const { durationMinMs, durationMaxMs, ...untimed } = filter;
  const { payload, enqueuedFromMs, enqueuedBeforeMs, updatedFromMs, updatedBeforeMs, attemptsMin, ...rest } = untimed;
  const texts = { ...rest, state: stateWord(filter), retrying: undefined, upcoming: undefined };
  const names: Readonly<Record<string, string>> = {
    state: 'state',
    queue: 'queue',
    name: 'name',
    id: 'id',
    errorClass: 'error',
    errorText: 'error text',
    errorFingerprint: 'error group',
  };
  const times = {
    'enqueued from': enqueuedFromMs,
    'enqueued before': enqueuedBeforeMs,
    'changed from': updatedFromMs,
    'changed before': updatedBeforeMs,
  };
  return [
    ...Object.entries(texts).flatMap(([name, value]) =>
      value === undefined ? [] : [[names[name] ?? name, visibleText(String(value))] as const],
    ),
    ...(attemptsMin === undefined ? [] : [['attempts', `at least ${formatCount(attemptsMin)}`] as const]),
    ...Object.entries({ 'at least': durationMinMs, 'at most': durationMaxMs }).flatMap(([bound, ms]) =>
      ms === undefined ? [] : [[`took ${bound}`, `${ms.toLocaleString('en')} ms`] as const],
    ),
    ...Object.entries(times).flatMap(([name, atMs]) =>
      atMs === undefined ? [] : [[name, formatDateTime(atMs)] as const],
    ),
    ...(payload === undefined ? [] : [[`payload.${visibleText(payload.path)}`, visibleText(payload.value)] as const]),
  ];
}
