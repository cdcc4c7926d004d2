import { applyDecorators, Controller, UseFilters, UseGuards, VERSION_NEUTRAL } from '@nestjs/common';
import { AdminAccessGuard } from '../auth/admin-access.guard.js';
import { RateLimitGuard } from '../auth/rate-limit.guard.js';
import { SameOriginGuard } from '../auth/same-origin.guard.js';
import { ProblemFilter } from './problem.filter.js';

/** A controller of the API: guarded, with problems for errors, at the same place whichever way the application versions its routes. */
export function ApiController(noun: string): ClassDecorator {
  return applyDecorators(
    Controller({ path: `api/v1/${noun}`, version: VERSION_NEUTRAL }),
    UseGuards(AdminAccessGuard, SameOriginGuard, RateLimitGuard),
    UseFilters(ProblemFilter),
  );
}
