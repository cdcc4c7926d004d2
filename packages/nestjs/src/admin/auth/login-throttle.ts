import { isIP } from 'node:net';
import type { AdminRequest } from '../http/admin-request.js';
import { TokenBuckets } from './token-buckets.js';

const PER_CLIENT = { burst: 10, perSecond: 1 / 30 } as const;
const PER_PEER = { burst: 100, perSecond: 1 } as const;
const KEYS_MAX = 10_000;

/** Identifies the source of a login attempt. */
export interface LoginAttempt {
  readonly request: Pick<AdminRequest, 'ip' | 'socket' | 'headers'>;
  /** The user's name, if this browser has logged in as that user before. */
  readonly returningUser: string | undefined;
}

/**
 * Limits failed logins. Failures are never counted against a user name alone, or anyone could lock that user out.
 *
 * - A client (the address behind any proxy) has a small limit, so one stranger cannot exhaust the next one.
 * - A peer (the socket's address) has a larger limit. It bounds the guesses of a client that forges its address.
 * - A user's returning browsers have a limit of their own and are exempt from the other two.
 */
export class LoginThrottle {
  readonly #clients = new TokenBuckets(PER_CLIENT, KEYS_MAX);
  readonly #peers = new TokenBuckets(PER_PEER, KEYS_MAX);
  readonly #returning = new TokenBuckets(PER_CLIENT, KEYS_MAX);

  /** How long until the next attempt is allowed; 0 if it is allowed now. */
  waitMs(attempt: LoginAttempt, nowMs: number): number {
    return Math.max(...this.#limits(attempt).map(([buckets, key]) => buckets.waitMs(key, nowMs)));
  }

  recordFailure(attempt: LoginAttempt, nowMs: number): void {
    for (const [buckets, key] of this.#limits(attempt)) buckets.take(key, nowMs);
  }

  #limits({ request, returningUser }: LoginAttempt): [TokenBuckets, string][] {
    if (returningUser !== undefined) return [[this.#returning, returningUser]];
    const peer = networkOf(request.socket.remoteAddress ?? '');
    return [
      [this.#peers, peer],
      [this.#clients, `${peer} ${networkOf(clientAddress(request))}`],
    ];
  }
}

/**
 * The address that the application's trust-proxy setting yields. If no proxy is trusted, the last one in
 * `X-Forwarded-For`, which the nearest proxy added. It may be forged. Empty if it is not an IP address.
 */
export function clientAddress({ ip, socket, headers }: LoginAttempt['request']): string {
  const forwarded = String(headers['x-forwarded-for'] ?? '')
    .split(',')
    .at(-1)
    ?.trim();
  const given = (ip === socket.remoteAddress && forwarded) || ip || '';
  // Some proxies append the port. An IPv6 zone can be of any length.
  const address = given
    .replace(/^([\d.]+):\d+$/, '$1')
    .replace(/^\[(.*)\](:\d+)?$/, '$1')
    .replace(/%.*/, '');
  return isIP(address) === 0 ? '' : address;
}

/** An IPv4 address, or the /64 prefix of an IPv6 address, because one host can use all addresses of its prefix. */
function networkOf(address: string): string {
  if (isIP(address) !== 6) return address;
  const [, mappedIpv4] = /^::ffff:([\d.]+)$/i.exec(address) ?? [];
  if (mappedIpv4 !== undefined) return mappedIpv4;
  const [head = [], tail = []] = address.split('::').map((part) => part.split(':').filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail];
  return groups
    .slice(0, 4)
    .map((group) => Number.parseInt(group, 16).toString(16))
    .join(':');
}
