import type { AdminRole } from '@holdfast/contract';
import type { z } from 'zod';
import {
  BACKFILL_BODY,
  BULK_OPERATION_BODY,
  BULK_PLAN_BODY,
  CLONE_BODY,
  DEAD_GROUPS_QUERY,
  ENQUEUE_BODY,
  ERASURES_BODY,
  FACETS_QUERY,
  FLOW_RETRY_BODY,
  FLOWS_QUERY,
  JOB_ACTION_BODY,
  JOB_CHANGE_BODY,
  JOBS_QUERY,
  PAGE_QUERY,
  QUEUE_PAUSE_BODY,
  QUEUE_RESUME_BODY,
  QUEUE_STATISTICS_QUERY,
  REDRIVES_BODY,
  REPRIORITISE_BODY,
  RESCHEDULE_BODY,
  RETRY_BODY,
  RETRY_FROM_BODY,
  RETRY_GROUPS_QUERY,
  SCHEDULE_ACTION_BODY,
  SCHEDULE_QUERY,
  SCHEDULE_RESUME_BODY,
  SCHEDULES_QUERY,
  SEND_MESSAGE_BODY,
  STEPS_QUERY,
  TRANSFER_BODY,
} from '../http/request-schema.js';
import { EXPORT_QUERY, IMPORT_QUERY } from '../job-files/job-file-schemas.js';
import { UPLOAD_TYPE } from '../job-files/uploaded-file.js';
import {
  CLEAR_HOLD_BODY,
  GROUP_PAUSE_BODY,
  GROUP_RESUME_BODY,
  GROUPS_QUERY,
  LIMITS_QUERY,
  SET_LIMITS_BODY,
} from '../limits/limit-schemas.js';
import { ALERTS_QUERY, SILENCE_ALERT_BODY } from '../monitoring/alert-schemas.js';
import {
  HISTORY_EVENTS_QUERY,
  HISTORY_QUERY,
  LATENCY_RANGE_QUERY,
  LEASES_QUERY,
} from '../monitoring/history-schemas.js';
import {
  ATTENTION_QUERY,
  EVENTS_QUERY,
  OVERVIEW_QUERY,
  PROCESSES_QUERY,
  QUEUE_VERDICT_QUERY,
  QUEUES_QUERY,
} from '../queues/queue-schemas.js';

/** Describes one API route. `query` and `body` are the schemas that its controller validates with. */
export interface ApiRoute {
  readonly method: 'get' | 'post';
  /** In Nest's syntax, with `:name` for a parameter. */
  readonly path: string;
  readonly role: AdminRole;
  /** Also the route's row in docs/reference/rest-api.md. */
  readonly summary: string;
  /** Facts about the whole route, in Markdown. Those about one parameter or field belong in its schema. */
  readonly description?: string;
  readonly query?: z.ZodObject;
  readonly body?: z.ZodType;
  /** The name of the response type in `@holdfast/contract`. It must be a key of `REST_SCHEMAS`. */
  readonly responseType?: string;
  /** For a response without such a type: the schema of each media type. */
  readonly content?: Readonly<Record<string, { readonly schema: object }>>;
  readonly status?: number;
}

/** Adds a description, whose lines are joined. */
function described(route: ApiRoute, description: string): ApiRoute {
  return { ...route, description: description.replace(/\s+/g, ' ') };
}

function action(
  name: string,
  summary: string,
  role: AdminRole,
  body: z.ZodType = JOB_CHANGE_BODY,
  responseType = 'JobActionResponse',
): ApiRoute {
  return { method: 'post', path: `jobs/:id/actions/${name}`, role, summary, body, responseType };
}

const control = (name: string, summary: string): ApiRoute => ({
  method: 'post',
  path: `bulk/operations/:id/${name}`,
  role: 'operator',
  summary,
  responseType: 'BulkOperationResponse',
});

