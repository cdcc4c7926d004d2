import type { Provider } from '@nestjs/common';
import { connectionToken } from '../holdfast.tokens.js';
import { KeepAliveConnections } from '../lifecycle/keep-alive-connections.js';
import { WorkerLifecycle } from '../lifecycle/worker-lifecycle.js';
import { optionalProvider } from '../optional-dependency.js';
import { HoldfastWorkers } from '../worker/holdfast-workers.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { ActivityController } from './activity/activity.controller.js';
import { ADMIN_CLOCK, adminClock } from './admin-clock.js';
import { AdminAccess } from './auth/admin-access.js';
import { ApplicationGuards } from './auth/application-guards.js';
import { DevelopmentLogin } from './auth/development-login.js';
import { PasswordLogin } from './auth/password-login.js';
import { RateLimitGuard } from './auth/rate-limit.guard.js';
import { BulkController } from './bulk/bulk.controller.js';
import { BulkLifecycle } from './bulk/bulk-lifecycle.js';
import { DashboardFiles } from './dashboard/dashboard-files.js';
import { EnqueueController } from './enqueue/enqueue.controller.js';
import { FlowsController } from './flows/flows.controller.js';
import { AdminReply } from './http/admin-reply.js';
import { StalledClients } from './http/stalled-clients.js';
import { ExportsController } from './job-files/exports.controller.js';
import { ImportsController } from './job-files/imports.controller.js';
import { UploadParser } from './job-files/uploaded-file.js';
import { DeadGroupsController } from './jobs/dead-groups.controller.js';
import { ErasuresController } from './jobs/erasures.controller.js';
import { FacetsController } from './jobs/facets.controller.js';
import { JobActionsController } from './jobs/job-actions.controller.js';
import { JobsController } from './jobs/jobs.controller.js';
import { RedrivesController } from './jobs/redrives.controller.js';
import { RetryGroupsController } from './jobs/retry-groups.controller.js';
import { GroupsController } from './limits/groups.controller.js';
import { LimitsController } from './limits/limits.controller.js';
import { MetaController } from './meta.controller.js';
import { AlertsController } from './monitoring/alerts.controller.js';
import { AttentionController } from './monitoring/attention.controller.js';
import { EventStreams } from './monitoring/event-streams.js';
import { EventsController } from './monitoring/events.controller.js';
import { HistoryController } from './monitoring/history.controller.js';
import { LatencyController } from './monitoring/latency.controller.js';
import { LeasesController } from './monitoring/leases.controller.js';
import { StorageController } from './monitoring/storage.controller.js';
import { WorkersController } from './monitoring/workers.controller.js';
import { OpenApiController } from './open-api/open-api.controller.js';
import { operatorProvider, redactionPublisher } from './operator.provider.js';
import { OverviewController } from './queues/overview.controller.js';
import { QueueStatisticsController } from './queues/queue-statistics.controller.js';
import { QueuesController } from './queues/queues.controller.js';
import { ScheduleActionsController } from './schedules/schedule-actions.controller.js';
import { SchedulesController } from './schedules/schedules.controller.js';

export const API_CONTROLLERS = [
  MetaController,
  OverviewController,
  AttentionController,
  AlertsController,
  JobsController,
  LeasesController,
  StorageController,
  RedrivesController,
  ErasuresController,
  DeadGroupsController,
  RetryGroupsController,
  FacetsController,
  WorkersController,
  LatencyController,
  HistoryController,
  JobActionsController,
  EnqueueController,
  ExportsController,
  ImportsController,
  QueuesController,
  QueueStatisticsController,
  LimitsController,
  GroupsController,
  SchedulesController,
  ScheduleActionsController,
  FlowsController,
  BulkController,
  ActivityController,
  EventsController,
  OpenApiController,
];

/** One of each serves all stores of a dashboard. */
export const SHARED_PROVIDERS: Provider[] = [
  { provide: DashboardFiles, useFactory: () => DashboardFiles.readInstalled() },
  { provide: ADMIN_CLOCK, useValue: adminClock },
  AdminAccess,
  ApplicationGuards,
  DevelopmentLogin,
  PasswordLogin,
  KeepAliveConnections,
  StalledClients,
];

export function mountProviders(connection: string): Provider[] {
  return [
    ...[connectionToken(connection), HoldfastWorkers, WorkerLifecycle, WorkerRegistry].map(optionalProvider),
    operatorProvider(connection),
    redactionPublisher,
    AdminReply,
    BulkLifecycle,
    EventStreams,
    UploadParser,
    RateLimitGuard,
  ];
}
