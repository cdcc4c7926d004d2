import {
  Controller,
  type DynamicModule,
  type FactoryProvider,
  Module,
  type NestModule,
  type OnModuleInit,
  type Type,
  type ValueProvider,
  VERSION_NEUTRAL,
} from '@nestjs/common';
import { HttpAdapterHost, RouterModule } from '@nestjs/core';
import { ActivityController } from './activity/activity.controller.js';
import { ActivityLog } from './activity/activity-log.js';
import { ADMIN_CLOCK, adminClock } from './admin-clock.js';
import {
  ADMIN_OPTIONS,
  checkAdminAsyncOptions,
  checkedAdminOptions,
  type HoldfastAdminAsyncOptions,
  type HoldfastAdminOptions,
  type HoldfastAdminSettings,
  mountPath,
} from './admin-options.js';
import { AdminAccess } from './auth/admin-access.js';
import { PasswordLogin } from './auth/password-login.js';
import { RateLimitGuard } from './auth/rate-limit.guard.js';
import { BulkController } from './bulk/bulk.controller.js';
import { BulkOperations } from './bulk/bulk-operations.js';
import { BulkRunner } from './bulk/bulk-runner.js';
import { DashboardFiles } from './dashboard/dashboard-files.js';
import { StaticAppController } from './dashboard/static-app.controller.js';
import { EnqueueController } from './enqueue/enqueue.controller.js';
import { EnqueueTargets } from './enqueue/enqueue-targets.js';
import { JobValidator } from './enqueue/job-validator.js';
import { ManualEnqueue } from './enqueue/manual-enqueue.js';
import { FlowsController } from './flows/flows.controller.js';
import { AdminReply } from './http/admin-reply.js';
import { BodyParserErrors } from './http/body-parser-errors.js';
import { IncompleteRequests } from './http/incomplete-requests.js';
import { ProblemFilter } from './http/problem.filter.js';
import { UnknownRouteController } from './http/unknown-route.controller.js';
import { ExportsController } from './job-files/exports.controller.js';
import { ImportsController } from './job-files/imports.controller.js';
import { DeadGroupsController } from './jobs/dead-groups.controller.js';
import { ErrorGroups } from './jobs/error-groups.js';
import { JobActionsController } from './jobs/job-actions.controller.js';
import { JobCloner } from './jobs/job-cloner.js';
import { JobsController } from './jobs/jobs.controller.js';
import { RedrivesController } from './jobs/redrives.controller.js';
import { GroupReader } from './limits/group-reader.js';
import { GroupsController } from './limits/groups.controller.js';
import { LimitWarnings } from './limits/limit-warnings.js';
import { LimitsController } from './limits/limits.controller.js';
import { MetaController } from './meta.controller.js';
import { AttentionController } from './monitoring/attention.controller.js';
import { EventStreams } from './monitoring/event-streams.js';
import { EventsController } from './monitoring/events.controller.js';
import { LatencyController } from './monitoring/latency.controller.js';
import { LeasesController } from './monitoring/leases.controller.js';
import { StorageController } from './monitoring/storage.controller.js';
import { WorkersController } from './monitoring/workers.controller.js';
import { OpenApiController } from './open-api/open-api.controller.js';
import { OverviewController } from './queues/overview.controller.js';
import { QueueSnapshots } from './queues/queue-snapshots.js';
import { QueueStatisticsController } from './queues/queue-statistics.controller.js';
import { QueuesController } from './queues/queues.controller.js';
import { Redaction } from './redaction/redaction.js';
import { ScheduleActionsController } from './schedules/schedule-actions.controller.js';
import { ScheduleReader } from './schedules/schedule-reader.js';
import { SchedulesController } from './schedules/schedules.controller.js';
import { JobFilters } from './search/job-filters.js';
import { RedactedRows } from './search/redacted-rows.js';
import { redactedSearchStoreProvider } from './search/redacted-search-store.js';

