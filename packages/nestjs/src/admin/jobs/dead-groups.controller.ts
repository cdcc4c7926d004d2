import type { DeadGroupsResponse, JobStore } from '@holdfast/contract';
import { Get, Inject, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { unsupported } from '../http/api-error.js';
import { DEAD_GROUPS_QUERY, validate } from '../http/request-schema.js';
import { ErrorGroups } from './error-groups.js';

const GROUPS_DEFAULT = 50;

@ApiController('dead')
export class DeadGroupsController {
  readonly #store: JobStore;
  readonly #groups: ErrorGroups;
  readonly #reply: AdminReply;

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, groups: ErrorGroups, reply: AdminReply) {
    this.#store = store;
    this.#groups = groups;
    this.#reply = reply;
  }

  @Get('groups')
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(DEAD_GROUPS_QUERY, request.query, 'query');
    const { limit = GROUPS_DEFAULT, cursor, ...filter } = query;
    if (this.#store.deadGroups === undefined) throw unsupported('grouping dead jobs');
    const page = await this.#store.deadGroups(filter, { limit, ...(cursor === undefined ? {} : { cursor }) });
    const groups = await Promise.all(page.groups.map((group) => this.#groups.withExample(group, filter)));
    this.#reply.json<DeadGroupsResponse>(response, { ...page, groups });
  }
}
