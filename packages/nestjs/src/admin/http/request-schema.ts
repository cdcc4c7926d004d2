import { FLOW_STATES, type FlowState, type HistogramName, JOB_STATES } from '@holdfast/contract';
import { HISTOGRAM_NAMES, mustBe, RETRY_FOR_MS_MIN, STORE_LIMITS, typeOnly } from '@holdfast/contract/internal';
import { stateOf } from '@holdfast/contract/internal/filter';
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

export function optional<Schema extends z.ZodType>(schema: Schema, description: string) {
  return schema.exactOptional().describe(description);
}

/** An integer in a query string. */
function digits(min: number, max: number) {
  const error = `must be an integer from ${min} to ${max}`;
  return z
    .string({ error })
    .regex(/^[0-9]{1,16}$/, { error })
    .transform(Number)
    .refine((value) => value >= min && value <= max, { error });
}

/** The schema of a query parameter is that of a string, so only its description can show the range. */
export function numberParameter(min: number, max: number, description: string) {
  const range = max === Number.MAX_SAFE_INTEGER ? `at least ${min}` : `${min} to ${max.toLocaleString('en')}`;
  return optional(digits(min, max), `${description} Range: ${range}.`);
}

export function timeParameter(description: string) {
  return optional(digits(0, STORE_LIMITS.runAtMsMax), `${description} The time is in epoch milliseconds.`);
}

export function limitParameter(defaultRows = 50) {
  return numberParameter(1, PAGE_ROWS_MAX, `The maximum number of items to return. Default: ${defaultRows}.`);
}

export function integer(min: number, max: number, expected = 'an integer') {
  const error = `must be ${expected} from ${min} to ${max}`;
  return z.number({ error }).int({ error }).min(min, { error }).max(max, { error });
}

const state = z.preprocess(
  (word) => (typeof word === 'string' ? stateOf(word) : word) ?? word,
  z.enum(JOB_STATES, { error: `must be one of ${JOB_STATES.join(', ')}` }),
);
export const flag = z.enum(['true', 'false'], { error: 'must be true or false' });
export const booleanFlag = flag.transform((word) => word === 'true');
const trueFlag = z.literal('true').transform(() => true as const);
const timeMsMax = STORE_LIMITS.runAtMsMax;
export const queueName = text(NAME_LENGTH_MAX);
export const searchText = text(SEARCH_LENGTH_MAX);
export const groupKey = text(STORE_LIMITS.groupBytesMax);
/** A concurrency, a number of starts or a cost. */
export const amount = integer(1, STORE_LIMITS.limitAmountMax);

const PAGE = {
  limit: limitParameter(),
  cursor: optional(text(CURSOR_LENGTH_MAX), 'The `next` value of the previous page.'),
};

export const PAGE_QUERY = z.strictObject(PAGE);
export const STEPS_QUERY = z.strictObject({
  offset: numberParameter(0, Number.MAX_SAFE_INTEGER, 'The number of steps to skip. Default: 0.'),
  limit: PAGE.limit,
});

/** The string fields of a filter, which are the same in a query and in a body. */
const FILTER_TEXTS = {
  state: optional(state, 'Only jobs in this state. A running job is `leased`.'),
  queue: optional(queueName, 'Only jobs of this queue. Internal queues (`holdfast.…`) match only if this names one.'),
  name: optional(text(NAME_LENGTH_MAX), 'Only jobs with this name.'),
  group: optional(groupKey, 'Only jobs of this group.'),
  flow: optional(text(STORE_LIMITS.noticeTagBytesMax), 'Only jobs of the flow or batch with this id.'),
  step: optional(text(NAME_LENGTH_MAX), 'Only unfinished and dead jobs whose current step has this name.'),
  operation: optional(
    text(ID_LENGTH_MAX),
    'Only jobs that the bulk operation with this id has changed. A retry loses the jobs that are retried again.',
  ),
  schedule: optional(text(STORE_LIMITS.scheduleKeyBytesMax), 'Only jobs of the schedules with this key.'),
  worker: optional(text(STORE_LIMITS.workerNameBytesMax), 'Only jobs whose latest attempt is on this worker.'),
  key: optional(text(STORE_LIMITS.dedupeKeyBytesMax), 'Only jobs that were enqueued with this dedupe key.'),
  id: optional(text(ID_LENGTH_MAX), 'Only the job with this id. A search also accepts the start of an id.'),
  errorClass: optional(text(NAME_LENGTH_MAX), 'Only jobs whose last error has this class.'),
  errorText: optional(searchText, 'Only jobs with this text in their last error, ignoring case.'),
  errorFingerprint: optional(
    text(ID_LENGTH_MAX),
    'Only the jobs of this `fingerprint` from `GET dead/groups` or `GET retrying/groups`.',
  ),
  text: optional(searchText, 'Only jobs with this text in their name, payload or last error, ignoring case.'),
};

