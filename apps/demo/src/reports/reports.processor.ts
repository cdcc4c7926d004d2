import { setTimeout as sleep } from 'node:timers/promises';
import { InjectQueue, type Job, Process, Processor, Queue, Scheduled, type StreamContext } from '@holdfast/nestjs';
import { REPORTS, WEBHOOKS } from '../orders/queues.js';

/** Each word takes this long, so that a visitor can watch the report being written. */
const WORD_MS = 150;

@Processor(REPORTS.queue, { concurrency: 5 })
export class ReportsProcessor {
  constructor(@InjectQueue(WEBHOOKS.queue) private readonly webhooks: Queue) {}

  /**
   * Runs once per tick, however many processes there are. After downtime, one job stands for all missed ticks. The
   * dashboard shows the report as the job's result.
   */
  @Process(REPORTS.job)
  @Scheduled({ cron: '*/20 * * * * *' })
  async countWebhooks() {
    const { scheduled, ready, leased, dead } = await this.webhooks.counts();
    return { pending: scheduled + ready + leased, undelivered: dead };
  }

  /** Streams its text word by word, as a language model would. After a crash, the new attempt replaces that text. */
  @Process('write-report')
  async write(_job: Job, { stream, signal }: StreamContext<string>) {
    const { pending, undelivered } = await this.countWebhooks();
    const report = [
      `Webhook report of ${new Date().toUTCString()}`,
      `Webhooks on their way to a warehouse: ${pending}. Webhooks that have failed for good: ${undelivered}. ` +
        'To deliver those, fix the receiver, and then retry them under Dead letters.',
      'A background job is writing this report, and each word is stored before you see it. Open the job in the ' +
        'dashboard, or reload it there, and the text continues where it was. Kill the shop before the last word and ' +
        'restart it: the job runs again, and its new report replaces this one, so the two are never mixed.',
    ].join('\n\n');
    for (const word of report.split(/(?<= )/)) {
      stream(word);
      await sleep(WORD_MS, undefined, { signal });
    }
  }
}