const scheduleAction = (
  name: string,
  summary: string,
  role: AdminRole,
  responseType = 'ScheduleActionResponse',
  body: z.ZodType = SCHEDULE_ACTION_BODY,
): ApiRoute => ({ method: 'post', path: `schedules/${name}`, role, summary, body, responseType });

const operatorAction = (path: string, summary: string, responseType: string, body: z.ZodType): ApiRoute => ({
  method: 'post',
  path,
  role: 'operator',
  summary,
  body,
  responseType,
});

const TEXT = { schema: { type: 'string' } };
const FILE = { 'text/plain': TEXT, 'application/octet-stream': { schema: { type: 'string', format: 'binary' } } };

/** A GET route whose response has no type in the contract. */
const download = (path: string, summary: string, content: NonNullable<ApiRoute['content']>): ApiRoute => ({
  method: 'get',
  path,
  role: 'viewer',
  summary,
  content,
});

const get = (path: string, summary: string, responseType: string, query?: z.ZodObject): ApiRoute => ({
  method: 'get',
  path,
  role: 'viewer',
  summary,
  responseType,
  ...(query === undefined ? {} : { query }),
});

/** All routes under `api/v1`. The OpenAPI document and the manual's table list them in this order. */
export const API_ROUTES: readonly ApiRoute[] = [
  download('openapi.json', 'Get the OpenAPI document', { 'application/json': { schema: { type: 'object' } } }),
  described(
    get('meta', "Get your role and the store's features", 'MetaResponse'),
    'This route also works while the store is down.',
  ),
  described(
    get(
      'overview',
      "Get the store's health, and the counts and rates of all queues",
      'OverviewResponse',
      OVERVIEW_QUERY,
    ),
    `Lists every queue that the store knows, with the rates of the last full minute. The counts are cached for 500 ms.
    \`retrying\` and \`failedPerSecond\` include the retries and failures of steps, which can appear with a delay.
    \`throughput\` does not include them.`,
  ),
  described(
    {
      ...download('events', 'Stream counts and the progress of bulk operations', { 'text/event-stream': TEXT }),
      query: EVENTS_QUERY,
    },
    `Sends server-sent events, which the schema \`ServerSentEvent\` describes. The stream begins with \`hello\`. It then
    sends \`counts\`, which is the overview, at most once a second, and \`operation\` when a bulk operation makes
    progress. A stream ends after 15 minutes, so that access is checked again. Reconnect with \`Last-Event-ID\` to
    receive up to 100 missed events. If you get \`resync\` instead, fetch everything again.`,
  ),

  described(
    get(
      'queues',
      'List the queues in use, each with its worst problem and its history',
      'QueuesResponse',
      QUEUES_QUERY,
    ),
    `A queue is in use if it has jobs, recent attempts, a pause, settings, a registration in this process, or a worker
    in the last ten minutes. Each \`problem\` comes from the same check as \`GET attention\`, and the request waits up
    to half a second for that check. If it takes longer, the response uses the previous one. If no check has finished in
    the last minute, the response omits \`problem\`.`,
  ),
  get('queues/names', 'List the names of the queues in use', 'QueueNamesResponse'),
  get('queues/verdict', 'Check whether actions accept a queue name', 'QueueVerdictResponse', QUEUE_VERDICT_QUERY),
  described(
    get(
      'queues/statistics',
      "Get a queue's timings, job names and errors",
      'QueueStatisticsResponse',
      QUEUE_STATISTICS_QUERY,
    ),
    `The figures come from samples of the queue's newest jobs, up to 200 for each state, whose sizes are in
    \`sample\`. Run times come from the last hour of the history if that has more attempts. The response is cached for
    at least 5 seconds.`,
  ),
  described(
    get('queues/waiting', "Count a queue's waiting jobs by name", 'QueueWaitingResponse', QUEUE_STATISTICS_QUERY),
    `Counts the ready and scheduled jobs of up to 100 names, and starts no further count after 600 ms. The response is
    cached for at least 5 seconds.`,
  ),
  described(
    get(
      'queues/steps',
      "Count a queue's unfinished jobs by their current step",
      'QueueStepsResponse',
      QUEUE_STATISTICS_QUERY,
    ),
    `Reads up to 1,000 of the newest jobs in each state, and up to 1,000 older jobs that have steps. If the queue may
    have more, \`sampled\` is the number of jobs that were read.`,
  ),
  operatorAction('queues/pause', 'Pause a queue', 'QueuePauseResponse', QUEUE_PAUSE_BODY),
  operatorAction('queues/resume', 'Resume a queue', 'QueueResumeResponse', QUEUE_RESUME_BODY),

  described(
    get('jobs', 'List or search jobs, by age, duration or due time', 'JobsResponse', JOBS_QUERY),
    `One request scans at most \`scanMax\` jobs, for at most 250 ms. A search that could match a redacted value may take
    a few seconds, and scans at most 20,000 jobs, or 4,000 with \`redactPaths\` or \`redact\`. If a request stops early,
    its \`total\` is marked as \`atLeast\`, and the page can be empty and still have a \`next\`.

    With \`sort=slowest\`, a request scans the newest jobs for up to half a second, and returns the slowest of those.
    Its \`next\` continues the scan with older jobs, so keep the slowest rows of all responses. To make later requests
    faster, pass the shortest duration that you have kept as \`durationMinMs\`. Running jobs are in the first response.
    \`sort=due\` works in the same way: keep the rows with the smallest \`runAtMs\`.`,
  ),
  described(
    get('facets', 'List the queues and job names to filter jobs by', 'FacetsResponse', FACETS_QUERY),
    `The counts are those of \`GET overview\`. The names are those that registered queues and workers declare, and those
    of stored jobs. An SQL or third-party store can miss a name that only older jobs have. Up to 500 are listed, and
    they are cached for at least 10 seconds.`,
  ),
  described(
    get('jobs/:id', 'Get a job and the reasons why it is not running', 'JobResponse'),
    `The payload and the result are truncated at 64 KiB. Each has a route that downloads the complete value. If the job
    has streamed output, \`stream\` has its last 16 KiB.`,
  ),
  download('jobs/:id/payload', "Download a job's complete payload", FILE),
  download('jobs/:id/result', "Download a job's complete result", FILE),
  described(
    get('jobs/:id/steps', "List a job's recorded steps, oldest first", 'StepsResponse', STEPS_QUERY),
    'Each value is truncated at 64 KiB, or sooner if the values of a page would exceed 1 MiB.',
  ),
  get('dead/groups', 'List dead jobs grouped by error, largest group first', 'DeadGroupsResponse', DEAD_GROUPS_QUERY),
  described(
    get('retrying/groups', 'List retrying jobs grouped by error', 'RetryGroupsResponse', RETRY_GROUPS_QUERY),
    `A request scans the retrying jobs that match the filter, for up to half a second. A job is not counted while
    its attempt is ready or running.`,
  ),
  described(
    operatorAction('redrives', 'Retry dead jobs by id, or all of them', 'RedrivesResponse', REDRIVES_BODY),
    'Skips the jobs that are not dead. Unless you pass one id or `includeStale`, it also skips the stale ones.',
  ),
  described(
    {
      ...operatorAction('erasures', 'Erase jobs and all that derives from them', 'ErasuresResponse', ERASURES_BODY),
      role: 'admin',
    },
    `Cancels and deletes the jobs with their spawned jobs, steps, streams and messages, and the copies of their data. It
    is safe to repeat. A log's files hold the data until they are compacted.`,
  ),
  action('redrive', 'Retry a dead job', 'operator', RETRY_BODY),
  action('runNow', 'Run a scheduled job now', 'operator'),
  action('cancel', 'Cancel a job', 'operator'),
  action('remove', 'Delete a job', 'admin'),
  action('reschedule', "Change a job's start time", 'operator', RESCHEDULE_BODY),
  action('reprioritise', "Change a job's priority", 'operator', REPRIORITISE_BODY),
  action('transfer', 'Move a job to another queue', 'operator', TRANSFER_BODY),
  action('clone', 'Enqueue a copy of a job, if `allowClone` is set', 'admin', CLONE_BODY, 'CloneResponse'),
  {
    ...operatorAction('jobs/:id/messages', 'Send a message to a job', 'SendMessageResponse', SEND_MESSAGE_BODY),
    role: 'admin',
  },
  {
    ...operatorAction('jobs/:id/retry-from', 'Retry a dead job from a step', 'RetryFromResponse', RETRY_FROM_BODY),
    role: 'admin',
  },

  get('enqueue/queues', 'List the queues and job names that can be enqueued', 'EnqueueQueuesResponse'),
  described(
    {
      ...operatorAction('enqueue', 'Enqueue a job, if `allowEnqueue` is set', 'EnqueueResponse', ENQUEUE_BODY),
      role: 'admin',
    },
    'The job gets the schema, the codec and the defaults of the registered queue.',
  ),
  described(
    {
      ...download('export', 'Export the jobs that match a filter, as JSON Lines or CSV', {
        'application/jsonl': TEXT,
        'text/csv': TEXT,
      }),
      query: EXPORT_QUERY,
    },
    'If an export fails after its response has begun, the server closes the connection.',
  ),
  {
    method: 'post',
    path: 'import',
    role: 'admin',
    summary: 'Import a JSON Lines file, if `allowEnqueue` is set',
    description: `Send the file as the body, with \`Content-Type: ${UPLOAD_TYPE}\`.`,
    query: IMPORT_QUERY,
    responseType: 'ImportResponse',
  },

  described(
    {
      ...operatorAction(
        'bulk/plans',
        'Count the jobs that a bulk action would affect',
        'BulkPlanResponse',
        BULK_PLAN_BODY,
      ),
      role: 'viewer',
    },
    `\`runNow\` and \`reschedule\` skip jobs that wait in a step or for another job. The plan still counts such jobs as
    \`eligible\`, and the operation then counts them as \`skipped\`.`,
  ),
  described(
    {
      ...operatorAction(
        'bulk/operations',
        'Start a planned bulk operation; a deletion needs the admin role',
        'BulkOperationResponse',
        BULK_OPERATION_BODY,
      ),
      status: 202,
    },
    `A deletion starts after the admin module's \`undoWindowMs\`. A retry with \`resetFailedStep\` needs the admin role
    too. A retry takes the oldest jobs first, except that the jobs of a flow follow their dependencies, and spawned jobs
    precede their parent.`,
  ),
  described(
    get('bulk/operations', 'List the last 100 bulk operations, and all unfinished ones', 'BulkOperationsResponse'),
    'Operations are kept for 30 days.',
  ),
  get('bulk/operations/:id', 'Get a bulk operation', 'BulkOperationResponse'),
  control('pause', 'Pause a bulk operation after its current batch of jobs'),
  described(
    control('resume', 'Resume a bulk operation'),
    'Resuming a deletion, or a retry with `resetFailedStep`, needs the admin role.',
  ),
  control('abort', 'Abort a bulk operation after its current batch of jobs'),

  get('limits', "Get a queue's limits and their use", 'LimitsResponse', LIMITS_QUERY),
  operatorAction('limits/set', 'Override limits, or clear the override', 'LimitActionResponse', SET_LIMITS_BODY),
  operatorAction('limits/clearHold', 'End the hold of a `RateLimited` error', 'LimitActionResponse', CLEAR_HOLD_BODY),
  described(
    get('groups', "List a queue's held, paused and largest groups", 'GroupsResponse', GROUPS_QUERY),
    `Lists the groups that a dead job holds, then paused groups, then those that a failing job holds, and then the
    largest backlogs. There is no cursor, so use \`prefix\` to find others. A listing is cached for 2 seconds. A slow one
    is cached for 20 times as long as it took, up to a minute. An action through the same process clears that cache.`,
  ),
  operatorAction('groups/pause', 'Pause a group', 'QueuePauseResponse', GROUP_PAUSE_BODY),
  operatorAction('groups/resume', 'Resume a group', 'QueueResumeResponse', GROUP_RESUME_BODY),

  get('schedules', 'List schedules in order of queue and key', 'SchedulesResponse', SCHEDULES_QUERY),
  get('schedules/detail', 'Get a schedule with its next ticks and history', 'ScheduleResponse', SCHEDULE_QUERY),
  scheduleAction('pause', 'Pause a schedule', 'operator'),
  scheduleAction('resume', 'Resume a schedule', 'operator', 'ScheduleActionResponse', SCHEDULE_RESUME_BODY),
  scheduleAction('runNow', "Enqueue a schedule's job once", 'operator', 'ScheduleRunResponse'),
  scheduleAction('backfill', 'Enqueue a job for each tick in a range', 'operator', 'BackfillResponse', BACKFILL_BODY),
  scheduleAction('remove', 'Remove a schedule', 'admin'),

  get('flows', 'List flows and batches, newest first', 'FlowsResponse', FLOWS_QUERY),
  get('flows/:id', 'Get a flow with its jobs, or a batch with its callback', 'FlowResponse'),
  operatorAction('flows/:id/actions/retry', "Retry a flow's dead jobs", 'FlowActionResponse', FLOW_RETRY_BODY),
  operatorAction('flows/:id/actions/cancel', "Cancel a flow's unfinished jobs", 'FlowActionResponse', JOB_ACTION_BODY),
  {
    ...operatorAction('flows/:id/actions/remove', 'Delete a finished flow', 'FlowActionResponse', JOB_ACTION_BODY),
    role: 'admin',
  },

  described(
    get('attention', 'List the problems on the Overview page, worst first', 'AttentionResponse', ATTENTION_QUERY),
    `The problems come from a check that examines a limited number of queues at a time. If the response has
    \`unexaminedQueues\`, a later request may find more.`,
  ),
  get('alerts', 'List firing and cleared alerts', 'AlertsResponse', ALERTS_QUERY),
  described(
    operatorAction('alerts/silence', 'Silence alerts, or end a silence', 'SilenceAlertResponse', SILENCE_ALERT_BODY),
    `An alert that is still firing when the silence ends is sent then. A silence covers the alert's early warning, but
    not the new alert about a problem that gets worse.`,
  ),
  described(
    operatorAction('alerts/test', 'Send a test alert', 'TestAlertResponse', JOB_ACTION_BODY),
    'Makes one attempt to deliver the message, and waits up to 25 seconds for the outcome.',
  ),
  get('workers', 'List recently active workers', 'WorkersResponse'),
  get(
    'workers/processes',
    'List workers by process, with the status of each process',
    'ProcessesResponse',
    PROCESSES_QUERY,
  ),
  described(
    get('leases', 'List current and recently expired leases', 'LeasesResponse', LEASES_QUERY),
    `Lists the 1,000 leases that end first, and the last 200 expiries in the range. On a log, \`expiries\` also has the
    last 1,000 leases that ended with their process. If no job is running, \`idleQueues\` says what holds the ready jobs.`,
  ),
  get('storage', "Get the store's size, compaction, recovery and sharing", 'StorageResponse'),
  described(
    get('latency', "Get histograms of a log store's latencies", 'LatencyResponse', LATENCY_RANGE_QUERY),
    `Only the log store records these histograms, and other stores respond with 501. They start empty when the store
    opens, except that \`sync\` can also come from the recorded history.`,
  ),
  get('history', 'Get counts, backlogs and durations over time', 'HistoryResponse', HISTORY_QUERY),
  get('history/events', 'List incidents, alerts and actions', 'HistoryEventsResponse', HISTORY_EVENTS_QUERY),
  get('activity', 'List the audit trail, newest first', 'ActivityResponse', PAGE_QUERY),
];