/** The descriptions of the other fields, whose types differ between a query and a body. */
const FILTER_MEANINGS = {
  retrying: 'Only scheduled jobs that have used an attempt, or have a step that waits for its retry.',
  upcoming: 'Only scheduled jobs that are not retrying.',
  attemptsMin: 'Only jobs that have started at least this many attempts.',
  enqueuedFromMs: 'Only jobs that were enqueued at or after this time.',
  enqueuedBeforeMs: 'Only jobs that were enqueued before this time.',
  updatedFromMs: 'Only jobs that entered their current state at or after this time.',
  updatedBeforeMs: 'Only jobs that entered their current state before this time.',
  durationMinMs:
    'Only jobs whose `durationMs` is at least this. A job without one, such as a running job, never matches.',
  durationMaxMs: 'Only jobs whose `durationMs` is at most this.',
  path: 'A field of a JSON payload, such as `user.id` or `lines.0.sku`. A redacted field cannot be searched.',
  value:
    'The string that the field must equal, or the JSON form of a number, `true`, `false` or `null`. A number that ' +
    'the payload spells differently from `JSON.stringify`, such as `1e3`, may not be found.',
};

/** The filter parameters of every route that reads jobs by filter. `JobFilters` turns them into a `JobFilter`. */
export const FILTER_QUERY = z
  .strictObject({
    q: optional(
      text(FILTER_LENGTH_MAX),
      "A filter in the language of the dashboard's filter bar, such as `dead queue:mail age:<2h`. " +
        'A job must match it and all other parameters.',
    ),
    tz: optional(text(NAME_LENGTH_MAX), 'The IANA time zone of the dates in `q`. Default: `UTC`.'),
    ...FILTER_TEXTS,
    retrying: optional(trueFlag, FILTER_MEANINGS.retrying),
    upcoming: optional(trueFlag, FILTER_MEANINGS.upcoming),
    attemptsMin: numberParameter(0, STORE_LIMITS.maxAttemptsMax, FILTER_MEANINGS.attemptsMin),
    enqueuedFromMs: timeParameter(FILTER_MEANINGS.enqueuedFromMs),
    enqueuedBeforeMs: timeParameter(FILTER_MEANINGS.enqueuedBeforeMs),
    updatedFromMs: timeParameter(FILTER_MEANINGS.updatedFromMs),
    updatedBeforeMs: timeParameter(FILTER_MEANINGS.updatedBeforeMs),
    durationMinMs: optional(digits(0, timeMsMax), FILTER_MEANINGS.durationMinMs),
    durationMaxMs: optional(digits(0, timeMsMax), FILTER_MEANINGS.durationMaxMs),
    olderThanMs: optional(
      digits(0, timeMsMax),
      "Only jobs that were enqueued more than this many milliseconds ago, by the server's clock.",
    ),
    payloadPath: optional(searchText, `${FILTER_MEANINGS.path} Pass it together with \`payloadValue\`.`),
    payloadValue: optional(
      z.string().max(SEARCH_LENGTH_MAX),
      `${FILTER_MEANINGS.value} Pass it together with \`payloadPath\`.`,
    ),
  })
  .refine(({ payloadPath, payloadValue }) => (payloadPath === undefined) === (payloadValue === undefined), {
    path: ['payloadPath'],
    error: 'and payloadValue must be given together',
  });

export const JOBS_QUERY = FILTER_QUERY.safeExtend({
  preview: optional(
    flag,
    'Adds `payloadPreview`, `payloadValues`, `durationMs` and `progress` to the rows that have them. Default: `false`.',
  ),
  sort: optional(
    z.enum(['newest', 'slowest', 'due'], { error: 'must be newest, slowest or due' }),
    'The order of the rows. `slowest` lists the jobs that have a `durationMs`, and gives running jobs the time for ' +
      'which they have run. `due` lists only scheduled jobs that are not suspended. Default: `newest`.',
  ),
  dueAfter: optional(
    text(NAME_LENGTH_MAX),
    'With `sort=due`, lists the jobs that follow this one: its `runAtMs` and its `id`, joined by a colon.',
  ),
  scanMax: numberParameter(
    1,
    STORE_LIMITS.pageScanMax,
    'The maximum number of jobs to scan for this page, if the filter uses more than state, queue and name. ' +
      `Default: ${STORE_LIMITS.pageScanDefault.toLocaleString('en')}, or the maximum with another \`sort\` than \`newest\`.`,
  ),
  ...PAGE,
});

