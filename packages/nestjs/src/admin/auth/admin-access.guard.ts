import { type AdminRole, type JobStore, StoreReadOnlyError } from '@holdfast/contract';
import { Operator } from '@holdfast/core/internal/operator';
import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { rawResponse } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { StalledClients } from '../http/stalled-clients.js';
import { MountedStore } from '../mounted-store.js';
import { AdminAccess } from './admin-access.js';
import { requireSameOrigin } from './same-origin.js';

/** Sets the minimum role for a route. Default: viewer. */
export const NeedsRole = Reflector.createDecorator<AdminRole>();

const READING_METHODS = new Set(['GET', 'HEAD']);

/** Protects every route of the admin module. Runs after the application's global guards. */
@Injectable()
export class AdminAccessGuard implements CanActivate {
  readonly #access: AdminAccess;
  readonly #reflector: Reflector;
  readonly #store: JobStore;
  readonly #connection: string;
  readonly #stalledClients: StalledClients;

  constructor(
    access: AdminAccess,
    reflector: Reflector,
    { store }: Operator,
    { connection }: MountedStore,
    stalledClients: StalledClients,
  ) {
    this.#access = access;
    this.#reflector = reflector;
    this.#store = store;
    this.#connection = connection;
    this.#stalledClients = stalledClients;
  }

  async canActivate(context: ExecutionContext): Promise<boolean> {
    const http = context.switchToHttp();
    const request = http.getRequest<AdminRequest>();
    const needed = this.#reflector.get(NeedsRole, context.getHandler()) ?? 'viewer';
    this.#stalledClients.watch(rawResponse(http.getResponse()));
    await this.#access.admit(context, needed, this.#connection);
    if (!READING_METHODS.has(request.method)) requireSameOrigin(request.headers);
    const { readOnly } = this.#store.capabilities;
    if (readOnly !== undefined && needed !== 'viewer') throw new StoreReadOnlyError(readOnly.because);
    return true;
  }
}
