import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';

const PARAMETER = 'token';
/** Completes the path of a request for the URL parser. */
const ANY_ORIGIN = 'http://localhost';

export function randomToken(): string {
  return randomBytes(32).toString('base64url');
}

/**
 * The secret in a printed link to a dashboard. A browser exchanges it for a cookie, so that it does not stay in the
 * address bar, and a script sends it as a bearer token. The cookie is derived from the token, so it stays valid in
 * every process that has the same one.
 */
export class AccessToken {
  readonly #token: string;
  readonly #cookie: string;

  constructor(token: string = randomToken()) {
    this.#token = token;
    // Browsers send a cookie to every port of a host, so each token has its own cookie name.
    const name = `holdfast-${this.#digest('name').toString('hex', 0, 4)}`;
    this.#cookie = `${name}=${this.#digest('session').toString('base64url')}`;
  }

  link(address: string): string {
    return `${address}?${PARAMETER}=${this.#token}`;
  }

  /** Whether a request has the cookie or the bearer token. */
  admits({ cookie = '', authorization = '' }: IncomingHttpHeaders): boolean {
    const [, bearer = ''] = /^Bearer +(\S+)$/i.exec(authorization) ?? [];
    return this.#equals(bearer, this.#token) || cookie.split(/;\s*/).some((pair) => this.#equals(pair, this.#cookie));
  }

  /** For the URL of a request: the headers of a redirect that sets the cookie. `undefined` if it has no token. */
  exchange(requestUrl: string): Readonly<Record<'Set-Cookie' | 'Location', string>> | 'invalid' | undefined {
    const url = URL.parse(requestUrl, ANY_ORIGIN);
    if (!url?.searchParams.has(PARAMETER)) return undefined;
    if (!this.#equals(url.searchParams.get(PARAMETER)!, this.#token)) return 'invalid';
    url.searchParams.delete(PARAMETER);
    return {
      // With `Strict`, a link in a terminal that is itself a web page would arrive without the cookie.
      'Set-Cookie': `${this.#cookie}; Path=/; HttpOnly; SameSite=Lax`,
      // A path that starts with two slashes would redirect to another host.
      Location: url.pathname.replace(/^\/{2,}/, '/') + url.search,
    };
  }

  /** Compares in constant time. */
  #equals(given: string, secret: string): boolean {
    return timingSafeEqual(this.#digest(given), this.#digest(secret));
  }

  #digest(text: string): Buffer {
    return createHmac('sha256', this.#token).update(text).digest();
  }
}