export const RETRY_GROUPS_QUERY = FILTER_QUERY.safeExtend({ cursor: PAGE.cursor });

export const FACETS_QUERY = z.strictObject({
  state: optional(state, 'Counts only the jobs in this state. A running job is `leased`.'),
  retrying: optional(trueFlag, 'Counts only the jobs that `GET jobs` lists with `retrying`.'),
  upcoming: optional(trueFlag, 'Counts only the jobs that `GET jobs` lists with `upcoming`.'),
  queue: optional(queueName, 'Lists only the job names of this queue.'),
});

export const DEAD_GROUPS_QUERY = z.strictObject({
  queue: optional(queueName, 'Only the errors of jobs in this queue.'),
  name: optional(text(NAME_LENGTH_MAX), 'Only the errors of jobs with this name.'),
  errorClass: optional(text(NAME_LENGTH_MAX), 'Only errors of this class.'),
  text: optional(
    searchText,
    'Only groups with this text in their class, message or stack frame, ignoring case. Text after the first line of ' +
      'an error is searched only in the 200 largest groups. To search all of it, use `GET jobs` with an `error:` filter.',
  ),
  firstDeadFromMs: timeParameter('Only groups whose first job died at or after this time. Use it to find new errors.'),
  ...PAGE,
});

export const FLOWS_QUERY = z.strictObject({
  text: optional(text(NAME_LENGTH_MAX), 'Text in the name, ignoring case, or the start of the id.'),
  createdFromMs: timeParameter('Only flows and batches that were created at or after this time.'),
  createdBeforeMs: timeParameter('Only flows and batches that were created before this time.'),
  state: optional(
    z.enum(FLOW_STATES as [FlowState, ...FlowState[]], { error: `must be one of ${FLOW_STATES.join(', ')}` }),
    'Only flows and batches in this state.',
  ),
  ...PAGE,
});

export const targetQueue = queueName.describe("The queue's name in the store.");
export const QUEUE_STATISTICS_QUERY = z.strictObject({ queue: targetQueue });

const STEPS_ERROR = 'must be 1000, 10000 or 60000';
const STEPS = { '1000': 1000, '10000': 10_000, '60000': 60_000 } as const;

export const LATENCY_QUERY = z.strictObject({
  measure: z
    .enum(HISTOGRAM_NAMES as [HistogramName, ...HistogramName[]], {
      error: `must be one of ${HISTOGRAM_NAMES.join(', ')}`,
    })
    .describe(
      [
        'What to measure. Durations are in microseconds.',
        '- `sync`: the duration of a disk sync.',
        '- `append`: the time from an enqueue call until the job was on disk.',
        '- `claim`: the time that a successful claim waited.',
        '- `queue`: the time from when a job could start until it did.',
        '- `run`: the time from the lease of a job until its completion.',
        '- `commitRecords`, `commitBytes`: the size of a commit.',
      ].join('\n'),
    ),
  stepMs: z
    .enum(['1000', '10000', '60000'], { error: STEPS_ERROR })
    .transform((step) => STEPS[step])
    .describe(
      'The length of the interval of each histogram. With 1000 the response covers the last 5 minutes, ' +
        'with 10000 the last hour, and with 60000 the last day.',
    ),
});

const IDS_ERROR = `must be an array of 1 to ${IDS_MAX} job ids`;
const REASON_ERROR = `must be a string of at most ${REASON_LENGTH_MAX} characters`;
export const BODY_ERROR = { error: 'must be a JSON object' };

export const REASON_MEANING = 'Why you are doing this. It is recorded in the audit trail.';
export const reason = optional(
  z.string({ error: REASON_ERROR }).max(REASON_LENGTH_MAX, { error: REASON_ERROR }),
  REASON_MEANING,
);
const ids = z
  .array(text(ID_LENGTH_MAX), { error: IDS_ERROR })
  .min(1, { error: IDS_ERROR })
  .max(IDS_MAX, { error: IDS_ERROR });

