// A Nest application that enqueues one job per order, and appends a line to RUNS_FILE for each run of a job. It uses
// only what the previous release offers, so that it also runs on that release.
import 'reflect-metadata';
import { appendFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { HoldfastModule, InjectQueue, InjectStore, logStore, Process, Processor } from '@holdfast/nestjs';
import { Controller, Get, Module, Param, Post } from '@nestjs/common';

const { QUEUE_DIRECTORY = '', RUNS_FILE = '', ROOT_OPTIONS = '{}' } = process.env;
/** Long enough that some jobs are running whenever a process ends. */
const JOB_MS = 20;

class ShopController {
  /**
   * @param {import('@holdfast/nestjs').Queue} receipts
   * @param {import('@holdfast/nestjs').JobStore} store
   */
  constructor(receipts, store) {
    this.receipts = receipts;
    this.store = store;
  }

  /** @param {string} order */
  async place(order) {
    await this.receipts.enqueue('send', order);
    return { pid: process.pid };
  }

  async status() {
    const [{ sharing }, [queue]] = await Promise.all([this.store.storage(), this.store.queues(['receipts'])]);
    return { sharing, counts: queue?.counts };
  }
}

class ReceiptsProcessor {
  /** @param {import('@holdfast/nestjs').Job<string>} job */
  async send({ id, payload, attempt }) {
    await pause(JOB_MS);
    appendFileSync(RUNS_FILE, `${JSON.stringify({ order: payload, id, attempt, pid: process.pid })}\n`);
  }
}

// Plain JavaScript has no decorator syntax.
const { prototype } = ShopController;
InjectQueue('receipts')(ShopController, undefined, 0);
InjectStore()(ShopController, undefined, 1);
Param('order')(prototype, 'place', 0);
Post('orders/:order')(prototype, 'place', { value: prototype.place });
Get('status')(prototype, 'status', { value: prototype.status });
Controller()(ShopController);
Process('send')(ReceiptsProcessor.prototype, 'send', { value: ReceiptsProcessor.prototype.send });
Processor('receipts')(ReceiptsProcessor);

/** @param {{ workers?: boolean }} options */
export function shopModule(options = {}) {
  class ShopModule {}
  Module({
    imports: [
      HoldfastModule.forRoot({
        store: logStore({ directory: QUEUE_DIRECTORY }),
        graceMs: 5000,
        ...JSON.parse(ROOT_OPTIONS),
        ...options,
      }),
      HoldfastModule.registerQueue({ name: 'receipts', defaults: { backoff: { kind: 'fixed', baseMs: 10 } } }),
    ],
    controllers: [ShopController],
    providers: [ReceiptsProcessor],
  })(ShopModule);
  return ShopModule;
}
