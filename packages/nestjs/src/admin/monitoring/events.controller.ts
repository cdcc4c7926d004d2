import { Get, Req, Res } from '@nestjs/common';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { validate } from '../http/request-schema.js';
import { WorksWithoutStore } from '../http/store-failure.interceptor.js';
import { EVENTS_QUERY } from '../queues/queue-schemas.js';
import { EventStreams } from './event-streams.js';

@ApiController('events')
export class EventsController {
  readonly #access: AdminAccess;
  readonly #streams: EventStreams;
  readonly #reply: AdminReply;

  constructor(access: AdminAccess, streams: EventStreams, reply: AdminReply) {
    this.#access = access;
    this.#streams = streams;
    this.#reply = reply;
  }

  @Get()
  @WorksWithoutStore()
  stream(@Req() request: AdminRequest, @Res() response: unknown): void {
    const { queues } = validate(EVENTS_QUERY, request.query, 'query');
    const { actor } = this.#access.identityOf(request);
    this.#streams.admit(actor);
    const last = request.headers['last-event-id'];
    const stream = this.#reply.eventStream(response);
    // Both frameworks route HEAD to the GET handler. Without this, a HEAD request would never complete.
    if (request.method === 'HEAD') stream.end();
    else this.#streams.open(actor, stream, typeof last === 'string' ? last : undefined, queues);
  }
}
