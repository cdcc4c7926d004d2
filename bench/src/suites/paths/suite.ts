import { POSTGRES_OPTION, withEntrants } from '../../peers/with-entrants.js';
import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose, namesOf } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { type Measured, measure } from './measure.js';
import { PATHS } from './paths.js';
import { pathsTable } from './table.js';

export const suite = defineSuite({
  summary: 'Enqueues, transactions and drains beside graphile-worker, a bare MySQL table and SQLite.',
  options: {
    rounds: { default: 3, help: 'runs of each path' },
    only: { default: '', help: `paths to run, separated by commas: ${namesOf(PATHS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts' },
    ...POSTGRES_OPTION,
    mysql: DATABASE_OPTIONS.mysql,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, postgres, mysql, ...options }, context) {
    const paths = choose(PATHS, options.only);
    const entrants = [...new Set(paths.flatMap(({ own, peer }) => [own, peer]))];
    const request = { entrants, scale, secondsMax: 90 * Math.max(1, scale), postgres, mysql };
    const measured: Record<string, Measured> = {};
    const directory = context.temporaryDirectory();
    await withEntrants(request, context, async (prepared) => {
      for (const path of paths.filter(({ own }) => prepared.entrants.includes(own))) {
        progress(path.name);
        try {
          measured[path.name] = await measure(path, prepared, rounds, directory);
          context.save({ rounds, scale, measured });
        } catch (error) {
          progress(`  failed: ${(error as Error).message}`);
          process.exitCode = 1;
        }
      }
    });
    const versions = [...new Set(Object.values(measured).flatMap((each) => each.versions))].join(', ');
    const note = reliabilityNote({ rounds, scale }) + (versions && ` Versions: ${versions}.`);
    const report = [...pathsTable(paths, measured), '', note];
    if (options.publish) publish(BENCHMARK_PAGE, 'paths', [runLine(context.facts), '', ...report]);
    return report;
  },
});
