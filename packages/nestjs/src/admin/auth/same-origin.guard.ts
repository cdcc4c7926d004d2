import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { rejectCrossOrigin } from './same-origin.js';

/**
 * Blocks cross-origin reads of the API, even if the application's CORS settings allow them. It does not guard the
 * dashboard's files: they contain no secrets, and browsers send an `Origin` for scripts that may not match `Host`
 * behind a proxy.
 */
export class SameOriginGuard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    rejectCrossOrigin(context.switchToHttp().getRequest<AdminRequest>().headers);
    return true;
  }
}
