import { type AdminRole, HoldfastError } from '@holdfast/contract';
import { invalidValue, optionOf, typeOnly } from '@holdfast/contract/internal';
import { type ExecutionContext, Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { EscapingLogger } from '../../escaping-logger.js';
import { ADMIN_MODULE } from '../../option-rules.js';
import { ADMIN_OPTIONS, type AdminIdentity, type HoldfastAdminOptions } from '../admin-options.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { ROLES } from './admin-users.js';
import { ApplicationGuards } from './application-guards.js';
import { DevelopmentLogin } from './development-login.js';
import { PasswordLogin } from './password-login.js';

/** The metadata key of the controller that serves the dashboard's page. */
export const IS_PAGE = 'holdfast:admin-page';

const ACTOR_BYTES_MAX = 255;

/** Identifies the sender of a request and checks their role. Denies by default. */
@Injectable()
export class AdminAccess implements OnModuleInit {
  readonly #options: HoldfastAdminOptions;
  readonly #login: PasswordLogin;
  readonly #developmentLogin: DevelopmentLogin;
  readonly #guards: ApplicationGuards;
  readonly #host: HttpAdapterHost;
  readonly #logger = new EscapingLogger('HoldfastAdmin');
  readonly #admitted = new WeakMap<AdminRequest, AdminIdentity>();

  constructor(
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
    login: PasswordLogin,
    developmentLogin: DevelopmentLogin,
    guards: ApplicationGuards,
    host: HttpAdapterHost,
  ) {
    this.#options = options;
    this.#login = login;
    this.#developmentLogin = developmentLogin;
    this.#guards = guards;
    this.#host = host;
  }

  /** @throws InvalidArgumentError */
  onModuleInit(): void {
    const { path, authorize, users } = this.#options;
    if (typeof authorize === 'function' || users !== undefined) return;
    if (authorize !== undefined) {
      const wanted = 'a function, or omitted to keep the dashboard closed';
      throw invalidValue(optionOf(ADMIN_MODULE, 'authorize'), typeOnly(authorize), wanted);
    }
    // A process without an HTTP server, such as a worker, serves no dashboard.
    if (!this.#host.httpAdapter) return;
    const { closedBecause } = this.#developmentLogin;
    if (closedBecause !== undefined) this.#logger.warn(`The dashboard at ${path} is closed: ${closedBecause}`);
  }

  /** Checks the sender's role and remembers their identity. @throws ApiError, or what a guard or `authorize` throws */
  async admit(context: ExecutionContext, needed: AdminRole, connection: string): Promise<void> {
    const identity = await this.#identify(context, connection);
    if (ROLES.indexOf(identity.role) < ROLES.indexOf(needed)) {
      throw new ApiError(
        403,
        'ROLE_TOO_LOW',
        `This request requires the ${needed} role, but you have the ${identity.role} role.`,
      );
    }
    this.#admitted.set(context.switchToHttp().getRequest(), identity);
  }

  /** The identity of a request that has passed `admit`. */
  identityOf(request: AdminRequest): AdminIdentity {
    const identity = this.#admitted.get(request);
    if (identity === undefined) throw new Error('An admin route handler ran without AdminAccessGuard.');
    return identity;
  }

  async #identify(context: ExecutionContext, connection: string): Promise<AdminIdentity> {
    if (!(await callApplication('A guard', () => this.#guards.allow(context)))) throw accessDenied();
    const http = context.switchToHttp();
    const request = http.getRequest<AdminRequest>();
    const { headers, ip } = request;
    if (this.#options.users !== undefined) return this.#login.identify(request, http.getResponse());
    if (this.#options.authorize === undefined) {
      return this.#developmentLogin.identify(request, Reflect.hasMetadata(IS_PAGE, context.getClass()));
    }
    const identity = await callApplication('authorize', () =>
      this.#options.authorize!({ request, headers, ip, ...(this.#options.connections && { connection }) }),
    );
    if (identity === null) throw accessDenied();
    return checked(identity);
  }
}

async function callApplication<Result>(name: string, call: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await call();
  } catch (cause) {
    // The message of a HoldfastError would be sent to the client, who is not authenticated yet.
    throw cause instanceof HoldfastError ? new Error(`${name} failed.`, { cause }) : cause;
  }
}

function accessDenied(): ApiError {
  return new ApiError(403, 'ACCESS_DENIED', 'You are not authorized to use this dashboard.');
}

/** Validates what `authorize` returned. An unknown role must not be treated as the lowest one. */
function checked(identity: AdminIdentity): AdminIdentity {
  const { role, actor } = Object(identity) as Partial<AdminIdentity>;
  const actorBytes = typeof actor === 'string' ? Buffer.byteLength(actor) : 0;
  if (
    role !== undefined &&
    ROLES.includes(role) &&
    actor !== undefined &&
    actorBytes > 0 &&
    actorBytes <= ACTOR_BYTES_MAX
  ) {
    return { role, actor };
  }
  throw new TypeError(
    'authorize must return null or { role, actor }, where role is viewer, operator or admin and actor is a string of 1 to 255 bytes.',
  );
}
