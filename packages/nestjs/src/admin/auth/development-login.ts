import { isIP } from 'node:net';
import { processEnvironment } from '@holdfast/contract/internal';
import { Inject, Injectable } from '@nestjs/common';
import { ApplicationConfig, HttpAdapterHost } from '@nestjs/core';
import { EscapingLogger } from '../../escaping-logger.js';
import { limited } from '../../limited-log.js';
import { ADMIN_OPTIONS, type AdminIdentity, type HoldfastAdminOptions, mountPath } from '../admin-options.js';
import { dashboardAddress } from '../dashboard/dashboard-address.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { AccessToken } from './access-token.js';
import { keptToken } from './token-file.js';

const LOCAL_DEVELOPER: AdminIdentity = { role: 'admin', actor: 'local developer' };

const LOOPBACK_PEER = /^(::1|(::ffff:)?127\.\d{1,3}\.\d{1,3}\.\d{1,3})$/;
const FORWARDING_HEADERS = [
  'forwarded',
  'via',
  'x-forwarded-for',
  'x-forwarded-host',
  'x-forwarded-proto',
  'x-real-ip',
];

const NO_LOGIN = 'HoldfastAdminModule has no users and no authorize function';
const NOT_DIRECT = `${NO_LOGIN}, and this request did not come directly from the same machine. In a container for development, set NODE_ENV=development.`;
const OPEN_LINK = 'Open the link that the application logs after "Dashboard:", including its token.';
const SEND_TOKEN = 'A script sends that token in the header "Authorization: Bearer <token>".';

/**
 * Implements `allowLoopbackInDevelopment`. A proxy on the same machine can make any request look local, so the sender
 * must also have the token from the application's log.
 */
@Injectable()
export class DevelopmentLogin {
  readonly #options: HoldfastAdminOptions;
  readonly #host: HttpAdapterHost;
  readonly #config: ApplicationConfig;
  readonly #logger = new EscapingLogger('HoldfastAdmin');
  readonly #warnLimited = limited((line) => this.#logger.warn(line));
  readonly #environment = processEnvironment();
  #loaded: AccessToken | undefined;

  constructor(@Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions, host: HttpAdapterHost, config: ApplicationConfig) {
    this.#options = options;
    this.#host = host;
    this.#config = config;
  }

  /** Why nobody can use a dashboard without `users` and `authorize`, or `undefined` if this login applies. */
  get closedBecause(): string | undefined {
    if (this.#options.allowLoopbackInDevelopment !== true) return `${NO_LOGIN}.`;
    const { kind, fact } = this.#environment;
    return kind === 'deployed' ? `${NO_LOGIN}, and allowLoopbackInDevelopment is ignored because ${fact}.` : undefined;
  }

  /** The address of the mount at `path`, with the token if it needs one. */
  link(path: string): string {
    const address = dashboardAddress(this.#host.httpAdapter.getHttpServer(), this.#config, path);
    return this.#isActive ? this.#token.link(address) : address;
  }

  /** @param isPage whether the token may be in the URL @throws ApiError */
  identify(request: AdminRequest, isPage: boolean): AdminIdentity {
    // A request to a container's published port comes from the container's gateway.
    const isNear = this.#environment.kind === 'local' || isFromThisMachine(request);
    const closedBecause = this.closedBecause ?? (isNear && isDirect(request) ? undefined : NOT_DIRECT);
    if (closedBecause !== undefined) throw new ApiError(403, 'ACCESS_CLOSED', closedBecause);
    if (this.#token.admits(request.headers) || (isPage && this.exchange(request))) return LOCAL_DEVELOPER;
    // The boot line may have scrolled away, or be below the application's log level.
    const link = this.link(mountPath(this.#options.path));
    this.#warnLimited('token', `Rejected a request without a valid token. Dashboard: ${link}`);
    throw new ApiError(403, 'TOKEN_REQUIRED', `This request has no valid token. ${OPEN_LINK} ${SEND_TOKEN}`);
  }

  /** If the request is for the link, returns the headers of a redirect that replaces its token with a cookie. */
  exchange({ originalUrl }: AdminRequest): Readonly<Record<string, string>> | undefined {
    const headers = this.#isActive ? this.#token.exchange(originalUrl) : undefined;
    return headers === 'invalid' ? undefined : headers;
  }

  get #isActive(): boolean {
    const { users, authorize } = this.#options;
    return users === undefined && authorize === undefined && this.closedBecause === undefined;
  }

  get #token(): AccessToken {
    try {
      this.#loaded ??= new AccessToken(keptToken());
    } catch (error) {
      const reason = (error as Error).message;
      this.#logger.warn(`The dashboard's link changes with each start, because its token cannot be saved: ${reason}.`);
      this.#loaded = new AccessToken();
    }
    return this.#loaded;
  }
}

function isFromThisMachine({ socket: { remoteAddress = '', localAddress } }: AdminRequest): boolean {
  return LOOPBACK_PEER.test(remoteAddress) || remoteAddress === localAddress;
}

/** False if the request shows signs of a proxy, or has a host name that DNS rebinding could point at this machine. */
function isDirect({ headers }: AdminRequest): boolean {
  if (FORWARDING_HEADERS.some((name) => headers[name] !== undefined)) return false;
  const name = URL.parse(`http://${headers.host ?? headers[':authority'] ?? ''}`)?.hostname ?? '';
  return name === 'localhost' || isIP(name.replace(/^\[|\]$/g, '')) !== 0;
}
