import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose, namesOf } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { POSTGRES_OPTION, withEntrants } from '../peers/with-entrants.js';
import { measureRuns } from './measure.js';
import { PATHS } from './paths.js';
import { runName } from './rate.js';
import { pathsTable } from './table.js';

export const suite = defineSuite({
  summary: 'Enqueue and drain rates beside graphile-worker and SQLite.',
  options: {
    rounds: { default: 3, help: 'runs of each path and baseline' },
    only: { default: '', help: `paths to run, separated by commas: ${namesOf(PATHS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts' },
    ...POSTGRES_OPTION,
    mysql: DATABASE_OPTIONS.mysql,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, postgres, mysql, ...options }, context) {
    const paths = choose(PATHS, options.only);
    const rates = paths.flatMap(({ rate, baseline }) => [baseline, rate]);
    const runs = [...new Map(rates.map((rate) => [runName(rate), rate])).values()];
    const entrants = [...new Set(runs.flatMap((run) => ('entrant' in run ? [run.entrant] : [])))];
    const request = { entrants, node: process.execPath, scale, secondsMax: 30 * Math.max(1, scale), postgres, mysql };
    const measured = await withEntrants(request, context, (prepared) =>
      measureRuns({ ...prepared, runs, rounds, directory: context.temporaryDirectory(), onRound: context.save }),
    );
    const versions = measured.versions.length === 0 ? '' : ` Versions: ${measured.versions.join(', ')}.`;
    const report = [
      ...pathsTable(paths, measured.rounds),
      '',
      `${reliabilityNote({ rounds, scale })}${versions}`,
      ...Object.entries(measured.failures).flatMap(([name, reason]) => ['', `Failed: ${name}. ${reason}`]),
    ];
    if (options.publish) publish(BENCHMARK_PAGE, 'paths', [runLine(context.facts), '', ...report]);
    return report;
  },
});
