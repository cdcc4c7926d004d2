import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { userInfo } from 'node:os';

export type DashboardRole = 'viewer' | 'operator' | 'admin';

const SECRET_BYTES = 32;
const TOKEN = 'token';
/** The accepted Host names. Any other name that resolves to loopback could be a DNS rebinding attack. */
const OWN_NAMES = new Set(['127.0.0.1', 'localhost', '[::1]']);

/**
 * Authenticates browsers with the token in the URL that the command prints. The first request exchanges the token for a
 * cookie, so that it does not stay in the address bar or get sent with later requests.
 */
export class BrowserAccess {
  readonly #token = randomBytes(SECRET_BYTES).toString('base64url');
  readonly #session = randomBytes(SECRET_BYTES).toString('base64url');
  /** Cookies are sent to every port of a host, so each process uses its own cookie name. */
  readonly #cookie = `holdfast-${randomBytes(4).toString('hex')}`;
  readonly #identity: { readonly role: DashboardRole; readonly actor: string };

  constructor(role: DashboardRole) {
    this.#identity = { role, actor: `${userName()} (holdfast dashboard)` };
  }

  address(port: number): string {
    return `http://127.0.0.1:${port}/?${TOKEN}=${this.#token}`;
  }

  /** Middleware that must run before all other handlers. */
  readonly admit = (request: IncomingMessage, response: ServerResponse, next: () => void): void => {
    if (!isLoopbackHost(request.headers.host)) {
      reject(response, 'This dashboard accepts requests only for 127.0.0.1 and localhost.');
      return;
    }
    const url = URL.canParse(request.url ?? '', 'http://localhost')
      ? new URL(request.url ?? '', 'http://localhost')
      : undefined;
    const given = url?.searchParams.get(TOKEN) ?? undefined;
    if (url === undefined || given === undefined) this.#pass(request, response, next);
    else if (!isSame(given, this.#token))
      reject(response, 'Invalid token. Open the URL that is shown in the terminal.');
    else this.#enter(url, response);
  };

  /** The identity for a request's cookies, or `undefined` if it has no valid session. */
  identify(cookies: string | undefined): { readonly role: DashboardRole; readonly actor: string } | undefined {
    const own = cookies
      ?.split(';')
      .map((cookie) => cookie.trim())
      .find((cookie) => cookie.startsWith(`${this.#cookie}=`));
    const given = own?.slice(this.#cookie.length + 1);
    return given !== undefined && isSame(given, this.#session) ? this.#identity : undefined;
  }

  /** API requests always pass, because the API returns its own error format. */
  #pass({ url, headers }: IncomingMessage, response: ServerResponse, next: () => void): void {
    if (url?.startsWith('/api/') === true || this.identify(headers.cookie) !== undefined) next();
    else reject(response, 'Open the URL that is shown in the terminal, including its token.');
  }

  #enter(url: URL, response: ServerResponse): void {
    url.searchParams.delete(TOKEN);
    response.writeHead(303, {
      ...HEADERS,
      'Set-Cookie': `${this.#cookie}=${this.#session}; Path=/; HttpOnly; SameSite=Strict`,
      // A path that starts with two slashes would redirect to another host.
      Location: `${url.pathname.replace(/^\/{2,}/, '/')}${url.search}`,
    });
    response.end();
  }
}

const HEADERS = {
  'Cache-Control': 'no-store',
  'Content-Security-Policy': "default-src 'none'; frame-ancestors 'none'",
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
} as const;

function reject(response: ServerResponse, why: string): void {
  response.writeHead(403, { ...HEADERS, 'Content-Type': 'text/plain; charset=utf-8' });
  response.end(`${why}\n`);
}

function isLoopbackHost(host: string | undefined): boolean {
  const url = `http://${host ?? ''}`;
  return URL.canParse(url) && OWN_NAMES.has(new URL(url).hostname);
}

/** Compares in constant time. */
function isSame(given: string, secret: string): boolean {
  const [one, other] = [Buffer.from(given), Buffer.from(secret)];
  return one.length === other.length && timingSafeEqual(one, other);
}

/** `userInfo` throws if the user has no account entry. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return 'somebody';
  }
}
