import type { AlertsResponse, SilenceAlertResponse, TestAlertResponse } from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { JOB_ACTION_BODY, validate } from '../http/request-schema.js';
import { ALERTS_QUERY, SILENCE_ALERT_BODY } from './alert-schemas.js';

const DEFAULT_LIMIT = 200;

@ApiController('alerts')
export class AlertsController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(ALERTS_QUERY, request.query, 'query');
    this.reply.json<AlertsResponse>(response, await this.operator.alerts.list({ limit: DEFAULT_LIMIT, ...query }));
  }

  @Post('silence')
  @NeedsRole('operator')
  async silence(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { key, durationMs, expected, reason } = validate(SILENCE_ALERT_BODY, request.body, 'body');
    const untilMs = await this.operator.alerts.silence(key, durationMs, this.sender(request, reason), expected);
    this.reply.json<SilenceAlertResponse>(response, { untilMs });
  }

  @Post('test')
  @NeedsRole('operator')
  async test(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason } = validate(JOB_ACTION_BODY, request.body ?? {}, 'body');
    this.reply.json<TestAlertResponse>(response, await this.operator.alerts.test(this.sender(request, reason)));
  }
}
