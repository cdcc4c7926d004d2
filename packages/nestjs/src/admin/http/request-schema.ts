import { FLOW_STATES, type FlowState, type HistogramName, JOB_STATES } from '@holdfast/contract';
import { stateOf } from '@holdfast/contract/filter';
import { mustBe, typeOnly } from '@holdfast/contract/internal';
import { HISTOGRAM_NAMES, STORE_LIMITS } from '@holdfast/contract/rules';
import { z } from 'zod';
import { ApiError } from './api-error.js';

/*
 * The request schemas of all routes. They validate requests and generate the OpenAPI document, so the two always agree.
 */

const NAME_LENGTH_MAX = 255;
const ID_LENGTH_MAX = 200;
const CURSOR_LENGTH_MAX = 1000;
const SEARCH_LENGTH_MAX = 500;
const FILTER_LENGTH_MAX = 2000;
const PAGE_ROWS_MAX = 200;
const IDS_MAX = 1000;
const REASON_LENGTH_MAX = 500;
const PLAN_ID_LENGTH_MAX = 200_000;
const RATE_MAX = 10_000;
const PAYLOAD_LENGTH_MAX = STORE_LIMITS.payloadBytesMax;

export function text(lengthMax: number) {
  const error = `must be a string of 1 to ${lengthMax} characters`;
  return z.string({ error }).min(1, { error }).max(lengthMax, { error });
}

/** An integer in a query string. */
export function digits(min: number, max: number) {
  const error = `must be an integer from ${min} to ${max}`;
  return z
    .string({ error })
    .regex(/^[0-9]{1,16}$/, { error })
    .transform(Number)
    .refine((value) => value >= min && value <= max, { error });
}

export function integer(min: number, max: number) {
  const error = `must be an integer from ${min} to ${max}`;
  return z.number({ error }).int({ error }).min(min, { error }).max(max, { error });
}

const state = z.preprocess(
  (word) => (typeof word === 'string' ? stateOf(word) : word) ?? word,
  z.enum(JOB_STATES, { error: `must be one of ${JOB_STATES.join(', ')}` }),
);
export const flag = z.enum(['true', 'false'], { error: 'must be true or false' });
export const booleanFlag = flag.transform((word) => word === 'true');
const timeMsMax = STORE_LIMITS.runAtMsMax;
export const groupKey = text(STORE_LIMITS.groupBytesMax);
/** A concurrency, a number of starts or a cost. */
export const amount = integer(1, STORE_LIMITS.limitAmountMax);

const PAGE = {
  limit: digits(1, PAGE_ROWS_MAX).exactOptional(),
  cursor: text(CURSOR_LENGTH_MAX).exactOptional(),
};

export const PAGE_QUERY = z.strictObject(PAGE);
export const STEPS_QUERY = z.strictObject({
  offset: digits(0, Number.MAX_SAFE_INTEGER).exactOptional(),
  limit: PAGE.limit,
});

/** The string fields of a filter, which are the same in a query and in a body. */
const FILTER_TEXTS = {
  state: state.exactOptional(),
  queue: text(NAME_LENGTH_MAX).exactOptional(),
  name: text(NAME_LENGTH_MAX).exactOptional(),
  group: groupKey.exactOptional(),
  flow: text(STORE_LIMITS.noticeTagBytesMax).exactOptional(),
  step: text(NAME_LENGTH_MAX).exactOptional(),
  schedule: text(STORE_LIMITS.scheduleKeyBytesMax).exactOptional(),
  worker: text(STORE_LIMITS.workerNameBytesMax).exactOptional(),
  key: text(STORE_LIMITS.dedupeKeyBytesMax).exactOptional(),
  id: text(ID_LENGTH_MAX).exactOptional(),
  errorClass: text(NAME_LENGTH_MAX).exactOptional(),
  errorText: text(SEARCH_LENGTH_MAX).exactOptional(),
  errorFingerprint: text(ID_LENGTH_MAX).exactOptional(),
  text: text(SEARCH_LENGTH_MAX).exactOptional(),
};

