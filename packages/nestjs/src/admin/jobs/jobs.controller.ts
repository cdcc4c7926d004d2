import {
  type JobResponse,
  type JobsResponse,
  type Payload,
  type RetryFromResponse,
  type SendMessageResponse,
  type StepsResponse,
} from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import { JOBS_QUERY, RETRY_FROM_BODY, SEND_MESSAGE_BODY, STEPS_QUERY, validate } from '../http/request-schema.js';

@ApiController('jobs')
export class JobsController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { preview, ...query } = validate(JOBS_QUERY, request.query, 'query');
    await this.replyUnlessLeft<JobsResponse>(response, (signal) =>
      this.operator.views.jobs.list({ ...query, preview: preview === 'true' }, signal),
    );
  }

  @Get(':id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    this.reply.json<JobResponse>(response, await this.operator.views.jobs.show(String(request.params.id)));
  }

  @Get(':id/payload')
  async payload(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const job = await this.operator.views.jobs.get(String(request.params.id));
    this.#download(response, `${job.id}-payload`, job.payload);
  }

  @Get(':id/result')
  async result(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const job = await this.operator.views.jobs.get(String(request.params.id));
    if (job.result === undefined) throw new ApiError(404, 'NO_RESULT', 'The job has no result.');
    this.#download(response, `${job.id}-result`, job.result);
  }

  @Get(':id/steps')
  async steps(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const page = validate(STEPS_QUERY, request.query, 'query');
    this.reply.json<StepsResponse>(response, await this.operator.views.jobs.steps(String(request.params.id), page));
  }

  @Post(':id/messages')
  @NeedsRole('admin')
  async send(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...message } = validate(SEND_MESSAGE_BODY, request.body, 'body');
    const by = this.sender(request, reason);
    const sent = await this.operator.actions.message.send(String(request.params.id), message, by);
    this.reply.json<SendMessageResponse>(response, sent);
  }

  @Post(':id/retry-from')
  @NeedsRole('admin')
  async retryFrom(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...retry } = validate(RETRY_FROM_BODY, request.body, 'body');
    const steps = await this.operator.actions.job.retryFrom(
      String(request.params.id),
      retry,
      this.sender(request, reason),
    );
    this.reply.json<RetryFromResponse>(response, steps);
  }

  #download(response: unknown, name: string, payload: Payload): void {
    const isText = typeof payload === 'string';
    const file = `${name.replace(/[^\w.-]/g, '_')}.${isText ? 'txt' : 'bin'}`;
    this.reply.download(response, file, Buffer.from(payload as string), isText);
  }
}
