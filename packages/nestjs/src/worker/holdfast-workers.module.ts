import { Global, Module, Scope } from '@nestjs/common';
import { DiscoveryModule, REQUEST } from '@nestjs/core';
import { RUNTIME_OVERRIDES, TESTING_OVERRIDES } from '../connection/connection.js';
import { HoldfastHealth } from '../health/holdfast-health.js';
import { SetupWarnings } from '../health/setup-warnings.js';
import { HOLDFAST_JOB } from '../holdfast.tokens.js';
import { LifecycleHooksModule } from '../lifecycle/lifecycle-hooks.module.js';
import { WorkerLifecycle } from '../lifecycle/worker-lifecycle.js';
import { optionalProvider } from '../optional-dependency.js';
import { JobRequest } from '../processor/job-scope.js';
import { ProcessorCalls } from '../processor/processor-calls.js';
import { ProcessorExplorer } from '../processor/processor-explorer.js';
import { HoldfastMetrics } from '../telemetry/holdfast-metrics.js';
import { HoldfastWorkers } from './holdfast-workers.js';
import { WorkerFactory } from './worker-factory.js';
import { WorkerRegistry } from './worker-registry.js';

/** Instantiated once per application, regardless of the number of stores. */
@Global()
@Module({
  imports: [DiscoveryModule, LifecycleHooksModule],
  providers: [
    optionalProvider(TESTING_OVERRIDES),
    ProcessorExplorer,
    ProcessorCalls,
    WorkerRegistry,
    SetupWarnings,
    WorkerFactory,
    WorkerLifecycle,
    HoldfastWorkers,
    HoldfastHealth,
    HoldfastMetrics,
    {
      provide: HOLDFAST_JOB,
      scope: Scope.REQUEST,
      inject: [REQUEST],
      useFactory: (request: unknown) => (request instanceof JobRequest ? request.job : undefined),
    },
  ],
  exports: [
    HoldfastWorkers,
    HoldfastHealth,
    HoldfastMetrics,
    HOLDFAST_JOB,
    WorkerLifecycle,
    WorkerRegistry,
    RUNTIME_OVERRIDES,
  ],
})
export class HoldfastWorkersModule {}
