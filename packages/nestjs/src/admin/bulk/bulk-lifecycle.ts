import { Operator } from '@holdfast/core/internal/operator';
import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { WorkerLifecycle } from '../../lifecycle/worker-lifecycle.js';
import { optionalToken } from '../../optional-dependency.js';

/** Starts and stops the runner of bulk operations. It runs no handlers, so `workers: false` does not apply to it. */
@Injectable()
export class BulkLifecycle implements OnApplicationBootstrap, OnModuleDestroy {
  /** Set only if there is no `WorkerLifecycle` to manage it. */
  readonly #runner: Operator['bulkRunner'] | undefined;

  /** @param lifecycle absent if the application provides a store without `HoldfastModule` */
  constructor({ bulkRunner }: Operator, @Inject(optionalToken(WorkerLifecycle)) lifecycle?: WorkerLifecycle) {
    if (lifecycle === undefined) this.#runner = bulkRunner;
    else lifecycle.addService({ start: () => bulkRunner.start(), stop: () => bulkRunner.stop() });
  }

  async onApplicationBootstrap(): Promise<void> {
    await this.#runner?.start();
  }

  async onModuleDestroy(): Promise<void> {
    await this.#runner?.stop();
  }
}
