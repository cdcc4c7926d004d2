import { setTimeout as pause } from 'node:timers/promises';
import { packageVersion } from '../../peers/queues/package-version.js';
import { postgresCommand, startPostgres } from '../../peers/servers/postgres-server.js';
import { chosenDatabases, DATABASE_OPTIONS, type Database } from '../../runner/databases.js';
import { formatCount } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { positiveNumber, UsageError } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { type Fleet, MeasuredApplication } from './measured-application.js';

export const suite = defineSuite({
  summary: 'Statements per minute that an idle Nest application sends to its SQL database, beside BullMQ.',
  options: {
    processes: { default: '1,4', help: 'process counts to measure, separated by commas' },
    queues: { default: 1, help: 'queues that every process has a processor for' },
    seconds: { default: 60, help: 'how long to count' },
    settle: { default: 20, help: 'seconds to wait first, while polling slows down' },
    // Each process can open 11 connections, so 16 would exceed the default limit of either server.
    postgres: { default: '', help: 'the URL of an existing PostgreSQL server to use, or "none"' },
    mysql: { ...DATABASE_OPTIONS.mysql, default: 'none' },
    ...PUBLISH_OPTION,
  },
  async run({ queues, seconds, mysql, ...options }, { facts, save, temporaryDirectory }) {
    const sizes = options.processes.split(',').map((text) => positiveNumber('processes', text));
    if (options.postgres === '' && postgresCommand() === undefined) {
      throw new UsageError('initdb was not found. Install PostgreSQL, or pass --postgres.');
    }
    const ownServer = options.postgres === '' ? await startPostgres(temporaryDirectory()) : undefined;
    const postgres = (await ownServer?.createDatabase())?.url ?? options.postgres;
    const applications = chosenDatabases({ postgres, mysql }).flatMap((server) =>
      fleetsOn(server, sizes, queues).map((fleet) => new MeasuredApplication(fleet)),
    );
    const each = <Result>(action: (application: MeasuredApplication) => Promise<Result>) =>
      Promise.all(applications.map(action));
    try {
      await each((application) => application.open());
      await pause(options.settle * 1000);
      const rates = await each((application) => application.statementsPerMinute(seconds));
      const labels = await each(async ({ fleet }) => `${fleet.library}, ${await fleet.database.version()}`);
      const rows = applications.map(({ fleet }, index) => [
        labels[index]!,
        ...[fleet.processes, fleet.queues, rates[index]!, rates[index]! / fleet.processes].map(formatCount),
      ]);
      const head = ['', 'Processes', 'Queues', 'Statements per minute', 'Per process'];
      save({ seconds, head, rows });
      const compared = postgres === 'none' ? '' : ` Compared with ${packageVersion('bullmq')}.`;
      const report = [...markdownTable(head, rows), '', `Counted for ${seconds} s.${compared}`];
      if (options.publish) publish(BENCH_README, 'idle', [runLine(facts), '', ...report]);
      return report;
    } finally {
      await each((application) => application.close()).finally(() => ownServer?.end());
    }
  },
});

/** The libraries are compared with one worker only, because BullMQ opens separate connections for each queue. */
function fleetsOn(database: Database, sizes: readonly number[], queues: number): Fleet[] {
  const libraries: Fleet['library'][] = database.kind === 'postgres' ? ['BullMQ', 'Holdfast'] : ['Holdfast'];
  const larger = sizes.filter((processes) => processes * queues > 1);
  return [
    ...libraries.map((library) => ({ library, database, processes: 1, queues: 1 })),
    ...larger.map((processes): Fleet => ({ library: 'Holdfast', database, processes, queues })),
  ];
}