export function option(description: string) {
  return optional(z.boolean('must be a boolean'), `${description} Default: \`false\`.`);
}

/** @param repeat What happens if the same user sends the same request again. */
function requestId(repeat: string) {
  return optional(
    text(ID_LENGTH_MAX),
    `A unique value, such as a random UUID, that makes the request safe to repeat. ` +
      `If the same user sends the same request again, it ${repeat}.`,
  );
}

const REDRIVE_OPTIONS = {
  includeStale: option(
    'Also retries the stale jobs, which a retry of several jobs skips: those that have expired, those whose dedupe ' +
      'key a newer job has had, and spawned jobs whose parent has continued without them.',
  ),
  resetFailedStep: option(
    'Gives new attempts to a step whose final failure the handler has rethrown, also in the spawned jobs that are ' +
      'retried with the job. Later steps are neither repeated nor undone. It requires the admin role.',
  ),
};

export const REDRIVES_BODY = z
  .strictObject(
    {
      ids: optional(ids, 'The jobs to retry. Pass either this or `allDead`.'),
      ...REDRIVE_OPTIONS,
      allDead: optional(
        z.strictObject(
          { queue: optional(queueName, 'Only the dead jobs of this queue. Default: all queues.') },
          { error: 'must be an object with an optional queue' },
        ),
        'Retries all dead jobs. Pass either this or `ids`.',
      ),
      reason,
    },
    BODY_ERROR,
  )
  .refine((body) => (body.ids === undefined) !== (body.allDead === undefined), {
    path: ['ids'],
    error: 'or allDead is required, but not both',
  });

export const ERASURES_BODY = z.strictObject({ ids: ids.describe('The jobs to erase.'), reason }, BODY_ERROR);

const priority = integer(0, STORE_LIMITS.priorityMax).describe('The priority. Jobs with a lower number run first.');
const destination = queueName.describe('The name in the store of the queue to move to.');
export const allowNewQueue = option('Accepts a new queue whose name looks like a misspelling of an existing one.');

export const ACTION_ID_HEADER = 'X-Holdfast-Action-Id';
export const ACTION_ID = z.string().regex(/^[\w-]{1,64}$/, { error: 'must be 1 to 64 letters, digits, - or _' });

/** The condition of an action, so that it overwrites no change that its sender has not seen. */
export function expected<Schema extends z.ZodType>(schema: Schema, what: string) {
  return optional(
    schema.nullable(),
    `${what} that you have seen, or \`null\` if there was none. If the action would overwrite a later change, it ` +
      'fails with `CHANGED_MEANWHILE`. Default: no check.',
  );
}

/** For a field of `expected`. */
export const seenTime = integer(0, Number.MAX_SAFE_INTEGER).describe('As it was returned, in epoch milliseconds.');
const seenPause = expected(
  z.object({
    sinceMs: seenTime,
    untilMs: optional(seenTime, 'Absent for a pause without an end.'),
    actor: z.string().describe('Who paused it.'),
  }),
  'The pause',
);

