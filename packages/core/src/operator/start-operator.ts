import { hostname } from 'node:os';
import type { AlertThresholds, Clock, JobStore } from '@holdfast/contract';
import { localHistoryOf } from '../history/start-history.js';
import { monitoringView } from '../runtime/monitoring-view.js';
import { systemClock } from '../runtime/system-clock.js';
import { BulkActions } from './actions/bulk-actions.js';
import { EnqueueActions } from './actions/enqueue-actions.js';
import { FlowActions } from './actions/flow-actions.js';
import { JobActions } from './actions/job-actions.js';
import { LimitActions } from './actions/limit-actions.js';
import { MessageActions } from './actions/message-actions.js';
import { QueueActions } from './actions/queue-actions.js';
import { ScheduleActions } from './actions/schedule-actions.js';
import { SelectionActions } from './actions/selection-actions.js';
import { Alerts } from './alerts/alerts.js';
import { ActivityLog } from './audit/activity-log.js';
import { BulkOperations } from './bulk/bulk-operations.js';
import { BulkRunner } from './bulk/bulk-runner.js';
import type { Application } from './checks/application.js';
import { EnqueueTargets } from './checks/enqueue-targets.js';
import { JobFilters } from './checks/job-filters.js';
import { SimilarNames } from './checks/similar-names.js';
import { Facets } from './facets.js';
import { QueueList } from './queue-list.js';
import { ErrorGroups } from './redaction/error-groups.js';
import { adoptPublishedRedaction } from './redaction/published-redaction.js';
import { RedactedJobs } from './redaction/redacted-jobs.js';
import { Redaction, type RedactionOptions } from './redaction/redaction.js';
import { withFullSearch } from './search/full-search.js';
import { FlowReader } from './views/flow-reader.js';
import { HistoryEvents } from './views/history-events.js';
import { HistoryReader } from './views/history-reader.js';
import { JobReader } from './views/job-reader.js';
import { LeaseReader } from './views/lease-reader.js';
import { LimitReader } from './views/limit-reader.js';
import { ProcessReader } from './views/process-reader.js';
import { QueueSnapshots } from './views/queue-snapshots.js';
import { QueueStatistics } from './views/queue-statistics.js';
import { RetryGroupReader } from './views/retry-group-reader.js';
import { ScheduleReader } from './views/schedule-reader.js';
import { Warnings } from './warnings/warnings.js';

export interface OperatorOptions {
  readonly store: JobStore;
  /** Receives problems that do not fail an action. Messages with a `subject` may repeat throughout an outage. */
  readonly warn: (message: string, subject?: string) => void;
  /** For timestamps and cache lifetimes. Default: the system clock. */
  readonly clock?: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly redaction?: RedactionOptions;
  readonly thresholds?: AlertThresholds | undefined;
  /** Default: no queue is registered. */
  readonly application?: Application;
}

const NO_APPLICATION: Application = { queues: () => new Map(), handledNames: () => [] };

/**
 * Everything that an operator can see and do, for any store. Views redact what they return, and actions are recorded in
 * the audit trail. The caller authorizes the person and validates the shape of the arguments. Construction does no I/O.
 */
export class Operator {
  readonly store: JobStore;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly activity: ActivityLog;
  readonly warnings: Warnings;
  readonly queueList: QueueList;
  readonly facets: Facets;
  readonly alerts: Alerts;
  readonly events: HistoryEvents;
  readonly views: {
    readonly jobs: JobReader;
    readonly errors: ErrorGroups;
    readonly retries: RetryGroupReader;
    readonly queues: QueueSnapshots;
    readonly statistics: QueueStatistics;
    readonly processes: ProcessReader;
    readonly leases: LeaseReader;
    readonly limits: LimitReader;
    readonly schedules: ScheduleReader;
    readonly flows: FlowReader;
    readonly history: HistoryReader;
    readonly enqueueTargets: EnqueueTargets;
  };
  readonly actions: {
    readonly job: JobActions;
    readonly selection: SelectionActions;
    readonly enqueue: EnqueueActions;
    readonly queue: QueueActions;
    readonly limit: LimitActions;
    readonly schedule: ScheduleActions;
    readonly flow: FlowActions;
    readonly message: MessageActions;
    readonly bulk: BulkActions;
  };
  readonly bulkOperations: BulkOperations;
  /** A process that uses `actions.bulk` must start this, and stop it before the store is closed. */
  readonly bulkRunner: BulkRunner;
  readonly #redaction: Redaction;

