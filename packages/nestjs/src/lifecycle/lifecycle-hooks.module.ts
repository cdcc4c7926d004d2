import {
  Injectable,
  Module,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { StoreCloser } from '../connection/store-closer.js';
import { KeepAliveConnections } from './keep-alive-connections.js';
import { modulesOf, placeHooks } from './nest-internals.js';
import { WorkerLifecycle } from './worker-lifecycle.js';

@Injectable()
class OutermostHooks implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  /** Whether Nest calls these hooks first at shutdown. Unknown until the shutdown begins. */
  isFirst: boolean | undefined;
  readonly #lifecycle: WorkerLifecycle;

  constructor(lifecycle: WorkerLifecycle, modules: ModulesContainer, moduleRef: ModuleRef) {
    this.#lifecycle = lifecycle;
    for (const module of modulesOf(modules, moduleRef)) placeHooks(module, 'outermost');
    for (const module of modules.values()) {
      if (module.providers.has(StoreCloser) || module.providers.has(WorkerLifecycle)) placeHooks(module, 'global');
    }
  }

  onModuleInit(): void {
    this.#lifecycle.beforeBootstrapHooks();
  }

  onApplicationBootstrap(): Promise<void> {
    return this.#lifecycle.afterBootstrapHooks();
  }

  onModuleDestroy(): Promise<void> {
    this.isFirst ??= true;
    return this.#lifecycle.beforeShutdownHooks();
  }

  async onApplicationShutdown(): Promise<void> {
    if (this.isFirst) await this.#lifecycle.afterShutdownHooks();
  }
}

/** A separate module, because Nest orders hooks by module: these run last at startup. */
@Module({ providers: [OutermostHooks, KeepAliveConnections], exports: [OutermostHooks] })
class OutermostHooksModule {}

/** Stops the workers on Nest 10, which calls these hooks first at shutdown. On later versions they do nothing. */
@Injectable()
class InnermostHooks implements OnModuleDestroy, OnApplicationShutdown {
  readonly #lifecycle: WorkerLifecycle;
  readonly #outermost: OutermostHooks;

  constructor(lifecycle: WorkerLifecycle, outermost: OutermostHooks, modules: ModulesContainer, moduleRef: ModuleRef) {
    this.#lifecycle = lifecycle;
    this.#outermost = outermost;
    for (const module of modulesOf(modules, moduleRef)) placeHooks(module, 'innermost');
  }

  async onModuleDestroy(): Promise<void> {
    this.#outermost.isFirst ??= false;
    if (!this.#outermost.isFirst) await this.#lifecycle.beforeShutdownHooks();
  }

  async onApplicationShutdown(): Promise<void> {
    if (!this.#outermost.isFirst) await this.#lifecycle.afterShutdownHooks();
  }
}

/** Puts hooks at both ends of Nest's order, so that they surround those of the application in either direction. */
@Module({ imports: [OutermostHooksModule], providers: [InnermostHooks] })
export class LifecycleHooksModule {}
