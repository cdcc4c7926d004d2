import type { AdminRequest } from '../http/admin-request.js';

const LOOPBACK_PEER = /^(::1|(::ffff:)?127\.\d{1,3}\.\d{1,3}\.\d{1,3})$/;
const LOOPBACK_NAMES = new Set(['localhost', '127.0.0.1', '[::1]']);
const FORWARDING_HEADERS = [
  'forwarded',
  'via',
  'x-forwarded-for',
  'x-forwarded-host',
  'x-forwarded-proto',
  'x-real-ip',
];

/**
 * Whether the request came directly from this machine. A loopback peer address is not enough: a local proxy forwards
 * remote requests from it, and DNS rebinding can point any host name at 127.0.0.1.
 */
export function isLocalRequest(request: AdminRequest): boolean {
  if (!LOOPBACK_PEER.test(request.socket.remoteAddress ?? '')) return false;
  if (FORWARDING_HEADERS.some((name) => request.headers[name] !== undefined)) return false;
  const url = `http://${request.headers.host ?? ''}`;
  return URL.canParse(url) && LOOPBACK_NAMES.has(new URL(url).hostname);
}
