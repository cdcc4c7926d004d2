// The application that the script in docs/recipes/run-until-empty.md runs. It prints the counts as it shuts down.
import 'reflect-metadata';
import {
  Flows,
  HoldfastModule,
  InjectFlows,
  InjectQueue,
  InjectStore,
  type Job,
  type JobStore,
  logStore,
  Process,
  Processor,
  Queue,
  type StepContext,
  UnrecoverableError,
} from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { untilEmpty } from './cron/until-empty.js';

const { DIRECTORY = '', POSTGRES_PACKAGE, DATABASE_URL, SCHEMA } = process.env;
const store = POSTGRES_PACKAGE
  ? (await import(POSTGRES_PACKAGE)).postgresStore({ connectionString: DATABASE_URL, schema: SCHEMA })
  : logStore({ directory: DIRECTORY });

// Without notifications, the worker's coordinator lags behind, so the script always meets the gaps between jobs.
const withoutNotifications = {
  open: async (options: unknown) => Object.assign(await store.open(options), { onEntriesChanged: () => () => {} }),
};

@Processor('reports')
class Reports {
  constructor(
    @InjectStore() private readonly store: JobStore,
    @InjectFlows() private readonly flows: Flows,
    @InjectQueue('reports') private readonly reports: Queue,
    @InjectQueue('mail') private readonly mail: Queue,
  ) {}

  async onModuleInit() {
    const { flows, reports, mail } = this;
    await mail.enqueue('unhandled', null);
    await untilEmpty(this.store, [mail], AbortSignal.timeout(1)).catch(({ name }) => console.log(`gave up: ${name}`));
    await mail.pause();
    await mail.enqueue('unhandled', null, { delayMs: 1 });
    await reports.enqueue('die', null);
    await flows.enqueue({
      first: reports.draft('retry', null, { backoff: { kind: 'fixed', baseMs: 300, jitter: 'none' } }),
      second: reports.draft('parent', null, { after: ['first'] }),
      third: reports.draft('plain', null, { after: ['second'] }),
      tomorrow: reports.draft('plain', null, { delayMs: 86_400_000 }),
      afterTomorrow: reports.draft('plain', null, { after: ['tomorrow'] }),
    });
  }

  @Process()
  async run({ name, attempt }: Job, { step }: StepContext) {
    if (name === 'die') throw new UnrecoverableError('Invalid report');
    if (name === 'retry' && attempt === 1) throw new Error('Unavailable');
    if (name !== 'parent') return;
    await step.sleep('pause', 300);
    await step.spawn('parts', [this.reports.draft('plain', null)]);
  }

  async onModuleDestroy() {
    console.log(`counts ${JSON.stringify(await this.reports.counts())}`);
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({ store: withoutNotifications }),
    HoldfastModule.registerQueue({ name: 'reports' }),
    HoldfastModule.registerQueue({ name: 'mail' }),
  ],
  providers: [Reports],
})
export class JobsModule {}
