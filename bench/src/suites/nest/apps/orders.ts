import 'reflect-metadata';
import type { AddressInfo } from 'node:net';
import {
  Body,
  Controller,
  Get,
  type INestApplication,
  Inject,
  Module,
  type ModuleMetadata,
  Param,
  Post,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { Order } from '../../../load/order.js';
import { orderSchema } from '../../../load/order-schema.js';
import type { ComparedQueue } from '../../../peers/compared-queue.js';

/* The parts that the two applications have in common. */

export const CONCURRENCY = 100;

/** Its processor starts with `CONCURRENCY` jobs at a time, whatever a workload passes to `work`. */
export type RunningApplication = Omit<ComparedQueue, 'version'>;

export interface Receipt {
  readonly orderId: string;
  readonly chargedCents: number;
}

/** Each application implements this on its own queue. */
export abstract class OrdersService {
  /** Validates the order and enqueues it once, however often it is repeated. Returns the job's id. */
  abstract place(order: Order): Promise<string>;
  /** Returns the job's stored result. */
  abstract receipt(jobId: string): Promise<unknown>;
}

/** The work that a job does. A workload sets `onCharge` to count the jobs. */
export class Payments {
  onCharge = async (_order: Order): Promise<void> => {};

  async charge(order: Order): Promise<Receipt> {
    await this.onCharge(order);
    return { orderId: order.orderId, chargedCents: order.totalCents };
  }
}

@Controller('orders')
class OrdersController {
  constructor(@Inject(OrdersService) private readonly orders: OrdersService) {}

  @Post()
  async place(@Body() order: Order) {
    return { jobId: await this.orders.place(order) };
  }

  /** The same request and response without a queue. */
  @Post('check')
  async check(@Body() order: Order) {
    return { jobId: orderSchema.parse(order).orderId };
  }

  @Get(':jobId/receipt')
  receipt(@Param('jobId') jobId: string) {
    return this.orders.receipt(jobId);
  }
}

export async function startApplication({ imports = [], providers = [] }: ModuleMetadata): Promise<INestApplication> {
  @Module({ imports, controllers: [OrdersController], providers: [Payments, ...providers] })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { logger: ['error', 'warn'] });
  // The load generator keeps its connections while the other applications take their turns.
  app.getHttpServer().keepAliveTimeout = 0;
  await app.listen(0, '127.0.0.1');
  return app;
}

/** Lets workloads enqueue through the application's service. */
export function overApplication(app: INestApplication): Omit<RunningApplication, 'counts' | 'work' | 'enqueueMany'> {
  const orders = app.get(OrdersService);
  return {
    httpPort: (app.getHttpServer().address() as AddressInfo).port,
    enqueue: (order) => orders.place(order),
    close: () => app.close(),
  };
}
