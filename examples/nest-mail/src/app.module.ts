import {
  HoldfastAdminModule,
  HoldfastModule,
  InjectQueue,
  type Job,
  type JobEvent,
  logStore,
  OnJobEvent,
  Process,
  Processor,
  Queue,
} from '@holdfast/nestjs';
import { Body, Controller, Injectable, Logger, Module, type OnApplicationShutdown, Post } from '@nestjs/common';
import { createTransport } from 'nodemailer';

interface Order {
  orderId: string;
  email: string;
}

interface ReceiptJobs {
  send: Order;
}

@Controller('orders')
class OrdersController {
  constructor(@InjectQueue('receipts') private readonly receipts: Queue<ReceiptJobs>) {}

  /** Responds once the job is durable. Posting the same order again adds no job while the first is unfinished. */
  @Post()
  place(@Body() order: Order) {
    return this.receipts.enqueue('send', order, { dedupe: { key: `order-${order.orderId}` } });
  }
}

/** Sends mail through the server at SMTP_URL. */
@Injectable()
class Mailer implements OnApplicationShutdown {
  readonly #transport = createTransport({
    url: process.env.SMTP_URL ?? 'smtp://127.0.0.1:1025',
    connectionTimeout: 5_000,
    socketTimeout: 10_000,
  });

  async send({ orderId, email }: Order): Promise<string> {
    const { response } = await this.#transport.sendMail({
      // Every attempt uses the same id, so that the server can detect duplicates.
      messageId: `<receipt-${orderId}@shop.example>`,
      from: 'receipts@shop.example',
      to: email,
      subject: `Your order ${orderId}`,
      text: 'Thank you.',
    });
    return response;
  }

  onApplicationShutdown(): void {
    this.#transport.close();
  }
}

@Processor('receipts', { concurrency: 5, timeoutMs: 30_000 })
class ReceiptsProcessor {
  readonly #logger = new Logger(ReceiptsProcessor.name);

  constructor(private readonly mailer: Mailer) {}

  @Process('send')
  async send({ payload, attempt }: Job<Order>) {
    const response = await this.mailer.send(payload);
    this.#logger.log(`Sent the receipt for ${payload.orderId} on attempt ${attempt}`);
    return { response };
  }

  @OnJobEvent('failed')
  logFailure({ job, failure }: JobEvent<'failed'>) {
    this.#logger.warn(`${job.id}, attempt ${job.attempt}: ${failure.message}`);
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory: process.env.QUEUE_DIRECTORY ?? 'data/queue' }) }),
    HoldfastModule.registerQueue({
      name: 'receipts',
      defaults: { maxAttempts: 8, backoff: { kind: 'exponential', baseMs: Number(process.env.RETRY_MS ?? 5_000) } },
    }),
    // Outside local development, set `authorize` instead: see docs/operations/dashboard.md.
    HoldfastAdminModule.forRoot({ path: '/admin/queues', allowLoopbackInDevelopment: true }),
  ],
  controllers: [OrdersController],
  providers: [Mailer, ReceiptsProcessor],
})
export class AppModule {}
