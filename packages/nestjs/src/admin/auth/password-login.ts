import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { Clock } from '@holdfast/contract';
import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { EscapingLogger } from '../../escaping-logger.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { ADMIN_OPTIONS, type AdminIdentity, type HoldfastAdminOptions, mountPath } from '../admin-options.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { clientAddress, LoginThrottle } from './login-throttle.js';

interface Credentials {
  readonly name: string;
  readonly password: string | undefined;
}

/**
 * HTTP Basic authentication for the `users` option.
 *
 * A successful login also sets a cookie that marks the browser as returning, so that it keeps working while failures of
 * others are throttled. The cookie grants no access. Its key is random: one derived from the password would let a
 * client test guesses without being throttled.
 */
@Injectable()
export class PasswordLogin {
  readonly #key = randomBytes(32);
  readonly #throttle = new LoginThrottle();
  readonly #logger = new EscapingLogger('HoldfastAdmin');
  readonly #accounts: readonly { readonly digest: Buffer; readonly identity: AdminIdentity }[];
  readonly #cookieName: string;
  readonly #host: HttpAdapterHost;
  readonly #clock: Pick<Clock, 'monotonicMs'>;

  constructor(
    @Inject(ADMIN_OPTIONS) { users = [], path }: HoldfastAdminOptions,
    host: HttpAdapterHost,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'monotonicMs'>,
  ) {
    this.#accounts = users.map((user) => ({
      digest: this.#credentialsDigest(user),
      identity: { role: user.role, actor: user.name },
    }));
    this.#cookieName = `holdfast${mountPath(path).replaceAll('/', '.')}`;
    this.#host = host;
    this.#clock = clock;
  }

  /** @throws ApiError: 401 for missing or wrong credentials, 429 after too many failures */
  identify(request: AdminRequest, response: unknown): AdminIdentity {
    const credentials = basicCredentials(request.headers.authorization);
    if (credentials === undefined) throw this.#challenge(response, 'Log in with your user name and password.');

    const cookie = `${this.#cookieName}=${this.#digest('browser', credentials.name).toString('base64url')}`;
    const isReturning = this.#hasCookie(request, cookie);
    const attempt = { request, returningUser: isReturning ? credentials.name.normalize() : undefined };
    const nowMs = this.#clock.monotonicMs();
    // Also rejects the right password: otherwise the response would still reveal whether a guess is correct.
    const waitMs = this.#throttle.waitMs(attempt, nowMs);
    if (waitMs > 0) throw throttled(waitMs);

    const identity = this.#verify(credentials);
    if (identity === undefined) {
      this.#throttle.recordFailure(attempt, nowMs);
      // Without the name, because people type passwords into that field.
      this.#logger.warn(`Failed dashboard login from ${clientAddress(request) || 'an unknown address'}.`);
      throw this.#challenge(response, 'The user name or password is incorrect.');
    }
    if (!isReturning) {
      this.#host.httpAdapter.appendHeader(response, 'Set-Cookie', `${cookie}; Path=/; HttpOnly; SameSite=Lax`);
    }
    return identity;
  }

  /** Compares with every account, so the time reveals neither the password nor whether the name exists. */
  #verify(credentials: Credentials): AdminIdentity | undefined {
    const digest = this.#credentialsDigest(credentials);
    return this.#accounts.filter((account) => timingSafeEqual(account.digest, digest))[0]?.identity;
  }

  #hasCookie({ headers }: AdminRequest, cookie: string): boolean {
    const sent = headers.cookie?.split(/;\s*/).find((pair) => pair.startsWith(`${this.#cookieName}=`));
    return sent !== undefined && timingSafeEqual(this.#digest(sent), this.#digest(cookie));
  }

  #credentialsDigest({ name, password = '' }: Credentials): Buffer {
    return this.#digest('credentials', name, password);
  }

  /** Normalizes, because keyboards differ in how they compose accented letters. */
  #digest(...parts: string[]): Buffer {
    return createHmac('sha256', this.#key)
      .update(JSON.stringify(parts.map((part) => part.normalize())))
      .digest();
  }

  #challenge(response: unknown, message: string): ApiError {
    this.#host.httpAdapter.setHeader(response, 'WWW-Authenticate', 'Basic realm="Holdfast", charset="UTF-8"');
    return new ApiError(401, 'LOGIN_REQUIRED', message);
  }
}

function basicCredentials(authorization = ''): Credentials | undefined {
  const [, encoded = ''] = /^Basic +(\S+)$/i.exec(authorization) ?? [];
  const text = Buffer.from(encoded, 'base64').toString();
  const colon = text.indexOf(':');
  return colon < 0 ? undefined : { name: text.slice(0, colon), password: text.slice(colon + 1) };
}

function throttled(waitMs: number): ApiError {
  const message = `Too many failed logins. Try again in ${Math.ceil(waitMs / 1000)} s.`;
  return new ApiError(429, 'TOO_MANY_LOGINS', message, undefined, waitMs);
}
