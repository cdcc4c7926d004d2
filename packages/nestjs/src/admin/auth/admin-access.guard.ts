import { type AdminRole, type JobStore, StoreReadOnlyError } from '@holdfast/contract';
import { type CanActivate, type ExecutionContext, Inject, Injectable } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import type { AdminRequest } from '../http/admin-request.js';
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

  constructor(access: AdminAccess, reflector: Reflector, @Inject(HOLDFAST_STORE) store: JobStore) {
    this.#access = access;
    this.#reflector = reflector;
    this.#store = store;
  }

  async canActivate(context: ExecutionContext): Promise<boolean> {
    const http = context.switchToHttp();
    const request = http.getRequest<AdminRequest>();
    const needed = this.#reflector.get(NeedsRole, context.getHandler()) ?? 'viewer';
    await this.#access.admit(request, http.getResponse(), needed);
    if (!READING_METHODS.has(request.method)) requireSameOrigin(request.headers);
    const { readOnly } = this.#store.capabilities;
    if (readOnly !== undefined && needed !== 'viewer') throw new StoreReadOnlyError(readOnly.because);
    return true;
  }
}