export const JOB_ACTION_BODY = z.strictObject({ reason }, BODY_ERROR);
export const JOB_CHANGE_BODY = JOB_ACTION_BODY.extend({
  expected: expected(z.object({ atMs: seenTime }), "The last of the job's `acts`"),
});
export const RETRY_BODY = JOB_CHANGE_BODY.extend(REDRIVE_OPTIONS);
export const FLOW_RETRY_BODY = JOB_ACTION_BODY.extend(REDRIVE_OPTIONS);
const runAtMs = integer(0, timeMsMax).describe('The new start time, in epoch milliseconds.');
export const RESCHEDULE_BODY = JOB_CHANGE_BODY.extend({ runAtMs });
export const REPRIORITISE_BODY = JOB_CHANGE_BODY.extend({ priority });
export const TRANSFER_BODY = JOB_CHANGE_BODY.extend({ queue: destination, allowNewQueue });
const payloadText = z.string().max(PAYLOAD_LENGTH_MAX);
export const CLONE_BODY = z.strictObject(
  {
    payload: optional(payloadText, "The payload of the copy, as text. Default: the original job's payload."),
    reason,
    requestId: requestId('returns the first copy'),
  },
  BODY_ERROR,
);
export const SEND_MESSAGE_BODY = CLONE_BODY.extend({
  payload: optional(
    payloadText,
    "The message's payload, as a string that contains JSON. The queue's codec has to encode it, so this application " +
      "must register the queue, unless another process has published the queue's codec.",
  ),
  requestId: requestId('sends nothing a second time'),
  name: text(NAME_LENGTH_MAX).describe("The message's name."),
  step: optional(
    text(NAME_LENGTH_MAX),
    'The name of a waiting `receive`. The message goes to the job id or the key that this step reads, and the ' +
      "response is 409 if the step is not waiting. Without `step`, the message goes to the job's id, and is kept " +
      'until a step receives it. A request without `step` is rejected if the `receive` that waits ' +
      'for this name reads a key.',
  ),
});
export const RETRY_FROM_BODY = JOB_CHANGE_BODY.extend({
  step: text(NAME_LENGTH_MAX).describe(
    'The recorded step that runs again, together with all later ones. If a retry would replay the failure of a step, ' +
      '`GET jobs/{id}` names that step in `steps.blockedAt`.',
  ),
  only: option('Runs only this step again, which must have failed. Later steps keep their results.'),
  preview: option('Changes nothing, and only lists the steps that would run again.'),
});
export const ENQUEUE_BODY = z.strictObject(
  {
    queue: queueName.describe('One of the queues that `GET enqueue/queues` lists.'),
    name: text(NAME_LENGTH_MAX).describe("The job's name."),
    payload: z
      .string({ error: 'must be a string that contains JSON' })
      .max(PAYLOAD_LENGTH_MAX, { error: `must have at most ${PAYLOAD_LENGTH_MAX} characters` })
      .describe('The payload, as a string that contains JSON.'),
    delayMs: optional(integer(0, STORE_LIMITS.delayMsMax), 'How long the job waits before it becomes ready.'),
    priority: priority.exactOptional(),
    retryForMs: optional(
      integer(RETRY_FOR_MS_MIN, STORE_LIMITS.delayMsMax, 'null or an integer').nullable(),
      'How long the job is retried, counted from its first failure in a row. `null` means no limit.',
    ),
    group: optional(groupKey, "The job's group, such as a tenant."),
    cost: optional(amount, 'The number of starts that the job counts as in a rate limit.'),
    reason,
    requestId: requestId('returns the job that the first request created'),
  },
  BODY_ERROR,
);
export const QUEUE_PAUSE_BODY = z.strictObject(
  {
    queue: targetQueue,
    allowNewQueue,
    forMs: optional(integer(1, STORE_LIMITS.delayMsMax), 'How long the pause lasts. Default: until you resume.'),
    expected: seenPause,
    reason,
  },
  BODY_ERROR,
);
export const QUEUE_RESUME_BODY = z.strictObject(
  { queue: targetQueue, allowNewQueue, expected: seenPause, reason },
  BODY_ERROR,
);

const scheduleKey = text(STORE_LIMITS.scheduleKeyBytesMax);
const SCHEDULE_NAME = { queue: targetQueue, key: scheduleKey.describe("The schedule's key within its queue.") };

export const SCHEDULES_QUERY = z
  .strictObject({
    queue: optional(queueName, 'Only the schedules of this queue.'),
    keyPrefix: optional(scheduleKey, 'Only schedules whose key starts with this text. It requires `queue`.'),
    warnings: optional(
      flag,
      'Only schedules that have a warning. The list can be incomplete if more than 1,000 have one. Default: `false`.',
    ),
    ...PAGE,
  })
  .refine(({ queue, keyPrefix }) => keyPrefix === undefined || queue !== undefined, {
    path: ['keyPrefix'],
    error: 'applies within one queue, so queue is required too',
  });
export const SCHEDULE_QUERY = z.strictObject(SCHEDULE_NAME);
export const SCHEDULE_ACTION_BODY = z.strictObject({ ...SCHEDULE_NAME, reason }, BODY_ERROR);
export const SCHEDULE_RESUME_BODY = SCHEDULE_ACTION_BODY.extend({ expected: seenPause });
export const BACKFILL_BODY = SCHEDULE_ACTION_BODY.safeExtend({
  fromMs: integer(0, timeMsMax).describe('The start of the range, in epoch milliseconds.'),
  toMs: integer(0, timeMsMax).describe(
    'The end of the range, which is excluded. The range can have up to 10,000 ticks, and none in the future.',
  ),
  requestId: requestId('enqueues no job a second time'),
}).refine(({ fromMs, toMs }) => fromMs < toMs, { path: ['toMs'], error: 'must be greater than fromMs' });

