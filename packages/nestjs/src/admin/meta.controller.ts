import type { JobStore, MetaResponse } from '@holdfast/contract';
import { supportsEntries, supportsFlows } from '@holdfast/contract/rules';
import { Get, Inject, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../holdfast.tokens.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions, undoWindowMs } from './admin-options.js';
import { AdminAccess } from './auth/admin-access.js';
import { AdminReply } from './http/admin-reply.js';
import type { AdminRequest } from './http/admin-request.js';
import { ApiController } from './http/api-controller.decorator.js';
import { hasLimits } from './limits/limit-support.js';
import { PACKAGE_VERSION } from './package-version.js';

/** Returns the current user and the available features. Works while the store is unavailable. */
@ApiController('meta')
export class MetaController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #reply: AdminReply;
  readonly #options: HoldfastAdminOptions;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    access: AdminAccess,
    reply: AdminReply,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#store = store;
    this.#access = access;
    this.#reply = reply;
    this.#options = options;
  }

  @Get()
  show(@Req() request: AdminRequest, @Res() response: unknown): void {
    const { environment, allowClone = false } = this.#options;
    const store = this.#store;
    const { readOnly } = store.capabilities;
    const has = (part: unknown) => part !== undefined;
    this.#reply.json<MetaResponse>(response, {
      version: PACKAGE_VERSION,
      ...this.#access.identityOf(request),
      ...(environment === undefined ? {} : { environment }),
      features: {
        search: true,
        deadGroups: has(store.deadGroups),
        bulk: has(store.plan),
        activity: true,
        workers: has(store.workers),
        latency: has(store.histograms),
        events: true,
        clone: allowClone,
        enqueue: this.#options.allowEnqueue === true,
        transfer: has(store.transfer),
        schedules: supportsEntries(store),
        limits: hasLimits(store),
        flows: supportsFlows(store),
      },
      ...(readOnly === undefined ? {} : { readOnly }),
      undoWindowMs: undoWindowMs(this.#options),
    });
  }
}
