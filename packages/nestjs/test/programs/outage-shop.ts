// A shop with each kind of job that an outage or a crash can harm. outage.test.ts runs it on virtual and on real time.
import { type Job, Process, Processor, Scheduled, type StepContext } from '@holdfast/nestjs';
import { Inject } from '@nestjs/common';

export const PAGES = 60;

/** Everything outside the shop's process. */
export abstract class World {
  /** Calls the shop's provider. Throws during the outage. */
  abstract call(effect: string): void;
  abstract work(ms: number): Promise<void>;
  abstract kill(): Promise<void>;
}

@Processor('shop')
export class Shop {
  constructor(@Inject(World) private readonly world: World) {}

  @Process('minutely')
  @Scheduled({ cron: process.env.MINUTELY ?? '* * * * *' })
  minutely({ schedule }: Job): void {
    this.world.call(`minutely ${schedule?.tickAtMs}`);
  }

  @Process('nightly')
  @Scheduled({ cron: '0 3 * * *' })
  nightly(): void {
    this.world.call('nightly report');
  }

  @Process('code')
  code({ payload }: Job<string>): void {
    this.world.call(`code ${payload}`);
  }

  @Process('entry')
  entry({ payload }: Job<number>): void {
    this.world.call(`entry ${payload}`);
  }

  /** Its provider allows two pages at a time, so it fails more often than it has attempts. */
  @Process('import')
  import(_job: Job, { step }: StepContext): Promise<void> {
    return step.run('pages', async ({ cursor = 0, checkpoint }) => {
      for (let page = Number(cursor); page < PAGES; page++) {
        if (page === Number(cursor) + 2) throw new Error('Status 429');
        this.world.call(`page ${page}`);
        await checkpoint(page + 1);
      }
    });
  }

  @Process('return')
  async review({ payload: key }: Job<string>, { step }: StepContext): Promise<void> {
    await step.receive('review', { key, messages: ['approved'], timeoutMs: 86_400_000 });
    await step.run('refund', () => this.world.call(`refund ${key}`));
  }

  @Process('render')
  async render({ payload }: Job<string>): Promise<void> {
    await this.world.work(payload === 'poison' ? 50 : 300);
    if (payload === 'poison') await this.world.kill();
  }
}