export const API_CONTROLLERS = [
  MetaController,
  OverviewController,
  AttentionController,
  JobsController,
  LeasesController,
  StorageController,
  RedrivesController,
  DeadGroupsController,
  WorkersController,
  LatencyController,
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

const PROVIDERS = [
  { provide: DashboardFiles, useFactory: () => DashboardFiles.readInstalled() },
  { provide: ADMIN_CLOCK, useValue: adminClock },
  AdminAccess,
  PasswordLogin,
  AdminReply,
  ActivityLog,
  JobCloner,
  JobValidator,
  EnqueueTargets,
  ManualEnqueue,
  BulkOperations,
  BulkRunner,
  JobFilters,
  RedactedRows,
  redactedSearchStoreProvider,
  ErrorGroups,
  EventStreams,
  IncompleteRequests,
  QueueSnapshots,
  Redaction,
  ScheduleReader,
  GroupReader,
  LimitWarnings,
  RateLimitGuard,
];

/**
 * Serves the dashboard and its REST API. Requires `HoldfastModule`. Every request is rejected until `users` or
 * `authorize` is set. See docs/reference/rest-api.md.
 */
@Module({})
export class HoldfastAdminModule {
  /** Mounts the dashboard at `options.path`. @throws InvalidArgumentError if an option is unknown or invalid */
  static forRoot(options: HoldfastAdminOptions): DynamicModule {
    const path = mountPath(options.path);
    return mount(path, [], { provide: ADMIN_OPTIONS, useValue: checkedAdminOptions(options) });
  }

  /**
   * Like `forRoot`, but a factory provides all options except `path`.
   * @throws InvalidArgumentError if an option is unknown or invalid
   */
  static forRootAsync<Injected extends unknown[]>(options: HoldfastAdminAsyncOptions<Injected>): DynamicModule {
    const path = mountPath(options.path);
    checkAdminAsyncOptions(options);
    return mount(path, options.imports ?? [], {
      provide: ADMIN_OPTIONS,
      inject: options.inject ?? [],
      useFactory: async (...injected: Injected): Promise<HoldfastAdminOptions> => {
        const settings: HoldfastAdminSettings = await options.useFactory(...injected);
        return checkedAdminOptions({ ...settings, path: options.path });
      },
    });
  }
}

/** Nest stores the path of a module or controller on its class, so each mount declares its own classes. */
function mount(
  path: string,
  imports: NonNullable<DynamicModule['imports']>,
  options: ValueProvider | FactoryProvider,
): DynamicModule {
  class UnknownRoutes extends UnknownRouteController {}
  class StaticApp extends StaticAppController {}

  @Module({})
  class HoldfastAdminMount implements NestModule, OnModuleInit {
    readonly #adapterHost: HttpAdapterHost;
    readonly #reply: AdminReply;
    #bodyParserErrors: BodyParserErrors | undefined;

    constructor(adapterHost: HttpAdapterHost, reply: AdminReply) {
      this.#adapterHost = adapterHost;
      this.#reply = reply;
    }

    /** The last hook that Nest calls before it maps routes. */
    configure(): void {
      const { httpAdapter } = this.#adapterHost;
      const framework = httpAdapter.getType();
      placeCatchAll(UnknownRoutes, 'api', framework);
      placeCatchAll(StaticApp, '', framework);
      this.#bodyParserErrors = new BodyParserErrors(httpAdapter, path, new ProblemFilter(this.#reply));
      this.#bodyParserErrors.watchRoutes();
    }

    /** The first hook that Nest calls after it has mapped routes. */
    onModuleInit(): void {
      this.#bodyParserErrors?.handleErrors();
    }
  }

  return {
    module: HoldfastAdminModule,
    imports: [
      {
        module: HoldfastAdminMount,
        imports,
        // Express matches routes in this order, so the catch-all controllers come last.
        controllers: [...API_CONTROLLERS, UnknownRoutes, StaticApp],
        providers: [options, ...PROVIDERS],
      },
      RouterModule.register([{ path, module: HoldfastAdminMount }]),
    ],
  };
}

/**
 * Routes the path `below` and everything under it to a controller. Express and Fastify use different wildcards, and the
 * framework is only known at startup: after modules are declared and before routes are mapped.
 */
function placeCatchAll(controller: Type, below: string, framework: string): void {
  const everything = framework === 'fastify' ? '*' : '*path';
  Controller({ path: [below, `${below}/${everything}`], version: VERSION_NEUTRAL })(controller);
}
