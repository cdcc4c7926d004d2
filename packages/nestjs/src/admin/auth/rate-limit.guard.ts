import { realTime } from '@holdfast/contract/internal';
import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { AdminAccess } from './admin-access.js';
import { TokenBuckets } from './token-buckets.js';

const ACTORS_MAX = 1000;

/** Limits each actor's request rate, so that one person or script cannot starve the store's workers. */
@Injectable()
export class RateLimitGuard implements CanActivate {
  readonly #access: AdminAccess;
  readonly #reads = new TokenBuckets({ burst: 300, perSecond: 50 }, ACTORS_MAX);
  readonly #writes = new TokenBuckets({ burst: 60, perSecond: 5 }, ACTORS_MAX);

  constructor(access: AdminAccess) {
    this.#access = access;
  }

  canActivate(context: ExecutionContext): boolean {
    const request = context.switchToHttp().getRequest<AdminRequest>();
    const { actor } = this.#access.identityOf(request);
    const buckets = request.method === 'GET' || request.method === 'HEAD' ? this.#reads : this.#writes;
    const nowMs = realTime.monotonicMs();
    const waitMs = buckets.waitMs(actor, nowMs);
    if (waitMs > 0) {
      throw new ApiError(429, 'TOO_MANY_REQUESTS', 'Too many requests. Nothing was changed.', undefined, waitMs);
    }
    buckets.take(actor, nowMs);
    return true;
  }
}