/** The filter parameters of every route that reads jobs by filter. `JobFilters` turns them into a `JobFilter`. */
export const FILTER_QUERY = z
  .strictObject({
    q: text(FILTER_LENGTH_MAX).exactOptional(),
    tz: text(NAME_LENGTH_MAX).exactOptional(),
    ...FILTER_TEXTS,
    retrying: z
      .literal('true')
      .transform(() => true as const)
      .exactOptional(),
    attemptsMin: digits(0, STORE_LIMITS.maxAttemptsMax).exactOptional(),
    enqueuedFromMs: digits(0, timeMsMax).exactOptional(),
    enqueuedBeforeMs: digits(0, timeMsMax).exactOptional(),
    updatedFromMs: digits(0, timeMsMax).exactOptional(),
    updatedBeforeMs: digits(0, timeMsMax).exactOptional(),
    olderThanMs: digits(0, timeMsMax).exactOptional(),
    payloadPath: text(SEARCH_LENGTH_MAX).exactOptional(),
    payloadValue: z.string().max(SEARCH_LENGTH_MAX).exactOptional(),
  })
  .refine(({ payloadPath, payloadValue }) => (payloadPath === undefined) === (payloadValue === undefined), {
    path: ['payloadPath'],
    error: 'and payloadValue must be given together',
  });

export const JOBS_QUERY = FILTER_QUERY.safeExtend({
  preview: flag.exactOptional(),
  scanMax: digits(1, STORE_LIMITS.pageScanMax).exactOptional(),
  ...PAGE,
});

export const DEAD_GROUPS_QUERY = z.strictObject({
  queue: text(NAME_LENGTH_MAX).exactOptional(),
  name: text(NAME_LENGTH_MAX).exactOptional(),
  errorClass: text(NAME_LENGTH_MAX).exactOptional(),
  text: text(SEARCH_LENGTH_MAX).exactOptional(),
  firstDeadFromMs: digits(0, timeMsMax).exactOptional(),
  ...PAGE,
});

export const FLOWS_QUERY = z.strictObject({
  text: text(NAME_LENGTH_MAX).exactOptional(),
  createdFromMs: digits(0, timeMsMax).exactOptional(),
  createdBeforeMs: digits(0, timeMsMax).exactOptional(),
  state: z
    .enum(FLOW_STATES as [FlowState, ...FlowState[]], { error: `must be one of ${FLOW_STATES.join(', ')}` })
    .exactOptional(),
  ...PAGE,
});

export const QUEUE_STATISTICS_QUERY = z.strictObject({ queue: text(NAME_LENGTH_MAX) });

const STEPS_ERROR = 'must be 1000, 10000 or 60000';
const STEPS = { '1000': 1000, '10000': 10_000, '60000': 60_000 } as const;

export const LATENCY_QUERY = z.strictObject({
  measure: z.enum(HISTOGRAM_NAMES as [HistogramName, ...HistogramName[]], {
    error: `must be one of ${HISTOGRAM_NAMES.join(', ')}`,
  }),
  stepMs: z.enum(['1000', '10000', '60000'], { error: STEPS_ERROR }).transform((step) => STEPS[step]),
  fromMs: digits(0, timeMsMax).exactOptional(),
});

const IDS_ERROR = `must be an array of 1 to ${IDS_MAX} job ids`;
const REASON_ERROR = `must be a string of at most ${REASON_LENGTH_MAX} characters`;
export const BODY_ERROR = { error: 'must be a JSON object' };

export const reason = z.string({ error: REASON_ERROR }).max(REASON_LENGTH_MAX, { error: REASON_ERROR });
const ids = z
  .array(text(ID_LENGTH_MAX), { error: IDS_ERROR })
  .min(1, { error: IDS_ERROR })
  .max(IDS_MAX, { error: IDS_ERROR });

const option = z.boolean('must be a boolean').exactOptional();
const REDRIVE_OPTIONS = { skipUnneededChildren: option, resetFailedStep: option };

export const REDRIVES_BODY = z
  .strictObject(
    {
      ids: ids.exactOptional(),
      ...REDRIVE_OPTIONS,
      allDead: z
        .strictObject(
          { queue: text(NAME_LENGTH_MAX).exactOptional() },
          { error: 'must be an object with an optional queue' },
        )
        .exactOptional(),
      reason: reason.exactOptional(),
    },
    BODY_ERROR,
  )
  .refine((body) => (body.ids === undefined) !== (body.allDead === undefined), {
    path: ['ids'],
    error: 'or allDead is required, but not both',
  });

