import { setTimeout as pause } from 'node:timers/promises';
import {
  getQueueToken,
  HoldfastModule,
  HoldfastWorkers,
  InjectQueue,
  type Job,
  Process,
  Processor,
  type Queue,
  type StoreSource,
} from '@holdfast/nestjs';
import { Inject, Injectable } from '@nestjs/common';
import type { Order } from '../../../load/order.js';
import { orderSchema } from '../../../load/order-schema.js';
import { ATTEMPTS_MAX, JOB_NAME, QUEUE } from '../../../peers/compared-queue.js';
import { holdfastCounts } from '../../../peers/queues/holdfast.js';
import {
  CONCURRENCY,
  OrdersService,
  overApplication,
  Payments,
  type Receipt,
  type RunningApplication,
  startApplication,
} from './orders.js';

type OrderQueue = Queue<Record<string, Order>>;

@Injectable()
class HoldfastOrders implements OrdersService {
  constructor(@InjectQueue(QUEUE) private readonly queue: OrderQueue) {}

  async place(order: Order): Promise<string> {
    const { id } = await this.queue.enqueue(JOB_NAME, order, { requestId: order.orderId });
    return id;
  }

  async receipt(jobId: string): Promise<unknown> {
    return (await this.queue.job(jobId))?.result;
  }
}

@Processor(QUEUE, { concurrency: CONCURRENCY, autoStart: false })
class OrdersProcessor {
  constructor(@Inject(Payments) private readonly payments: Payments) {}

  @Process(JOB_NAME)
  charge({ payload }: Job<Order>): Promise<Receipt> {
    return this.payments.charge(payload);
  }
}

/** The queue's schema validates each order when it is enqueued and again before it is processed. */
export async function startHoldfastApp(store: StoreSource): Promise<RunningApplication> {
  const schemas = { [JOB_NAME]: orderSchema };
  const app = await startApplication({
    imports: [
      HoldfastModule.forRoot({ store }),
      HoldfastModule.registerQueue({ name: QUEUE, schemas, defaults: { maxAttempts: ATTEMPTS_MAX } }),
    ],
    providers: [{ provide: OrdersService, useClass: HoldfastOrders }, OrdersProcessor],
  });
  const queue = app.get<OrderQueue>(getQueueToken(QUEUE));
  return {
    ...overApplication(app),
    restoresDates: true,
    enqueueMany: (orders) => queue.enqueueMany(orders.map((payload) => ({ name: JOB_NAME, payload }))),
    setConcurrency: (concurrency) => app.get(HoldfastWorkers).setConcurrency(QUEUE, concurrency),
    counts: () => holdfastCounts(queue),
    work(_concurrency, handler) {
      app.get(Payments).onCharge = handler;
      app.get(HoldfastWorkers).start();
      return {
        // The worker stops only with the application, so this waits until its jobs are settled.
        async close() {
          while ((await queue.counts()).leased > 0) await pause(1);
        },
      };
    },
  };
}
