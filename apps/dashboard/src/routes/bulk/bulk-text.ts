import type { BulkOperation, BulkPlanResponse, JobFilter, SkipReason, Total } from '@holdfast/contract';
import { formatCount, formatNoun, formatTotal } from '../../format/number.js';
import { formatAge, formatClock, formatDateTime, formatDayAndMinute, formatDuration } from '../../format/time.js';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import { actionLabels } from '../actions/action-text.js';
import { ALLOWED_STATES } from '../actions/job-actions.js';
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
  oneHalfDone: 'This job is half done',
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
    `${capitalized(boundOf(plan))}${formatCount(plan.eligible)} can ${actionLabels[action.kind].can}`,
  ineligible: ({ ineligible }: Plan) => skipSummary('will be skipped', ineligible),
  unchecked: (count: number) =>
    `Counting stopped early, so ${formatNoun(count, 'job')} that may be skipped ${count === 1 ? 'is' : 'are'} included.`,
  except: (count: number) => `except ${formatNoun(count, 'job')}`,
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
  confirm: (action: BulkOperation['act'], plan: Plan) => {
    const jobs = boundOf(plan) + formatNoun(plan.eligible, 'job');
    if (action.kind === 'drain') return `Cancel ${formatNoun(plan.eligible, 'waiting job')}`;
    if (action.kind === 'runNow') return `Run ${jobs} now`;
    if (action.kind === 'reschedule') return `Reschedule to ${formatDayAndMinute(action.runAtMs)}`;
    if (action.kind === 'transfer') return `Move ${jobs} to ${visibleName(action.queue)}`;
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

type Skipped = BulkOperation['skipped'];

/** Each follows a count. A state without a label is shown as it is. */
const skipReasonLabels: Readonly<Partial<Record<keyof Skipped, string>>> & Record<SkipReason, string> = {
  ...staleLabels,
  missing: 'not found',
  changed: 'changed since the count',
  leased: 'running',
  sameQueue: 'already in that queue',
  step: 'waiting in a step',
  flow: 'waiting for other jobs of a flow',
  dedupe: 'waiting for an earlier job with the same key',
  expiry: 'due to expire first',
  neverStarted: 'never started (retry the flow instead)',
  debounced: 'with the debounce key of an unfinished or newer job',
};

/** Empty if no job was skipped. */
export function skipReasons(skipped: Skipped): string {
  return Object.entries(skipped)
    .filter(([, count]) => count > 0)
    .map(([reason, count]) => `${formatCount(count)} ${skipReasonLabels[reason as keyof Skipped] ?? reason}`)
    .join(', ');
}

function skipSummary(verb: string, skipped: Skipped): string | undefined {
  const total = Object.values(skipped).reduce((sum, count) => sum + count, 0);
  return total === 0 ? undefined : `${formatCount(total)} ${verb}: ${skipReasons(skipped)}`;
}

/** A job that is counted under a state that allows the action has entered that state after the plan. */
function skippedText({ skipped, act }: BulkOperation): string | undefined {
  const allowing = ALLOWED_STATES[act.kind === 'drain' ? 'cancel' : act.kind];
  const changed = allowing.reduce((sum, state) => sum + (skipped[state] ?? 0), skipped.changed ?? 0);
  return skipSummary('skipped', { ...skipped, ...Object.fromEntries(allowing.map((state) => [state, 0])), changed });
}

/** The words before `eligible`, if counting stopped early. */
function boundOf({ matched, unchecked }: Plan): string {
  if (matched.relation === 'atLeast') return unchecked ? 'about ' : 'at least ';
  return unchecked ? 'up to ' : '';
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function skippedNote(operation: BulkOperation): string {
  const total = Object.values(operation.skipped).reduce((sum, count) => sum + count, 0);
  return total === 0 ? '' : `, ${formatCount(total)} skipped`;
}

/** Describes a filter in one line. `errorLabel`, if given, replaces the error fingerprint. */
export function filterSummary(filter: JobFilter, errorLabel: string | undefined, exceptCount = 0): string {
  const { errorFingerprint: _fingerprint, ...others } = filter;
  const conditions = filterConditions(errorLabel === undefined ? filter : others).map(
    ([name, value]) => `${name} ${value}`,
  );
  const parts = errorLabel === undefined ? conditions : [visibleText(errorLabel), ...conditions];
  const jobs = parts.length === 0 ? bulkText.allJobs : parts.join(' · ');
  return exceptCount === 0 ? jobs : `${jobs} · ${bulkText.except(exceptCount)}`;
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
      value === undefined ? [] : [[names[name] ?? name, visibleName(String(value))] as const],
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
