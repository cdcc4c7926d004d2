import type { BulkAction, ServerTime } from '@holdfast/contract';
import { type ActingPerson, actingPerson, Operator } from '@holdfast/core/internal/operator';
import { Inject, Injectable } from '@nestjs/common';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply, rawResponse } from './admin-reply.js';
import type { AdminRequest } from './admin-request.js';
import { ApiError } from './api-error.js';
import { ACTION_ID, ACTION_ID_HEADER, validate } from './request-schema.js';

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

  /** Runs a long read and sends its result, with a signal that aborts if the client leaves first. */
  protected async replyUnlessLeft<Result extends ServerTime>(
    response: unknown,
    read: (signal: AbortSignal) => Promise<Omit<Result, 'serverTimeMs'>>,
  ): Promise<void> {
    const left = new AbortController();
    const raw = rawResponse(response);
    if (raw.destroyed) return;
    raw.once('close', () => left.abort());
    try {
      this.reply.json<Result>(response, await read(left.signal));
    } catch (error) {
      if (!left.signal.aborted || error !== left.signal.reason) throw error;
    }
  }

  /** The authorized sender of a request. */
  protected sender(request: AdminRequest, reason?: string): ActingPerson {
    const by = actingPerson(this.#access.identityOf(request), reason);
    const header = request.headers[ACTION_ID_HEADER.toLowerCase()];
    return header === undefined ? by : { ...by, actionId: validate(ACTION_ID, header, ACTION_ID_HEADER) };
  }

  /** Like `sender`, for an action whose role depends on the request. Only admins may delete jobs or reset steps. */
  protected senderOf(action: BulkAction, request: AdminRequest, reason?: string): ActingPerson {
    const by = this.sender(request, reason);
    const needsAdmin = action.kind === 'remove' || (action.kind === 'redrive' && action.resetFailedStep);
    if (!needsAdmin || by.role === 'admin') return by;
    throw new ApiError(403, 'ROLE_TOO_LOW', `This request requires the admin role, but you have the ${by.role} role.`);
  }
}
