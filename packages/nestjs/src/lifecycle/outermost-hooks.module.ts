import {
  Injectable,
  Module,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { KeepAliveConnections } from './keep-alive-connections.js';
import { modulesOf, runHooksOutermost } from './nest-internals.js';
import { WorkerLifecycle } from './worker-lifecycle.js';

@Injectable()
class OutermostHooks implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  readonly #lifecycle: WorkerLifecycle;

  constructor(lifecycle: WorkerLifecycle, modules: ModulesContainer, moduleRef: ModuleRef) {
    this.#lifecycle = lifecycle;
    for (const module of modulesOf(modules, moduleRef)) runHooksOutermost(module);
  }

  onModuleInit(): void {
    this.#lifecycle.beforeBootstrapHooks();
  }

  onApplicationBootstrap(): Promise<void> {
    return this.#lifecycle.afterBootstrapHooks();
  }

  onModuleDestroy(): Promise<void> {
    return this.#lifecycle.beforeShutdownHooks();
  }

  onApplicationShutdown(): Promise<void> {
    return this.#lifecycle.afterShutdownHooks();
  }
}

/** A separate module, because Nest orders hooks by module: these run last at startup and first at shutdown. */
@Module({ providers: [OutermostHooks, KeepAliveConnections] })
export class OutermostHooksModule {}
