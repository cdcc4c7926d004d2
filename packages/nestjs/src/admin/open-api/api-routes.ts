import type { AdminRole } from '@holdfast/contract';
import type { z } from 'zod';
import {
  BACKFILL_BODY,
  BULK_OPERATION_BODY,
  BULK_PLAN_BODY,
  CLONE_BODY,
  DEAD_GROUPS_QUERY,
  ENQUEUE_BODY,
  FLOWS_QUERY,
  JOB_ACTION_BODY,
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
  SCHEDULE_ACTION_BODY,
  SCHEDULE_QUERY,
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
  QUEUES_QUERY,
} from '../queues/queue-schemas.js';

/** Describes one API route. `query` and `body` are the schemas that its controller validates with. */
export interface ApiRoute {
  readonly method: 'get' | 'post';
  /** In Nest's syntax, with `:name` for a parameter. */
  readonly path: string;
  readonly role: AdminRole;
  readonly summary: string;
  readonly query?: z.ZodObject;
  readonly body?: z.ZodType;
  /** The name of the response type in `@holdfast/contract`. It must be a key of `REST_SCHEMAS`. */
  readonly responseType?: string;
  /** For a response without such a type: the schema of each media type. */
  readonly content?: Readonly<Record<string, { readonly schema: object }>>;
  readonly status?: number;
  readonly deprecated?: true;
}

