import { graphileWorker, graphileWorkerDefaults } from '../../peers/queues/graphile-worker.js';
import { holdfastPostgres } from '../../peers/queues/holdfast.js';
import { pgBoss } from '../../peers/queues/pg-boss.js';
import { POSTGRES_OPTION, withEntrants } from '../../peers/with-entrants.js';
import { choose, namesOf, UsageError } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { median } from '../../runner/statistics.js';
import { defineSuite } from '../../runner/suite.js';
import { type Measured, measure } from './measure.js';
import { capacityTable } from './table.js';

const ON_POSTGRES = [holdfastPostgres, pgBoss, graphileWorker, graphileWorkerDefaults];

export const suite = defineSuite({
  summary: 'PostgreSQL behind 1 ms of latency, with 1, 4 and 16 worker processes, beside pg-boss and graphile-worker.',
  options: {
    rounds: { default: 3, help: 'runs of each queue and number of processes' },
    peers: { default: '', help: `queues to run, separated by commas: ${namesOf(ON_POSTGRES)}` },
    scale: { default: 1, help: 'multiplies job counts' },
    ...POSTGRES_OPTION,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, postgres, ...options }, context) {
    const entrants = choose(ON_POSTGRES, options.peers);
    const secondsMax = 60 * Math.max(1, scale);
    const request = { entrants, scale, secondsMax, postgres, mysql: 'none' };
    const measured: Measured[] = [];
    await withEntrants(request, context, async ({ missing, shared }) => {
      if (missing[0] !== undefined) throw new UsageError(missing[0].reason);
      for (const entrant of entrants) {
        measured.push(await measure(entrant, shared, rounds));
        context.save({ rounds, scale, measured });
      }
    });
    const idleMs = median(measured.map(({ idleRoundTripMs }) => idleRoundTripMs)).toFixed(1);
    const versions = [...new Set(measured.flatMap(({ version }) => version.split(', ')))].join(', ');
    const note = `${reliabilityNote({ rounds, scale })} An idle round trip took ${idleMs} ms. Versions: ${versions}.`;
    const report = [...capacityTable(measured, holdfastPostgres.title), '', note];
    if (options.publish) publish(BENCHMARK_PAGE, 'capacity', [runLine(context.facts), '', ...report]);
    return report;
  },
});
