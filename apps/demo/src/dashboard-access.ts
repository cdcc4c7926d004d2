import { type AdminContext, type AdminIdentity } from '@holdfast/nestjs';
import { LOOPBACK } from './http/free-port.js';

export const DASHBOARD_PATH = '/admin/queues';

const LOOPBACK_PEERS: readonly (string | undefined)[] = [LOOPBACK, '::1', `::ffff:${LOOPBACK}`];
const OWN_HOST = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/;

interface DashboardRequest {
  readonly socket: { readonly remoteAddress?: string | undefined };
}

/**
 * Grants the admin role to requests from this machine and denies all others. Checking the Host header as well
 * prevents DNS rebinding.
 *
 * A deployed application would check its session instead:
 * `request.user?.isStaff ? { role: 'operator', actor: request.user.email } : null`
 */
export function authorizeDashboard({ request, headers }: AdminContext<DashboardRequest>): AdminIdentity | null {
  const local = LOOPBACK_PEERS.includes(request.socket.remoteAddress) && OWN_HOST.test(headers.host ?? '');
  return local ? { role: 'admin', actor: 'local visitor' } : null;
}
