import type { DeadGroupFilter, DeadGroupQuery } from '../../dead-group.js';
import { InvalidArgumentError } from '../../errors.js';
import { JOB_STATES } from '../../job.js';
import type {
  JobFilter,
  NamedJobs,
  PageRequest,
  PayloadField,
  PlannedBatch,
  PlanRequest,
  Selection,
} from '../../job-selection.js';
import { oneOf } from '../../messages.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { checkBoolean, checkInteger, checkItems, checkOneOf, checkText } from './calls.js';

/**
 * Validation of filters, pages and selections. Each function throws an InvalidArgumentError that names the argument.
 */

const TEXTS = {
  queue: LIMITS.queueNameBytesMax,
  name: LIMITS.jobNameBytesMax,
  group: LIMITS.groupBytesMax,
  flow: LIMITS.noticeTagBytesMax,
  schedule: LIMITS.scheduleKeyBytesMax,
  worker: LIMITS.workerNameBytesMax,
  key: LIMITS.dedupeKeyBytesMax,
  id: LIMITS.searchTextBytesMax,
  errorClass: LIMITS.errorClassBytesMax,
  errorText: LIMITS.searchTextBytesMax,
  errorFingerprint: LIMITS.searchTextBytesMax,
  text: LIMITS.searchTextBytesMax,
} as const;

const TIMES = [
  'enqueuedFromMs',
  'enqueuedBeforeMs',
  'updatedFromMs',
  'updatedBeforeMs',
  'durationMinMs',
  'durationMaxMs',
] as const;

export function checkedPage(page: PageRequest): PageRequest {
  checkInteger('page.limit', page.limit, 1, LIMITS.pageRowsMax);
  if (page.cursor !== undefined && typeof page.cursor !== 'string') {
    throw new InvalidArgumentError('page.cursor', page.cursor, 'a page cursor');
  }
  if (page.scanMax !== undefined) checkInteger('page.scanMax', page.scanMax, 1, LIMITS.pageScanMax);
  checkBoolean('page.withPayload', page.withPayload);
  checkBoolean('page.unattempted', page.unattempted);
  checkBoolean('page.dueFirst', page.dueFirst);
  const { payloadBytesMax } = page;
  if (payloadBytesMax !== undefined) checkInteger('page.payloadBytesMax', payloadBytesMax, 0, Number.MAX_SAFE_INTEGER);
  return {
    limit: page.limit,
    ...(page.cursor === undefined ? {} : { cursor: page.cursor }),
    ...(page.scanMax === undefined ? {} : { scanMax: page.scanMax }),
    ...(page.withPayload === true ? { withPayload: true } : {}),
    ...(payloadBytesMax === undefined ? {} : { payloadBytesMax }),
    ...(page.examples && { examples: checkedExamples(page.examples) }),
    ...(page.unattempted && { unattempted: true }),
    ...(page.dueFirst && { dueFirst: true }),
  };
}

type Examples = NonNullable<PageRequest['examples']>;

function checkedExamples({ dueByMs = Number.MAX_SAFE_INTEGER, exceptGroups = [] }: Examples): Examples {
  checkInteger('page.examples.dueByMs', dueByMs, 0, Number.MAX_SAFE_INTEGER);
  checkItems('page.examples.exceptGroups', exceptGroups);
  for (const group of exceptGroups) checkText('page.examples.exceptGroups', group, LIMITS.groupBytesMax);
  return { dueByMs, exceptGroups: [...exceptGroups] };
}

/** Whether a row of the page includes a payload of this size. */
export function listsPayload({ withPayload, payloadBytesMax }: PageRequest, bytes: number): boolean {
  return withPayload === true && bytes <= (payloadBytesMax ?? bytes);
}

/** @param argument The name of the filter in error messages. */
export function checkedFilter(filter: JobFilter, argument = 'filter'): JobFilter {
  const { retrying, ...others } = filter;
  // A store does not know of steps, so it matches the jobs that have used an attempt.
  if (retrying === true && filter.state === 'scheduled')
    return checkedFilter({ ...others, attemptsMin: filter.attemptsMin || 1 }, argument);
  const given = Object.entries(filter).filter(([, value]) => value !== undefined);
  for (const [field, value] of given) checkField(`${argument}.${field}`, field, value);
  const { payload } = filter;
  return {
    ...Object.fromEntries(given),
    ...(payload === undefined ? {} : { payload: { path: payload.path, value: payload.value } }),
  };
}

function checkField(argument: string, field: string, value: unknown): void {
  if (Object.hasOwn(TEXTS, field)) checkText(argument, value as string, TEXTS[field as keyof typeof TEXTS]);
  else if ((TIMES as readonly string[]).includes(field)) checkInteger(argument, value as number, 0, LIMITS.runAtMsMax);
  else if (field === 'state') checkOneOf(argument, value, JOB_STATES);
  else if (field === 'attemptsMin') checkInteger(argument, value as number, 0, LIMITS.maxAttemptsMax);
  else if (field === 'payload') checkPayloadField(argument, value as PayloadField);
  // Ignoring an unknown field would list or change more jobs than intended.
  else throw new InvalidArgumentError(argument, `${argument} is not a filter field. Check its spelling, or remove it.`);
}

