import { type AdminRole, HoldfastError } from '@holdfast/contract';
import { invalidValue, optionOf, typeOnly } from '@holdfast/contract/internal';
import { Inject, Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { ADMIN_MODULE } from '../../option-rules.js';
import { ADMIN_OPTIONS, type AdminIdentity, type HoldfastAdminOptions } from '../admin-options.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { ROLES } from './admin-users.js';
import { isLocalRequest } from './loopback.js';
import { PasswordLogin } from './password-login.js';

const ACTOR_BYTES_MAX = 255;
const LOCAL_DEVELOPER: AdminIdentity = { role: 'admin', actor: 'local developer' };

/** Identifies the sender of a request and checks their role. Denies by default. */
@Injectable()
export class AdminAccess implements OnModuleInit {
  readonly #options: HoldfastAdminOptions;
  readonly #login: PasswordLogin;
  readonly #logger = new Logger('HoldfastAdmin');
  readonly #admitted = new WeakMap<AdminRequest, AdminIdentity>();

  constructor(@Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions, login: PasswordLogin) {
    this.#options = options;
    this.#login = login;
  }

  /** @throws InvalidArgumentError */
  onModuleInit(): void {
    const { path, authorize, users, allowLoopbackInDevelopment } = this.#options;
    if (typeof authorize === 'function' || users !== undefined) return;
    if (authorize !== undefined) {
      const wanted = 'a function, or omitted to keep the dashboard closed';
      throw invalidValue(optionOf(ADMIN_MODULE, 'authorize'), typeOnly(authorize), wanted);
    }
    const opened = allowLoopbackInDevelopment === true && !inProduction();
    this.#logger.warn(
      opened
        ? `The dashboard at ${path} is open to everyone on this machine, because neither users nor authorize is set.`
        : `The dashboard at ${path} is closed: ${closedBecause(this.#options)}`,
    );
  }

  /** Checks the role of the sender and remembers their identity. @throws ApiError, or whatever `authorize` throws */
  async admit(request: AdminRequest, response: unknown, needed: AdminRole, connection: string): Promise<void> {
    const identity = await this.#identify(request, response, connection);
    if (ROLES.indexOf(identity.role) < ROLES.indexOf(needed)) {
      throw new ApiError(
        403,
        'ROLE_TOO_LOW',
        `This request requires the ${needed} role, but you have the ${identity.role} role.`,
      );
    }
    this.#admitted.set(request, identity);
  }

  /** The identity of a request that has passed `admit`. */
  identityOf(request: AdminRequest): AdminIdentity {
    const identity = this.#admitted.get(request);
    if (identity === undefined) throw new Error('An admin route handler ran without AdminAccessGuard.');
    return identity;
  }

  async #identify(request: AdminRequest, response: unknown, connection: string): Promise<AdminIdentity> {
    if (this.#options.users !== undefined) return this.#login.identify(request, response);
    if (this.#options.authorize === undefined) return this.#identifyLocally(request);
    const { headers, ip } = request;
    let identity: AdminIdentity | null;
    try {
      identity = await this.#options.authorize({
        request,
        headers,
        ip,
        ...(this.#options.connections && { connection }),
      });
    } catch (cause) {
      // The message of a HoldfastError would be sent to the client, who is not authenticated yet.
      throw cause instanceof HoldfastError ? new Error('authorize failed.', { cause }) : cause;
    }
    if (identity === null) throw new ApiError(403, 'ACCESS_DENIED', 'You are not authorized to use this dashboard.');
    return checked(identity);
  }

  #identifyLocally(request: AdminRequest): AdminIdentity {
    const { allowLoopbackInDevelopment } = this.#options;
    if (allowLoopbackInDevelopment === true && !inProduction() && isLocalRequest(request)) return LOCAL_DEVELOPER;
    throw new ApiError(403, 'ACCESS_CLOSED', closedBecause(this.#options));
  }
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

function inProduction(): boolean {
  return process.env.NODE_ENV === 'production';
}

function closedBecause(options: HoldfastAdminOptions): string {
  if (options.allowLoopbackInDevelopment !== true) return 'HoldfastAdminModule has no users and no authorize function.';
  return inProduction()
    ? 'HoldfastAdminModule has no users and no authorize function, and allowLoopbackInDevelopment is ignored with NODE_ENV=production.'
    : 'HoldfastAdminModule has no users and no authorize function, and this request did not come directly from the same machine.';
}
