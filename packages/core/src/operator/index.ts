// Internal: only for Holdfast's own packages. Any release can change these names.

export type { ImportSource } from '../job-files/import-lines.js';
export { jobDetails, matchingJobs, matchingPages } from '../job-files/matching-jobs.js';
export { decoderFor } from '../job-files/text-decoder.js';
export { SKIP_REASONS } from '../producer/reschedule-jobs.js';
export type { JobChange } from './actions/job-actions.js';
export type { AlertMonitor } from './alerts/alert-monitor.js';
export { type ActingPerson, actingPerson } from './audit/acting-person.js';
export { RUNS_QUEUE } from './bulk/bulk-operations.js';
export type { Plan } from './bulk/bulk-plan.js';
export { isOver, type RequestedState } from './bulk/operation-record.js';
export { checkQueueName, judgeQueueName } from './checks/queue-names.js';
export { type ExportFormat, exportJobs } from './export-jobs.js';
export { importJobs } from './importing/import-jobs.js';
export {
  ChangedMeanwhileError,
  EmptyPlanError,
  InternalQueueError,
  MisspelledQueueError,
  OperatorError,
  type OperatorErrorCode,
  unsupported,
} from './operator-error.js';
export { QUEUE_SORTS } from './queue-list.js';
export { publishRedaction } from './redaction/published-redaction.js';
export { dueJobs } from './search/due-jobs.js';
export { timedRows } from './search/duration-search.js';
export { withFullSearch } from './search/full-search.js';
export { retryGroups } from './search/retry-groups.js';
export { slowestJobs } from './search/slowest-jobs.js';
export { Operator } from './start-operator.js';
export { countStepRetries, withStepRetries } from './steps/step-counts.js';
export { EVENT_KINDS } from './views/history-events.js';
export { SNAPSHOT_MAX_AGE_MS } from './views/queue-snapshots.js';
export { visibleWorkers } from './views/visible-queues.js';
export { findStalledJob } from './warnings/stalled-jobs.js';