function checkPayloadField(argument: string, field: PayloadField): void {
  if (typeof field !== 'object' || field === null) throw new InvalidArgumentError(argument, field, '{ path, value }');
  checkText(`${argument}.path`, field.path, LIMITS.searchTextBytesMax);
  if (field.value !== '') checkText(`${argument}.value`, field.value, LIMITS.searchTextBytesMax);
}

export function checkedSelection(selection: Selection): Selection {
  if (typeof selection !== 'object' || selection === null) {
    throw new InvalidArgumentError('selection', selection, '{ ids } or { all }');
  }
  if ('ids' in selection) return checkedNamed(selection);
  const { all } = selection;
  if (typeof all !== 'object' || all === null) {
    throw new InvalidArgumentError('selection', selection, '{ ids } or { all }');
  }
  if ('asOf' in selection) return checkedBatch(selection);
  const { state, queue, name, ...more } = checkedFilter(all, 'selection.all');
  for (const field of Object.keys(more)) {
    throw new InvalidArgumentError(
      `selection.all.${field}`,
      `selection.all.${field} requires the asOf of a plan. Call plan() first, or remove the field.`,
    );
  }
  return {
    all: {
      state: stateOf(state),
      ...(queue === undefined ? {} : { queue }),
      ...(name === undefined ? {} : { name }),
    },
  };
}

function checkedNamed({ ids, asOf, includeSuperseded }: NamedJobs): NamedJobs {
  if (asOf !== undefined) checkText('selection.asOf', asOf, LIMITS.searchTextBytesMax);
  return {
    ids: checkedIds(ids),
    ...(asOf !== undefined && { asOf }),
    ...(includeSuperseded === true && { includeSuperseded }),
  };
}

function checkedBatch({ all, asOf, limit, cursor }: PlannedBatch): PlannedBatch {
  const { state, ...more } = checkedFilter(all, 'selection.all');
  checkText('selection.asOf', asOf, LIMITS.searchTextBytesMax);
  checkInteger('selection.limit', limit, 1, LIMITS.pieceJobsMax);
  if (cursor !== undefined) checkText('selection.cursor', cursor, LIMITS.searchTextBytesMax);
  return { all: { state: stateOf(state), ...more }, asOf, limit, ...(cursor === undefined ? {} : { cursor }) };
}

function stateOf(state: JobFilter['state']) {
  if (state !== undefined) return state;
  throw new InvalidArgumentError('selection.all.state', state, oneOf(JOB_STATES));
}

function checkedIds(ids: readonly string[]): string[] {
  checkItems('selection.ids', ids);
  for (const [index, id] of ids.entries()) {
    if (typeof id !== 'string') throw new InvalidArgumentError(`selection.ids[${index}]`, id, 'a job id');
  }
  return [...ids];
}

/** Validates the argument of `plan`: job ids or a filter. */
export function checkedPlanned(planned: PlanRequest): PlanRequest {
  if (typeof planned !== 'object' || planned === null) {
    throw new InvalidArgumentError('plan', planned, '{ ids } or { all }');
  }
  if (!('ids' in planned)) return { all: checkedFilter(planned.all, 'plan.all') };
  const { ids, redrive } = planned;
  const exemptions = {
    isSingleJob: redrive?.isSingleJob === true,
    includeSuperseded: redrive?.includeSuperseded === true,
  };
  return { ids: checkedIds(ids), ...(redrive && { redrive: exemptions }) };
}

export function checkedDeadGroupFilter(filter: DeadGroupFilter): DeadGroupFilter {
  const { queue, name, errorClass, text, firstDeadFromMs, ...more } = filter;
  for (const [field, value] of Object.entries(more)) checkField(`filter.${field}`, 'unknown', value);
  if (text !== undefined) checkText('filter.text', text, LIMITS.searchTextBytesMax);
  if (firstDeadFromMs !== undefined) checkInteger('filter.firstDeadFromMs', firstDeadFromMs, 0, LIMITS.runAtMsMax);
  return {
    ...checkedFilter({
      ...(queue === undefined ? {} : { queue }),
      ...(name === undefined ? {} : { name }),
      ...(errorClass === undefined ? {} : { errorClass }),
    }),
    ...(text === undefined ? {} : { text }),
    ...(firstDeadFromMs === undefined ? {} : { firstDeadFromMs }),
  };
}

export function checkedDeadGroupQuery(query: DeadGroupQuery): DeadGroupQuery {
  const { fingerprints, lastDeadFromMs = 0, limit, cursor, ...filter } = query;
  checkInteger('query.limit', limit, 1, LIMITS.deadGroupsMax);
  checkInteger('query.lastDeadFromMs', lastDeadFromMs, 0, LIMITS.runAtMsMax);
  if (cursor !== undefined) checkText('query.cursor', cursor, LIMITS.searchTextBytesMax);
  if (fingerprints !== undefined && !Array.isArray(fingerprints))
    throw new InvalidArgumentError('query.fingerprints', fingerprints, 'an array');
  for (const each of fingerprints ?? []) checkText('query.fingerprints', each, TEXTS.errorFingerprint);
  return { ...query, ...checkedDeadGroupFilter(filter) };
}

/** The arguments of `keyHolder`. */
export function checkedKeyLookup(queue: string, key: string): [queue: string, key: string] {
  checkText('queue', queue, TEXTS.queue);
  checkText('key', key, TEXTS.key);
  return [queue, key];
}
