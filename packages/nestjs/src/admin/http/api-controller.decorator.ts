import { applyDecorators, Controller, UseFilters, UseGuards, UseInterceptors, VERSION_NEUTRAL } from '@nestjs/common';
import { AdminAccessGuard } from '../auth/admin-access.guard.js';
import { RateLimitGuard } from '../auth/rate-limit.guard.js';
import { SameOriginGuard } from '../auth/same-origin.js';
import { ProblemFilter } from './problem.filter.js';
import { StoreFailureInterceptor } from './store-failure.interceptor.js';

/** Declares an admin API controller. It is guarded, reports errors as problem details and ignores route versioning. */
export function ApiController(path: string): ClassDecorator {
  return applyDecorators(
    Controller({ path: `api/v1/${path}`, version: VERSION_NEUTRAL }),
    UseGuards(AdminAccessGuard, SameOriginGuard, RateLimitGuard),
    UseInterceptors(StoreFailureInterceptor),
    UseFilters(ProblemFilter),
  );
}