  constructor(options: OperatorOptions) {
    const { store, warn, thresholds, clock = systemClock, application = NO_APPLICATION } = options;
    this.store = store;
    this.clock = clock;

    const redaction = new Redaction(options.redaction ?? {});
    this.#redaction = redaction;
    const redacted = new RedactedJobs(store, redaction);
    const searchable = withFullSearch(store, redaction);
    const enqueueTargets = new EnqueueTargets(application);
    const filters = new JobFilters(store, redaction, enqueueTargets, clock);

    const monitored = monitoringView(store);
    const history = { store: monitored, local: localHistoryOf(store) };
    const queues = new QueueSnapshots(history, clock);
    const errors = new ErrorGroups(monitored, redaction);
    const limits = new LimitReader(monitored, redacted, queues, clock);
    const names = new SimilarNames(searchable, limits, redacted, application);
    const lists = { store: monitored, searchable, filters, redaction, redacted, names, clock };
    this.views = {
      jobs: new JobReader({ ...lists, limits }),
      errors,
      retries: new RetryGroupReader(lists),
      queues,
      statistics: new QueueStatistics(history, redacted, clock, {
        find: (queue) => this.queueList.find(queue),
        jobNames: async (queue) => (await this.facets.read({ queue })).names.map(({ name }) => name),
      }),
      processes: new ProcessReader(monitored, clock),
      leases: new LeaseReader({ ...lists, queues, limits }),
      limits,
      schedules: new ScheduleReader(monitored, redaction),
      history: new HistoryReader(history, clock),
      flows: new FlowReader(store, redacted),
      enqueueTargets,
    };
    const processName = `${hostname()}:${process.pid}`;
    const sources = { store: monitored, views: this.views, processName, redaction, redacted, thresholds, clock };
    this.warnings = new Warnings(sources, () => this.alerts.open(), systemClock);
    this.queueList = new QueueList({ ...this.views, warnings: this.warnings, store: monitored, application }, clock);
    this.facets = new Facets({ ...this.views, store: monitored, queueList: this.queueList }, clock);
    const onChange = () => queues.invalidate();
    const activity = new ActivityLog(store, { clock, redaction, warn, onChange });
    this.activity = activity;
    this.alerts = new Alerts(store, { warnings: this.warnings, activity, redaction, processName, clock: systemClock });
    this.events = new HistoryEvents(monitored, this.alerts, activity, clock);
    this.bulkOperations = new BulkOperations(store, clock, activity, this.views, redaction);
    this.bulkRunner = new BulkRunner(searchable, this.bulkOperations, { clock: systemClock, warn, onChange });
    this.actions = {
      job: new JobActions(store, activity, redacted),
      selection: new SelectionActions(withFullSearch(store), activity),
      enqueue: new EnqueueActions(store, activity, enqueueTargets, names, clock),
      queue: new QueueActions(store, activity, names),
      limit: new LimitActions(store, activity, names),
      schedule: new ScheduleActions(store, activity),
      flow: new FlowActions(store, activity),
      message: new MessageActions(store, activity, application),
      bulk: new BulkActions({ store, redaction }, this.bulkOperations, this.bulkRunner, filters, clock),
    };
  }

  /** Makes the views also hide what the store's dashboards hide. Call it again to follow a change. */
  adoptPublishedRedaction(): Promise<void> {
    return adoptPublishedRedaction(this.store, this.#redaction);
  }
}
