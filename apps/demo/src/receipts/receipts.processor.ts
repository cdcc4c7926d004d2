import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Job, type JobContext, Process, Processor } from '@holdfast/nestjs';
import { Inject } from '@nestjs/common';
import { type DemoConfig } from '../demo-config.js';
import { DEMO_CONFIG } from '../demo-config.module.js';
import { type Order } from '../orders/order.js';
import { isPoison } from '../orders/poison.js';
import { RECEIPTS } from '../orders/queues.js';
import { Mailer } from './mailer.js';

@Processor(RECEIPTS.queue, { concurrency: 10, leaseMs: 15_000 })
export class ReceiptsProcessor {
  constructor(
    @Inject(DEMO_CONFIG) private readonly config: DemoConfig,
    private readonly mailer: Mailer,
  ) {}

  /**
   * May run more than once per order, because the process can die between sending the mail and acking the job. The mail
   * server drops duplicates by Message-ID: see MailStore and docs/recipes/idempotent-handlers.md.
   */
  @Process(RECEIPTS.job)
  async send(job: Job<Order>, context: JobContext) {
    if (this.config.poison && isPoison(job.payload)) killThisProcess(job);
    if (this.config.slowMs > 0) await sleep(this.config.slowMs, undefined, { signal: context.signal });
    return this.mailer.sendReceipt(job.payload);
  }
}

/** Simulates running out of memory or a crash in a native module: no cleanup code runs. */
function killThisProcess(job: Job<Order>): void {
  // Write synchronously, because output buffered by console.log would be lost.
  writeSync(2, `Poison order ${job.payload.orderId}: attempt ${job.attempt} kills process ${process.pid}.\n`);
  process.kill(process.pid, 'SIGKILL');
}
