import type { MetaResponse } from '@holdfast/contract';
import { knowsWorkers } from '@holdfast/contract/internal';
import { Get, Inject, Req, Res } from '@nestjs/common';
import { optionalToken } from '../optional-dependency.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { undoWindowMs } from './admin-options.js';
import type { AdminRequest } from './http/admin-request.js';
import { ApiController } from './http/api-controller.decorator.js';
import { OperatorController } from './http/operator-controller.js';
import { WorksWithoutStore } from './http/store-failure.interceptor.js';
import { MountedStore } from './mounted-store.js';
import { PACKAGE_VERSION } from './package-version.js';

/** Returns the current user and the available features. Works while the store is unavailable. */
@ApiController('meta')
export class MetaController extends OperatorController {
  @Inject(MountedStore) private readonly mounted!: MountedStore;
  /** Absent if the application provides a store without `HoldfastModule`. */
  @Inject(optionalToken(WorkerRegistry)) private readonly registry?: WorkerRegistry;

  @Get()
  @WorksWithoutStore()
  show(@Req() request: AdminRequest, @Res() response: unknown): void {
    const { environment, allowClone = false } = this.options;
    const store = this.operator.store;
    const { readOnly } = store.capabilities;
    const sender = this.sender(request);
    const stores = this.mounted.switcher(sender.role, this.registry?.connections.map(({ name }) => name) ?? []);
    this.reply.json<MetaResponse>(response, {
      version: PACKAGE_VERSION,
      ...sender,
      ...(stores.length > 1 && { stores }),
      ...(environment === undefined ? {} : { environment }),
      features: {
        workers: knowsWorkers(store),
        latency: store.histograms !== undefined,
        clone: allowClone,
        enqueue: this.options.allowEnqueue === true,
      },
      ...(readOnly === undefined ? {} : { readOnly }),
      undoWindowMs: undoWindowMs(this.options),
    });
  }
}
