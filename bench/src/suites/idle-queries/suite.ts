import { setTimeout as pause } from 'node:timers/promises';
import { chosenDatabases, DATABASE_OPTIONS } from '../../runner/databases.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { positiveNumber, UsageError } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { postgresCommand, startPostgres } from '../peers/servers/postgres-server.js';
import { MeasuredApplication } from './measured-application.js';

export const suite = defineSuite({
  summary: 'Statements per second that the processes of an idle Nest application send to their SQL database.',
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
      sizes.map((processes) => new MeasuredApplication(server, processes)),
    );
    const each = <Result>(action: (application: MeasuredApplication) => Promise<Result>) =>
      Promise.all(applications.map(action));
    try {
      await each((application) => application.open(queues));
      await pause(options.settle * 1000);
      const rates = await each((application) => application.statementsPerSecond(seconds));
      const labels = await each(async ({ database, processes }) => `${await database.version()} × ${processes}`);
      save({ seconds, queues, labels, rates });
      const rows = [
        ['Per process', ...applications.map(({ processes }, index) => (rates[index]! / processes).toFixed(1))],
        ['Total', ...rates.map((rate) => rate.toFixed(1))],
      ];
      const note = `Counted for ${seconds} s. Queues in each process: ${queues}.`;
      const report = [...markdownTable(['Statements/s', ...labels], rows), '', note];
      if (options.publish) publish(BENCHMARK_PAGE, 'idle', [runLine(facts), '', ...report]);
      return report;
    } finally {
      await each((application) => application.close()).finally(() => ownServer?.end());
    }
  },
});
