import { packageVersion } from '../../peers/queues/package-version.js';
import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { formatCount, formatRange, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { stepRunner } from '../../runner/steps.js';
import { defineSuite, type SuiteContext } from '../../runner/suite.js';
import { storeSubjects } from '../store-subjects.js';
import { CONCURRENCY, type Rates } from './rates.js';
import type { Measurements } from './run-step.js';

const DURATION_MS = 2000;
const SLEEPING_JOBS = 100_000;

const measure = stepRunner<Measurements>(new URL('./run-step.js', import.meta.url));

export const suite = defineSuite({
  summary: "The speed of durable steps beside DBOS's, and the memory of sleeping jobs.",
  options: {
    rounds: { default: 3, help: 'runs of each speed measurement' },
    scale: { default: 1, help: 'multiplies the durations and the number of sleeping jobs' },
    only: { default: '', help: 'any of log and postgres, separated by commas' },
    postgres: DATABASE_OPTIONS.postgres,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, only, postgres, ...options }, context) {
    const subjects = choose(await storeSubjects({ postgres, mysql: 'none' }, context), only);
    const stores = subjects.map(({ title }) => ({ title, rates: [] as Rates[] }));
    const dbos: Rates[] = [];
    for (let round = 0; round < rounds; round++) {
      for (const [index, { location }] of subjects.entries()) {
        stores[index]!.rates.push(measure('holdfastRates', location, scale * DURATION_MS));
      }
      if (postgres !== 'none') dbos.push(measure('dbosRates', postgres, scale * DURATION_MS));
      context.save({ rounds, scale, stores, dbos });
    }
    const table = markdownTable(
      ['', `${CONCURRENCY} in flight, jobs/s`, '÷ DBOS', 'One in flight, jobs/s', '÷ DBOS'],
      [
        ...stores.map(({ title, rates }) => [title, ...cells(rates, dbos)]),
        [packageVersion('@dbos-inc/dbos-sdk'), ...cells(dbos, [])],
      ],
    );
    const report = [...table, '', reliabilityNote({ rounds, scale })];
    if (subjects.some(({ name }) => name === 'log'))
      report.push('', sleeping(Math.ceil(scale * SLEEPING_JOBS), context));
    if (options.publish) publish(BENCH_README, 'steps', [runLine(context.facts), '', ...report]);
    return report;
  },
});

function cells(rounds: readonly Rates[], baseline: readonly Rates[]): string[] {
  return (['concurrent', 'serial'] as const).flatMap((kind) => {
    const rates = rounds.map((round) => round[kind]);
    const ratios = baseline.map((round, index) => rates[index]! / round[kind]);
    return [formatRange(rates, formatCount), ratios.length === 0 ? '–' : formatSpread(ratios, 1)];
  });
}

function sleeping(jobs: number, context: SuiteContext): string {
  const directory = context.temporaryDirectory();
  const empty = measure('residentBytes', directory);
  const heap = measure('putToSleep', directory, jobs);
  const resident = measure('residentBytes', directory) - empty;
  return (
    `With ${formatCount(jobs)} sleeping jobs, each takes ${formatCount(resident / jobs)} bytes in the log store ` +
    `and ${formatCount(heap / jobs)} in the worker.`
  );
}
