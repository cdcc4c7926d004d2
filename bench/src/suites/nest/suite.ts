import { choose, namesOf } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish, README } from '../../runner/publish.js';
import { runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { compare } from '../peers/compare.js';
import { POSTGRES_OPTION, withEntrants } from '../peers/with-entrants.js';
import { compareBoots } from './boot.js';
import { NEST_ENTRANTS, nestOnBullmqAlways, nestOnLog, nestOnPostgres } from './entrants.js';
import { headline, nestTable } from './report.js';
import { NEST_WORKLOADS } from './workloads.js';

export const suite = defineSuite({
  summary: 'One Nest application on Holdfast and on @nestjs/bullmq, with request ids, a schema and results.',
  options: {
    rounds: { default: 3, help: 'runs of each workload and queue' },
    only: { default: '', help: `workloads to run, separated by commas: ${namesOf(NEST_WORKLOADS)}` },
    peers: { default: '', help: `queues to run, separated by commas: ${namesOf(NEST_ENTRANTS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts' },
    boot: { default: false, help: 'measures the CPU time and memory of a boot instead of the workloads' },
    ...POSTGRES_OPTION,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, postgres, ...options }, context) {
    if (options.boot) {
      const table = await compareBoots(rounds, context);
      if (options.publish) publish(BENCHMARK_PAGE, 'boot', [runLine(context.facts), '', ...table]);
      return table;
    }
    const workloads = choose(NEST_WORKLOADS, options.only);
    const entrants = choose(NEST_ENTRANTS, options.peers);
    const head = { ...context.facts, scale, roundsWanted: rounds };
    const secondsMax = 45 * Math.max(1, scale);
    const request = { entrants, node: process.execPath, scale, secondsMax, postgres, mysql: 'none' };
    const results = await withEntrants(request, context, (prepared) =>
      compare({ ...prepared, workloads, rounds, head, onRound: context.save }),
    );
    const table = nestTable(results);
    if (options.publish) {
      publish(BENCHMARK_PAGE, 'nest', [runLine(context.facts), '', ...table]);
      publish(README, 'nest', headline(results, [nestOnLog.name, nestOnPostgres.name], nestOnBullmqAlways.name));
    }
    return table;
  },
});
