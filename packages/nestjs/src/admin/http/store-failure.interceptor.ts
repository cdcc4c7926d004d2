import { unlessFailed } from '@holdfast/core/internal';
import { Operator } from '@holdfast/core/internal/operator';
import { type CallHandler, type ExecutionContext, Injectable, type NestInterceptor } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { from, lastValueFrom, type Observable } from 'rxjs';
import type { AdminRequest } from './admin-request.js';

/** Marks a route that does not wait for the store, and so stays available when the store has failed. */
export const WorksWithoutStore = Reflector.createDecorator<void>();

/** Responds with 503 and the cause once the store has failed. Calls to a frozen owner of a log would wait for ever. */
@Injectable()
export class StoreFailureInterceptor implements NestInterceptor {
  readonly #operator: Operator;
  readonly #reflector: Reflector;

  constructor(operator: Operator, reflector: Reflector) {
    this.#operator = operator;
    this.#reflector = reflector;
  }

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (this.#reflector.get(WorksWithoutStore, context.getHandler()) !== undefined) return next.handle();
    const isAction = context.switchToHttp().getRequest<AdminRequest>().method === 'POST';
    const handle = () => lastValueFrom(next.handle());
    return from(unlessFailed(this.#operator.store, handle, isAction ? 'unknown' : 'rejected'));
  }
}
