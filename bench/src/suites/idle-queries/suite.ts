import { setTimeout as pause } from 'node:timers/promises';
import { chosenDatabases, DATABASE_OPTIONS } from '../../runner/databases.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { positiveNumber } from '../../runner/options.js';
import { defineSuite } from '../../runner/suite.js';
import type { Statements } from './count-statements.js';
import { MeasuredApplication } from './measured-application.js';
import { STATEMENT_KINDS } from './statement-kinds.js';

export const suite = defineSuite({
  summary: 'Statements per minute that idle SQL stores send to their database.',
  options: {
    processes: { default: '1,4', help: 'process counts to measure, separated by commas' },
    seconds: { default: 60, help: 'how long to count' },
    settle: { default: 20, help: 'seconds to wait first, while polling slows down' },
    ...DATABASE_OPTIONS,
  },
  async run(options, { save }) {
    const sizes = options.processes.split(',').map((text) => positiveNumber('processes', text));
    const applications = chosenDatabases(options).flatMap((server) =>
      sizes.map((processes) => new MeasuredApplication(server, processes)),
    );
    const each = <Result>(action: (application: MeasuredApplication) => Promise<Result>) =>
      Promise.all(applications.map(action));
    try {
      await each((application) => application.open());
      await pause(options.settle * 1000);
      await each((application) => application.count());
      await pause(options.seconds * 1000);
      const counts = await each((application) => application.count());
      const labels = await each(async ({ database, processes }) => `${await database.version()} × ${processes}`);
      save({ seconds: options.seconds, labels, counts });
      return report(labels, counts, options.seconds);
    } finally {
      await each((application) => application.close());
    }
  },
});

function report(labels: readonly string[], counts: readonly Statements[], seconds: number): string[] {
  const perMinute = (count = 0) => String(Math.round((count * 60) / seconds));
  const kinds = STATEMENT_KINDS.filter((kind) => counts.some((statements) => statements[kind]));
  const rows = kinds.map((kind) => [kind, ...counts.map((statements) => perMinute(statements[kind]))]);
  const totals = counts.map((statements) =>
    perMinute(Object.values(statements).reduce((sum, count) => sum + count, 0)),
  );
  return markdownTable(['statements per minute', ...labels], [...rows, ['total', ...totals]]);
}
