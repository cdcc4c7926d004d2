import { BullModule, getQueueToken, InjectQueue, Processor, WorkerHost } from '@nestjs/bullmq';
import { Inject, Injectable } from '@nestjs/common';
import type { ConnectionOptions, Job, Queue } from 'bullmq';
import type { Order } from '../../../load/order.js';
import { orderSchema } from '../../../load/order-schema.js';
import { ATTEMPTS_MAX, JOB_NAME, type JobCounts, QUEUE } from '../../../peers/compared-queue.js';
import {
  CONCURRENCY,
  OrdersService,
  overApplication,
  Payments,
  type Receipt,
  type RunningApplication,
  startApplication,
} from './orders.js';

/** As many completed jobs as Holdfast always keeps by default. BullMQ forgets a `jobId` when it removes the job. */
const RETENTION = { count: 1000, age: 24 * 60 * 60 };

@Injectable()
class BullmqOrders implements OrdersService {
  constructor(@InjectQueue(QUEUE) private readonly queue: Queue<Order>) {}

  async place(order: Order): Promise<string> {
    const { id } = await this.queue.add(JOB_NAME, orderSchema.parse(order), { jobId: order.orderId });
    return id!;
  }

  async receipt(jobId: string): Promise<unknown> {
    return (await this.queue.getJob(jobId))?.returnvalue;
  }
}

@Processor(QUEUE, { concurrency: CONCURRENCY, autorun: false })
class OrdersProcessor extends WorkerHost {
  constructor(@Inject(Payments) private readonly payments: Payments) {
    super();
  }

  process({ data }: Job<unknown>): Promise<Receipt> {
    return this.payments.charge(orderSchema.parse(data));
  }
}

/** Follows https://docs.nestjs.com/techniques/queues. BullMQ has no schemas, so the application validates orders. */
export async function startBullmqApp(
  connection: ConnectionOptions,
  removeOnComplete: typeof RETENTION | false = RETENTION,
): Promise<RunningApplication> {
  const defaultJobOptions = { attempts: ATTEMPTS_MAX, removeOnComplete };
  const app = await startApplication({
    imports: [BullModule.forRoot({ connection }), BullModule.registerQueue({ name: QUEUE, defaultJobOptions })],
    providers: [{ provide: OrdersService, useClass: BullmqOrders }, OrdersProcessor],
  });
  const queue = app.get<Queue<Order>>(getQueueToken(QUEUE));
  await queue.waitUntilReady();
  return {
    ...overApplication(app),
    enqueueMany: (orders) => queue.addBulk(orders.map((order) => ({ name: JOB_NAME, data: orderSchema.parse(order) }))),
    setConcurrency(concurrency) {
      app.get(OrdersProcessor).worker.concurrency = concurrency;
    },
    counts: () => bullmqCounts(queue),
    work(_concurrency, handler) {
      app.get(Payments).onCharge = handler;
      const { worker } = app.get(OrdersProcessor);
      void worker.run();
      return { close: () => worker.close() };
    },
  };
}

async function bullmqCounts(queue: Pick<Queue, 'getJobCounts'>): Promise<JobCounts> {
  const { failed = 0, ...others } = await queue.getJobCounts('waiting', 'active', 'delayed', 'prioritized', 'failed');
  return { unfinished: Object.values(others).reduce((sum, count) => sum + count, 0), failed };
}