const FILTER_ERROR = { error: 'must be an object with filter fields' };

const FILTER = z.strictObject(
  {
    ...FILTER_TEXTS,
    retrying: optional(z.literal(true), FILTER_MEANINGS.retrying),
    upcoming: optional(z.literal(true), FILTER_MEANINGS.upcoming),
    attemptsMin: optional(integer(0, STORE_LIMITS.maxAttemptsMax), FILTER_MEANINGS.attemptsMin),
    enqueuedFromMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.enqueuedFromMs),
    enqueuedBeforeMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.enqueuedBeforeMs),
    updatedFromMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.updatedFromMs),
    updatedBeforeMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.updatedBeforeMs),
    durationMinMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.durationMinMs),
    durationMaxMs: optional(integer(0, timeMsMax), FILTER_MEANINGS.durationMaxMs),
    payload: optional(
      z.strictObject({
        path: searchText.describe(FILTER_MEANINGS.path),
        value: z.string().max(SEARCH_LENGTH_MAX).describe(FILTER_MEANINGS.value),
      }),
      'Only jobs whose payload has this value in this field.',
    ),
  },
  FILTER_ERROR,
);

const ACTION_ERROR =
  'must be redrive, runNow, cancel, remove, drain, reschedule with runAtMs, ' +
  'reprioritise with a priority, or transfer with a queue';
const bulkAction = z.union(
  [
    z.strictObject({
      kind: z
        .enum(['redrive', 'runNow', 'cancel', 'remove', 'drain'])
        .describe(
          '`redrive` retries dead jobs, `runNow` makes scheduled jobs ready, `cancel` cancels jobs, and `remove` ' +
            'deletes them. `drain` cancels the ready and scheduled jobs of a queue, and needs a filter with ' +
            'only `queue`.',
        ),
    }),
    z.strictObject({ kind: z.literal('redrive').describe('Retries dead jobs.'), ...REDRIVE_OPTIONS }),
    z.strictObject({ kind: z.literal('reschedule').describe('Changes the start time of the jobs.'), runAtMs }),
    z.strictObject({ kind: z.literal('reprioritise').describe('Changes the priority of the jobs.'), priority }),
    z.strictObject({ kind: z.literal('transfer').describe('Moves the jobs to another queue.'), queue: destination }),
  ],
  { error: ACTION_ERROR },
);
const bulkSelection = z.union(
  [
    z.strictObject({ ids: ids.describe('The ids of the jobs.') }),
    z.strictObject({
      filter: FILTER.describe('Conditions that a job must all meet. `GET jobs` returns such a filter.'),
      except: optional(ids, 'The ids of jobs to leave alone, even if they match.'),
    }),
  ],
  { error: `must be { ids } with 1 to ${IDS_MAX} job ids, or { filter } with as many optional ids in except` },
);

export const BULK_PLAN_BODY = z
  .strictObject(
    {
      act: bulkAction.describe('The action to apply to each job.'),
      selection: bulkSelection.describe('The jobs to apply it to.'),
      allowNewQueue,
    },
    BODY_ERROR,
  )
  .refine(({ act, selection }) => act.kind !== 'drain' || isQueueAlone(selection), {
    path: ['selection'],
    error: 'must be a filter with only a queue when the action is drain',
  });

export const BULK_OPERATION_BODY = z.strictObject(
  {
    planId: text(PLAN_ID_LENGTH_MAX).describe('The `planId` from `POST bulk/plans`. It is valid for 15 minutes.'),
    ratePerSecond: optional(integer(1, RATE_MAX), 'The maximum number of jobs to change per second. Default: 50.'),
    reason: reason.describe(`${REASON_MEANING} A deletion requires it.`),
    requestId: requestId('returns the operation that the first request started'),
  },
  BODY_ERROR,
);

/** The content of a plan id. It comes back from the client, so it is validated like any other input. */
export const PLAN = z.strictObject({
  target: BULK_PLAN_BODY,
  asOf: text(SEARCH_LENGTH_MAX),
  planned: integer(0, Number.MAX_SAFE_INTEGER),
  plannedSkips: z.record(text(NAME_LENGTH_MAX), integer(0, Number.MAX_SAFE_INTEGER)).optional(),
  isPartial: z.literal(true).optional(),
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
