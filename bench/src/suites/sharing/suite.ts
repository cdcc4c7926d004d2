import { rmSync } from 'node:fs';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { measureRates, SETUPS, type SetupName } from './rates.js';
import { type Round, report, type Takeovers } from './report.js';
import { measureTakeovers } from './takeover.js';

/** These take a second or two to enqueue or drain. */
const JOBS = 150_000;

const TAKEOVER_JOBS = [100_000, 1_000_000];

export const suite = defineSuite({
  summary: 'Several processes on one log directory: their rates, compared with one process, and takeovers.',
  options: {
    rounds: { default: 5, help: 'measurements of each figure' },
    scale: { default: 1, help: 'multiplies the numbers of jobs' },
    ...PUBLISH_OPTION,
  },
  async run(options, { facts, temporaryDirectory, save }) {
    const scaled = (jobs: number) => Math.ceil(jobs * options.scale);
    const names = Object.keys(SETUPS) as SetupName[];
    const rounds: Round[] = [];
    const takeovers: Takeovers[] = [];
    while (rounds.length < options.rounds) {
      const round: Round = {};
      // Alternating the order keeps a setup from always running right after the same one.
      for (const name of rounds.length % 2 === 0 ? names : names.toReversed()) {
        progress(`Round ${rounds.length + 1}: ${SETUPS[name].title}`);
        const directory = temporaryDirectory();
        round[name] = await measureRates(SETUPS[name], scaled(JOBS), directory);
        rmSync(directory, { recursive: true });
      }
      rounds.push(round);
      save({ rounds, takeovers });
    }
    for (const jobs of TAKEOVER_JOBS) {
      progress(`Takeovers at ${scaled(jobs)} jobs`);
      const durationsMs = await measureTakeovers(scaled(jobs), options.rounds, temporaryDirectory());
      takeovers.push({ jobs: scaled(jobs), durationsMs });
      save({ rounds, takeovers });
    }
    const lines = [...report(rounds, takeovers), '', reliabilityNote(options)];
    if (options.publish) publish(BENCHMARK_PAGE, 'sharing', [runLine(facts), '', ...lines]);
    return lines;
  },
});
