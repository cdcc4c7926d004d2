import { HoldfastModule, type Job, type JobEvent, logStore, OnJobEvent, Process, Processor } from '@holdfast/nestjs';
import { postgresStore } from '@holdfast/store-postgres';
import { type DynamicModule, Injectable, Logger, Module, type OnApplicationShutdown } from '@nestjs/common';
import { createTransport } from 'nodemailer';

export interface Order {
  orderId: string;
  email: string;
}

export interface ReceiptJobs {
  send: Order;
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
  async send({ payload, attempt }: Job<Order>): Promise<{ response: string }> {
    const response = await this.mailer.send(payload);
    this.#logger.log(`Sent the receipt for ${payload.orderId} on attempt ${attempt}`);
    return { response };
  }

  @OnJobEvent('failed')
  logFailure({ job, failure }: JobEvent<'failed'>): void {
    this.#logger.warn(`${job.id}, attempt ${job.attempt}: ${failure.message}`);
  }

  /** The last failure emits `dead` instead of `failed`. */
  @OnJobEvent('dead')
  logLastFailure({ job }: JobEvent<'dead'>): void {
    this.#logger.error(`Gave up on ${job.id} after attempt ${job.attempt}`);
  }
}

const store = process.env.DATABASE_URL ? postgresStore({ connectionString: process.env.DATABASE_URL }) : logStore();

/** The store, the queue and its processor, which the web process and the worker process both import. */
@Module({ providers: [Mailer, ReceiptsProcessor] })
export class ReceiptsModule {
  static forRoot({ workers }: { workers: boolean }): DynamicModule {
    const root = HoldfastModule.forRoot({ store, workers });
    const queue = HoldfastModule.registerQueue({
      name: 'receipts',
      defaults: { backoff: { kind: 'exponential', baseMs: Number(process.env.RETRY_MS ?? 5_000) } },
    });
    return { module: ReceiptsModule, imports: [root, queue], exports: [queue] };
  }
}