/** Describes a job action and its deprecated alias. */
function action(
  name: string,
  summary: string,
  role: AdminRole,
  body: z.ZodType = JOB_ACTION_BODY,
  responseType = 'JobActionResponse',
): ApiRoute[] {
  const route = { method: 'post', role, summary, body, responseType } as const;
  return [
    { ...route, path: `jobs/:id/actions/${name}` },
    { ...route, path: `jobs/:id/acts/${name}`, deprecated: true },
  ];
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

/** All routes under `api/v1`. The OpenAPI document is generated from this list. */
export const API_ROUTES: readonly ApiRoute[] = [
  get('meta', 'Get the current user and the available features', 'MetaResponse'),
  get('overview', 'List queues with their counts and rates', 'OverviewResponse', OVERVIEW_QUERY),
  get('queues', 'List a page of queues, problems first', 'QueuesResponse', QUEUES_QUERY),
  get('queues/names', 'List the names of the queues', 'QueueNamesResponse'),
  get('jobs', 'List jobs that match a filter, newest first', 'JobsResponse', JOBS_QUERY),
  get('jobs/:id', 'Get a job and the reasons why it is not running', 'JobResponse'),
  download('jobs/:id/payload', "Download a job's payload", FILE),
  download('jobs/:id/result', "Download a job's result", FILE),
  get('jobs/:id/steps', "List a job's recorded steps", 'StepsResponse', STEPS_QUERY),
  get('dead/groups', 'List dead jobs grouped by error', 'DeadGroupsResponse', DEAD_GROUPS_QUERY),
  get('attention', 'List problems that need attention, most severe first', 'AttentionResponse', ATTENTION_QUERY),
  get('alerts', 'List firing and cleared alerts', 'AlertsResponse', ALERTS_QUERY),
  operatorAction('alerts/silence', 'Silence an alert, or end its silence', 'SilenceAlertResponse', SILENCE_ALERT_BODY),
  operatorAction('alerts/test', 'Send a test alert', 'TestAlertResponse', JOB_ACTION_BODY),
  get(
    'queues/statistics',
    "Get a queue's timings, job names and errors",
    'QueueStatisticsResponse',
    QUEUE_STATISTICS_QUERY,
  ),
  get('leases', 'List current and recently expired leases', 'LeasesResponse', LEASES_QUERY),
  get('workers', 'List recently active workers', 'WorkersResponse'),
  get('workers/processes', 'List workers by process, with its status', 'ProcessesResponse', PROCESSES_QUERY),
  get('storage', 'Get storage usage and metrics', 'StorageResponse'),
  get('history', 'Get counts, backlog and durations over time', 'HistoryResponse', HISTORY_QUERY),
  get('history/events', 'List incidents, alerts and actions', 'HistoryEventsResponse', HISTORY_EVENTS_QUERY),
  get('latency', 'Get histograms of one measure over time', 'LatencyResponse', LATENCY_RANGE_QUERY),
  get('activity', 'List the audit trail, newest first', 'ActivityResponse', PAGE_QUERY),
  {
    ...download('events', 'Stream changes; each event is a ServerSentEvent', { 'text/event-stream': TEXT }),
    query: EVENTS_QUERY,
  },
  download('openapi.json', 'Get this document', { 'application/json': { schema: { type: 'object' } } }),
  {
    method: 'post',
    path: 'redrives',
    role: 'operator',
    summary: 'Retry dead jobs',
    body: REDRIVES_BODY,
    responseType: 'RedrivesResponse',
  },
  ...action('redrive', 'Retry a dead job', 'operator', RETRY_BODY),
  ...action('runNow', 'Run a scheduled job now', 'operator'),
  ...action('cancel', 'Cancel a job', 'operator'),
  ...action('remove', 'Delete a job', 'admin'),
  ...action('reschedule', "Change a job's start time", 'operator', RESCHEDULE_BODY),
  ...action('reprioritise', "Change a job's priority", 'operator', REPRIORITISE_BODY),
  ...action('transfer', 'Move a job to another queue', 'operator', TRANSFER_BODY),
  ...action('clone', 'Enqueue a copy of a job', 'admin', CLONE_BODY, 'CloneResponse'),
  {
    ...operatorAction('jobs/:id/messages', 'Send a message to a job', 'SendMessageResponse', SEND_MESSAGE_BODY),
    role: 'admin',
  },
  {
    ...operatorAction('jobs/:id/retry-from', 'Retry a dead job from a step', 'RetryFromResponse', RETRY_FROM_BODY),
    role: 'admin',
  },
  get('queues/steps', "Count a queue's jobs by their current step", 'QueueStepsResponse', QUEUE_STATISTICS_QUERY),
  get('enqueue/queues', 'List the queues and job names that can be enqueued', 'EnqueueQueuesResponse'),
  {
    method: 'post',
    path: 'enqueue',
    role: 'admin',
    summary: 'Enqueue a job',
    body: ENQUEUE_BODY,
    responseType: 'EnqueueResponse',
  },
  operatorAction('queues/pause', 'Pause a queue', 'QueuePauseResponse', QUEUE_PAUSE_BODY),
  operatorAction('queues/resume', 'Resume a queue', 'QueueResumeResponse', QUEUE_RESUME_BODY),
  get('limits', "Get a queue's limits and their use", 'LimitsResponse', LIMITS_QUERY),
  operatorAction('limits/set', 'Override limits, or clear the override', 'LimitActionResponse', SET_LIMITS_BODY),
  operatorAction('limits/clearHold', 'End the hold of a RateLimited error', 'LimitActionResponse', CLEAR_HOLD_BODY),
  get('groups', "List a queue's held, paused and largest groups", 'GroupsResponse', GROUPS_QUERY),
  operatorAction('groups/pause', 'Pause a group', 'QueuePauseResponse', GROUP_PAUSE_BODY),
  operatorAction('groups/resume', 'Resume a group', 'QueueResumeResponse', GROUP_RESUME_BODY),
  get('schedules', 'List schedules in order of queue and key', 'SchedulesResponse', SCHEDULES_QUERY),
  get('schedules/detail', 'Get a schedule with its next ticks and history', 'ScheduleResponse', SCHEDULE_QUERY),
  scheduleAction('pause', 'Pause a schedule', 'operator'),
  scheduleAction('resume', 'Resume a schedule', 'operator'),
  scheduleAction('runNow', "Enqueue a schedule's job once", 'operator', 'ScheduleRunResponse'),
  scheduleAction('backfill', 'Enqueue a job for each tick in a range', 'operator', 'BackfillResponse', BACKFILL_BODY),
  scheduleAction('remove', 'Remove a schedule', 'admin'),
  get('flows', 'List flows and batches, newest first', 'FlowsResponse', FLOWS_QUERY),
  get('flows/:id', 'Get a flow with its jobs, or a batch with its callback', 'FlowResponse'),
  operatorAction('flows/:id/actions/retry', "Retry a flow's dead jobs", 'FlowActionResponse', RETRY_BODY),
  operatorAction('flows/:id/actions/cancel', "Cancel a flow's unfinished jobs", 'FlowActionResponse', JOB_ACTION_BODY),
  {
    ...operatorAction('flows/:id/actions/remove', 'Delete a finished flow', 'FlowActionResponse', JOB_ACTION_BODY),
    role: 'admin',
  },
  {
    method: 'post',
    path: 'bulk/plans',
    role: 'viewer',
    summary: 'Count the jobs that a bulk action would affect',
    body: BULK_PLAN_BODY,
    responseType: 'BulkPlanResponse',
  },
  {
    method: 'post',
    path: 'bulk/operations',
    role: 'operator',
    summary: 'Start a planned bulk operation; deleting needs the admin role',
    body: BULK_OPERATION_BODY,
    responseType: 'BulkOperationResponse',
    status: 202,
  },
  get('bulk/operations', 'List recent and unfinished bulk operations', 'BulkOperationsResponse'),
  get('bulk/operations/:id', 'Get a bulk operation', 'BulkOperationResponse'),
  control('pause', 'Pause a bulk operation'),
  control('resume', 'Resume a bulk operation'),
  control('abort', 'Abort a bulk operation'),
  {
    method: 'get',
    path: 'export',
    role: 'viewer',
    summary: 'Export jobs as JSON Lines or CSV',
    query: EXPORT_QUERY,
    content: { 'application/jsonl': TEXT, 'text/csv': TEXT },
  },
  {
    method: 'post',
    path: 'import',
    role: 'admin',
    summary: `Preview or import a JSON Lines file, sent as ${UPLOAD_TYPE}`,
    query: IMPORT_QUERY,
    responseType: 'ImportResponse',
  },
];
