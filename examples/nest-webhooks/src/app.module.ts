import {
  HoldfastAdminModule,
  HoldfastModule,
  InjectQueue,
  type Job,
  type JobContext,
  logStore,
  Process,
  Processor,
  Queue,
  RetryAfter,
  UnrecoverableError,
} from '@holdfast/nestjs';
import { Body, Controller, Get, Module, NotFoundException, Param, Post } from '@nestjs/common';

interface Webhook {
  /** In production, use your own list of receivers. Calling a user-supplied URL unchecked allows request forgery. */
  url: string;
  orderId: string;
}

interface WebhookJobs {
  'order-placed': Webhook;
}

@Controller('orders')
class OrdersController {
  constructor(@InjectQueue('webhooks') private readonly webhooks: Queue<WebhookJobs>) {}

  @Post()
  place(@Body() webhook: Webhook) {
    return this.webhooks.enqueue('order-placed', webhook);
  }

  @Get('webhooks/:id')
  async webhook(@Param('id') id: string) {
    const job = await this.webhooks.job(id);
    if (job === undefined) throw new NotFoundException();
    return { state: job.state, attempts: job.attempts };
  }
}

/** After `timeoutMs` the signal aborts and the attempt fails, so a hanging receiver cannot hold a worker slot. */
@Processor('webhooks', { concurrency: 20, timeoutMs: 5_000 })
class WebhooksProcessor {
  @Process('order-placed')
  async call({ payload: { url, orderId } }: Job<Webhook>, { signal }: JobContext) {
    const response = await fetch(url, {
      method: 'POST',
      // The idempotency key lets the receiver detect a repeated call.
      headers: { 'content-type': 'application/json', 'idempotency-key': orderId },
      body: JSON.stringify({ event: 'order.placed', orderId }),
      redirect: 'error',
      signal,
    });
    await response.text(); // Read the body, so that the connection can be reused.
    const { status, headers, ok } = response;
    if (status === 410) throw new UnrecoverableError('The receiver returned 410 Gone.');
    const waitSeconds = Number(headers.get('retry-after') ?? Number.NaN);
    if (status === 429 && waitSeconds >= 0) throw new RetryAfter(waitSeconds * 1_000);
    if (!ok) throw new Error(`The receiver returned ${status}.`);
    return { status };
  }
}

const password = process.env.DASHBOARD_PASSWORD;

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore() }),
    HoldfastModule.registerQueue({
      name: 'webhooks',
      defaults: { backoff: { kind: 'exponential', baseMs: Number(process.env.RETRY_MS ?? 10_000) } },
    }),
    HoldfastAdminModule.forRoot({
      path: '/admin/queues',
      ...(password ? { users: [{ name: 'admin', password, role: 'admin' }] } : { allowLoopbackInDevelopment: true }),
    }),
  ],
  controllers: [OrdersController],
  providers: [WebhooksProcessor],
})
export class AppModule {}
