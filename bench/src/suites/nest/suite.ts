import { POSTGRES_OPTION, type Prepared, withEntrants } from '../../peers/with-entrants.js';
import { choose, namesOf, UsageError } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish, README } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { compareBoots } from './boot.js';
import { NEST_ENTRANTS, PAIRS } from './entrants.js';
import { joinRuns, type Measured, measure } from './measure.js';
import { WORKLOADS } from './plan.js';
import { allRatios, headline, nestTable } from './report.js';

const PUBLISHED_ROUNDS_MIN = 5;

export const suite = defineSuite({
  summary: 'One Nest application on Holdfast and on @nestjs/bullmq, with request ids, a schema and results.',
  options: {
    rounds: { default: PUBLISHED_ROUNDS_MIN, help: 'measurements of each workload and queue in one run' },
    runs: { default: 1, help: 'separate runs, each with new processes and empty storage' },
    only: { default: '', help: `workloads to run, separated by commas: ${namesOf(WORKLOADS)}` },
    peers: { default: '', help: `queues to run, separated by commas: ${namesOf(NEST_ENTRANTS)}` },
    scale: { default: 1, help: 'multiplies durations and job counts' },
    boot: { default: false, help: 'measures the CPU time and memory of a boot instead of the workloads' },
    ...POSTGRES_OPTION,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, runs, scale, postgres, ...options }, context) {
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
    const measureRun = (prepared: Prepared) => {
      const isComplete = prepared.entrants.length === NEST_ENTRANTS.length && workloads.length === WORKLOADS.length;
      if (options.publish && (!isComplete || rounds < PUBLISHED_ROUNDS_MIN)) {
        throw new UsageError(`--publish needs all workloads, all queues and at least ${PUBLISHED_ROUNDS_MIN} rounds.`);
      }
      return measure(prepared, workloads, plan, context);
    };
    const results: Measured[][] = [];
    while (results.length < runs) {
      progress(`run ${results.length + 1} of ${runs}`);
      results.push(await withEntrants(request, context, measureRun));
    }
    const measured = joinRuns(results);
    context.save({ ...plan, runs: results.length, measured });
    const roundsPerSample = runs > 1 ? plan.rounds : 1;
    const versions = [...new Set(measured.flatMap(({ version }) => version.split(', ')))].join(', ');
    const ranges = runs > 1 ? `The ranges are those of ${results.length} separate runs.` : 'Ranges are in parentheses.';
    const note = `${reliabilityNote(plan)} ${ranges}`;
    const table = [...nestTable(measured, roundsPerSample), '', `${note} Versions: ${versions}.`];
    const pairs = PAIRS.flatMap((pair) => {
      const [own, peer] = [pair.own, pair.peer].map(({ name }) => measured.find((each) => each.name === name));
      return own && peer ? [{ title: pair.title, own, peer }] : [];
    });
    const report = pairs.length === 0 ? table : [...allRatios(pairs, roundsPerSample), '', ...table];
    if (options.publish) {
      publish(BENCHMARK_PAGE, 'nest', [runLine(context.facts), '', ...report]);
      publish(README, 'nest', headline(pairs, roundsPerSample));
    }
    return report;
  },
});
