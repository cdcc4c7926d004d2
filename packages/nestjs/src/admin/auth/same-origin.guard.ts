import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { rejectCrossOrigin } from './same-origin.js';

/**
 * Keeps pages of other origins from reading the API where the application's CORS setting would let them. Not for the dashboard's files: they hold
 * no secret, and browsers name an origin for scripts, which behind a proxy need not match `Host`.
 */
export class SameOriginGuard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    rejectCrossOrigin(context.switchToHttp().getRequest<AdminRequest>().headers);
    return true;
  }
}
