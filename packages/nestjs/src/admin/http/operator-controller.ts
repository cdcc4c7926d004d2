import { type ActingPerson, actingPerson, Operator } from '@holdfast/core/internal/operator';
import { Inject, Injectable } from '@nestjs/common';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from './admin-reply.js';
import type { AdminRequest } from './admin-request.js';

/** The base of the API's controllers, which validate a request, call the operator layer and send the result. */
@Injectable()
export class OperatorController {
  protected readonly operator: Operator;
  protected readonly reply: AdminReply;
  protected readonly options: HoldfastAdminOptions;
  readonly #access: AdminAccess;

  constructor(
    operator: Operator,
    reply: AdminReply,
    access: AdminAccess,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.operator = operator;
    this.reply = reply;
    this.options = options;
    this.#access = access;
  }

  /** The authorized sender of a request. */
  protected sender(request: AdminRequest, reason?: string): ActingPerson {
    return actingPerson(this.#access.identityOf(request), reason);
  }
}
