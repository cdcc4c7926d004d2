// A Nest application with a queue and the dashboard. Prints its address.
//   node shop.mjs <directory>
import 'reflect-metadata';
import { HoldfastAdminModule, HoldfastModule, InjectQueue, logStore } from '@holdfast/nestjs';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

class OrdersController {
  /** @param {import('@holdfast/nestjs').Queue} receipts */
  constructor(receipts) {
    this.receipts = receipts;
  }

  place() {
    return this.receipts.enqueue('send', { orderId: 'o-1' });
  }
}

class ShopModule {}

// Plain JavaScript has no decorator syntax.
const { prototype } = OrdersController;
InjectQueue('receipts')(OrdersController, undefined, 0);
Post()(prototype, 'place', { value: prototype.place });
Controller('orders')(OrdersController);
Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory: String(process.argv[2]) }) }),
    HoldfastModule.registerQueue({ name: 'receipts' }),
    HoldfastAdminModule.forRoot({ path: '/admin/queues', allowLoopbackInDevelopment: true }),
  ],
  controllers: [OrdersController],
})(ShopModule);

/** Prints only errors and the dashboard's link. */
const logger = {
  log(/** @type {string} */ line) {
    const [, link] = line.split('Dashboard: ');
    if (link !== undefined) console.log(link.replace('localhost', '127.0.0.1'));
  },
  warn() {},
  error: console.error,
};
const app = await NestFactory.create(ShopModule, { logger });
await app.listen(0, '127.0.0.1');
