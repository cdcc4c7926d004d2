import { All, Controller, UseFilters, UseGuards } from '@nestjs/common';
import { AdminAccessGuard } from '../auth/admin-access.guard.js';
import { ApiError } from './api-error.js';
import { ProblemFilter } from './problem.filter.js';

/** Catches all other paths under `api`, so that API clients never receive HTML. `placeCatchAll` sets its path. */
@Controller()
@UseGuards(AdminAccessGuard)
@UseFilters(ProblemFilter)
export class UnknownRouteController {
  @All()
  notFound(): never {
    throw new ApiError(404, 'ROUTE_NOT_FOUND', 'The admin API has no such route for this method.');
  }
}
