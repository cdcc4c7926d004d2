import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { userInfo } from 'node:os';
import { AccessToken } from '@holdfast/nestjs/internal';

export type DashboardRole = 'viewer' | 'operator' | 'admin';

/** The accepted Host names. Any other name that resolves to loopback could be a DNS rebinding attack. */
const OWN_NAMES = new Set(['127.0.0.1', 'localhost', '[::1]']);

/** Admits those who have the token in the URL that the command prints. */
export class BrowserAccess {
  readonly #token = new AccessToken();
  readonly #identity: { readonly role: DashboardRole; readonly actor: string };

  constructor(role: DashboardRole) {
    this.#identity = { role, actor: `${userName()} (holdfast dashboard)` };
  }

  address(port: number): string {
    return this.#token.link(`http://127.0.0.1:${port}/`);
  }

  /** Middleware that must run before all other handlers. */
  readonly admit = (request: IncomingMessage, response: ServerResponse, next: () => void): void => {
    if (!isLoopbackHost(request.headers.host)) {
      reject(response, 'This dashboard accepts requests only for 127.0.0.1 and localhost.');
      return;
    }
    const redirect = this.#token.exchange(request.url ?? '');
    if (redirect === undefined) this.#pass(request, response, next);
    else if (redirect === 'invalid') reject(response, 'Invalid token. Open the URL that is shown in the terminal.');
    else response.writeHead(303, { ...HEADERS, ...redirect }).end();
  };

  /** The identity of a request, or `null` if it has neither the cookie nor the token. */
  identify(headers: IncomingHttpHeaders): { readonly role: DashboardRole; readonly actor: string } | null {
    return this.#token.admits(headers) ? this.#identity : null;
  }

  /** API requests always pass, because the API returns its own error format. */
  #pass({ url, headers }: IncomingMessage, response: ServerResponse, next: () => void): void {
    if (url?.startsWith('/api/') === true || this.#token.admits(headers)) next();
    else reject(response, 'Open the URL that is shown in the terminal, including its token.');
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

/** `userInfo` throws if the user has no account entry. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return 'somebody';
  }
}
