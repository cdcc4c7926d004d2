import { POSTGRES_OPTION, withEntrants } from '../../peers/with-entrants.js';
import { choose, namesOf, UsageError } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish, README } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { compareBoots } from './boot.js';
import { NEST_ENTRANTS, PAIRS } from './entrants.js';
import { measure } from './measure.js';
import { WORKLOADS } from './plan.js';
import { allRatios, headline, nestTable } from './report.js';

const PUBLISHED_ROUNDS_MIN = 5;

export const suite = defineSuite({
  summary: 'One Nest application on Holdfast and on @nestjs/bullmq, with request ids, a schema and results.',
  options: {
    rounds: { default: PUBLISHED_ROUNDS_MIN, help: 'runs of each workload and queue' },
    only: { default: '', help: `workloads to run, separated by commas: ${namesOf(WORKLOADS)}` },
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
    const chosen = choose(WORKLOADS, options.only);
    const workloads = WORKLOADS.filter((workload) => chosen.includes(workload)).map(({ name }) => name);
    const entrants = choose(NEST_ENTRANTS, options.peers);
    const plan = { rounds: Math.ceil(rounds), scale };
    const secondsMax = 90 * Math.max(1, scale);
    const request = { entrants, scale, secondsMax, postgres, mysql: 'none' };
    const measured = await withEntrants(request, context, (prepared) => {
      const isComplete = prepared.entrants.length === NEST_ENTRANTS.length && workloads.length === WORKLOADS.length;
      if (options.publish && (!isComplete || rounds < PUBLISHED_ROUNDS_MIN)) {
        throw new UsageError(`--publish needs all workloads, all queues and at least ${PUBLISHED_ROUNDS_MIN} rounds.`);
      }
      return measure(prepared, workloads, plan, context);
    });
    const versions = [...new Set(measured.flatMap(({ version }) => version.split(', ')))].join(', ');
    const note = `${reliabilityNote(plan)} Ranges are in parentheses.`;
    const table = [...nestTable(measured), '', `${note} Versions: ${versions}.`];
    const pairs = PAIRS.flatMap((pair) => {
      const [own, peer] = [pair.own, pair.peer].map(({ name }) => measured.find((each) => each.name === name));
      return own && peer ? [{ title: pair.title, own, peer }] : [];
    });
    const report = pairs.length === 0 ? table : [...allRatios(pairs), '', ...table];
    if (options.publish) {
      publish(BENCHMARK_PAGE, 'nest', [runLine(context.facts), '', ...report]);
      publish(README, 'nest', headline(pairs));
    }
    return report;
  },
});