const priority = integer(0, STORE_LIMITS.priorityMax);
export const queueName = text(NAME_LENGTH_MAX);
export const allowNewQueue = z.boolean({ error: 'must be a boolean' }).exactOptional();

export const JOB_ACTION_BODY = z.strictObject({ reason: reason.exactOptional() }, BODY_ERROR);
export const RETRY_BODY = JOB_ACTION_BODY.extend(REDRIVE_OPTIONS);
const runAtMs = integer(0, timeMsMax);
export const RESCHEDULE_BODY = z.strictObject({ runAtMs, reason: reason.exactOptional() }, BODY_ERROR);
export const REPRIORITISE_BODY = z.strictObject({ priority, reason: reason.exactOptional() }, BODY_ERROR);
export const TRANSFER_BODY = z.strictObject(
  { queue: queueName, allowNewQueue, reason: reason.exactOptional() },
  BODY_ERROR,
);
export const CLONE_BODY = z.strictObject(
  {
    payload: z.string().max(PAYLOAD_LENGTH_MAX).exactOptional(),
    reason: reason.exactOptional(),
    requestId: text(ID_LENGTH_MAX).exactOptional(),
  },
  BODY_ERROR,
);
export const SEND_MESSAGE_BODY = CLONE_BODY.extend({
  name: text(NAME_LENGTH_MAX),
  step: text(NAME_LENGTH_MAX).exactOptional(),
});
export const RETRY_FROM_BODY = JOB_ACTION_BODY.extend({ step: text(NAME_LENGTH_MAX), only: option, preview: option });
export const ENQUEUE_BODY = z.strictObject(
  {
    queue: queueName,
    name: text(NAME_LENGTH_MAX),
    payload: z
      .string({ error: 'must be a string that contains JSON' })
      .max(PAYLOAD_LENGTH_MAX, { error: `must have at most ${PAYLOAD_LENGTH_MAX} characters` }),
    delayMs: integer(0, STORE_LIMITS.delayMsMax).exactOptional(),
    priority: priority.exactOptional(),
    group: groupKey.exactOptional(),
    cost: amount.exactOptional(),
    reason: reason.exactOptional(),
    requestId: text(ID_LENGTH_MAX).exactOptional(),
  },
  BODY_ERROR,
);
export const QUEUE_PAUSE_BODY = z.strictObject(
  {
    queue: text(NAME_LENGTH_MAX),
    allowNewQueue,
    forMs: integer(1, STORE_LIMITS.delayMsMax).exactOptional(),
    reason: reason.exactOptional(),
  },
  BODY_ERROR,
);
export const QUEUE_RESUME_BODY = z.strictObject(
  { queue: text(NAME_LENGTH_MAX), allowNewQueue, reason: reason.exactOptional() },
  BODY_ERROR,
);

const scheduleKey = text(STORE_LIMITS.scheduleKeyBytesMax);
const SCHEDULE_NAME = { queue: queueName, key: scheduleKey };

export const SCHEDULES_QUERY = z
  .strictObject({
    queue: queueName.exactOptional(),
    keyPrefix: scheduleKey.exactOptional(),
    warnings: flag.exactOptional(),
    ...PAGE,
  })
  .refine(({ queue, keyPrefix }) => keyPrefix === undefined || queue !== undefined, {
    path: ['keyPrefix'],
    error: 'applies within one queue, so queue is required too',
  });
export const SCHEDULE_QUERY = z.strictObject(SCHEDULE_NAME);
export const SCHEDULE_ACTION_BODY = z.strictObject({ ...SCHEDULE_NAME, reason: reason.exactOptional() }, BODY_ERROR);
export const BACKFILL_BODY = SCHEDULE_ACTION_BODY.safeExtend({
  fromMs: integer(0, timeMsMax),
  toMs: integer(0, timeMsMax),
  requestId: text(ID_LENGTH_MAX).exactOptional(),
}).refine(({ fromMs, toMs }) => fromMs < toMs, { path: ['toMs'], error: 'must be greater than fromMs' });

const FILTER_ERROR = { error: 'must be an object with filter fields' };

const FILTER = z.strictObject(
  {
    ...FILTER_TEXTS,
    retrying: z.literal(true).exactOptional(),
    attemptsMin: integer(0, STORE_LIMITS.maxAttemptsMax).exactOptional(),
    enqueuedFromMs: integer(0, timeMsMax).exactOptional(),
    enqueuedBeforeMs: integer(0, timeMsMax).exactOptional(),
    updatedFromMs: integer(0, timeMsMax).exactOptional(),
    updatedBeforeMs: integer(0, timeMsMax).exactOptional(),
    payload: z
      .strictObject({ path: text(SEARCH_LENGTH_MAX), value: z.string().max(SEARCH_LENGTH_MAX) })
      .exactOptional(),
  },
  FILTER_ERROR,
);

const ACTION_ERROR =
  'must be redrive, runNow, cancel, remove, drain, reschedule with runAtMs, ' +
  'reprioritise with a priority, or transfer with a queue';
const bulkAction = z.union(
  [
    z.strictObject({ kind: z.enum(['redrive', 'runNow', 'cancel', 'remove', 'drain']) }),
    z.strictObject({ kind: z.literal('redrive'), ...REDRIVE_OPTIONS }),
    z.strictObject({ kind: z.literal('reschedule'), runAtMs }),
    z.strictObject({ kind: z.literal('reprioritise'), priority }),
    z.strictObject({ kind: z.literal('transfer'), queue: queueName }),
  ],
  { error: ACTION_ERROR },
);
const bulkSelection = z.union([z.strictObject({ ids }), z.strictObject({ filter: FILTER })], {
  error: `must be { ids } with 1 to ${IDS_MAX} job ids, or { filter }`,
});

export const BULK_PLAN_BODY = z
  .strictObject({ act: bulkAction, selection: bulkSelection, allowNewQueue }, BODY_ERROR)
  .refine(({ act, selection }) => act.kind !== 'drain' || isQueueAlone(selection), {
    path: ['selection'],
    error: 'must be a filter with only a queue when the action is drain',
  });

export const BULK_OPERATION_BODY = z.strictObject(
  {
    planId: text(PLAN_ID_LENGTH_MAX),
    ratePerSecond: integer(1, RATE_MAX).exactOptional(),
    reason: reason.exactOptional(),
    requestId: text(ID_LENGTH_MAX).exactOptional(),
  },
  BODY_ERROR,
);

/** The content of a plan id. It comes back from the client, so it is validated like any other input. */
export const PLAN = z.strictObject({
  target: BULK_PLAN_BODY,
  asOf: text(SEARCH_LENGTH_MAX),
  planned: integer(0, Number.MAX_SAFE_INTEGER),
  expiresAtMs: integer(0, timeMsMax),
});

function isQueueAlone(selection: z.output<typeof bulkSelection>): boolean {
  return 'filter' in selection && Object.keys(selection.filter).join() === 'queue';
}

/** Parses a value with a schema. @throws ApiError (400) that names the first invalid field */
export function validate<Schema extends z.ZodType>(schema: Schema, value: unknown, source: string): z.output<Schema> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const issue = result.error.issues[0]!;
  if (issue.code === 'unrecognized_keys') {
    const field = fieldName([...issue.path, issue.keys[0] ?? ''], source);
    throw new ApiError(400, 'INVALID_REQUEST', `${field} is not a known field. Nothing was changed.`, field);
  }
  const field = fieldName(issue.path, source);
  const expected = /^must be (.*)/.exec(issue.message)?.[1];
  const problem = expected === undefined ? issue.message : mustBe(expected, receivedAt(issue.path, value));
  throw new ApiError(400, 'INVALID_REQUEST', `${field} ${problem}. Nothing was changed.`, field);
}

/** The field as it was sent, before any conversion. Only its type, if it may hold a job's data. */
function receivedAt(path: readonly PropertyKey[], request: unknown): unknown {
  const value = path.reduce<unknown>((parent, key) => Reflect.get(Object(parent), key), request);
  return path.length === 0 || path.some((key) => /^(payload|headers)/.test(String(key))) ? typeOnly(value) : value;
}

function fieldName(path: readonly PropertyKey[], source: string): string {
  return path.length === 0 ? source : path.map(String).join('.').slice(0, 80);
}
