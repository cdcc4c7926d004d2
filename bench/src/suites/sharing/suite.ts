import { rmSync } from 'node:fs';
import { defineSuite, progress } from '../../runner/suite.js';
import { redisCommand } from '../peers/servers/redis-server.js';
import { measureRates, SETUPS, type SetupName } from './rates.js';
import { type Round, report, type Takeovers } from './report.js';
import { measureTakeovers } from './takeover.js';

/** Each of these takes a second or two to enqueue or drain. */
const JOBS = 150_000;
const BULLMQ_JOBS = 16_000;

const TAKEOVER_JOBS = [100_000, 1_000_000];

const NO_REDIS = 'BullMQ was not measured: redis-server was not found. Install it, or set REDIS_SERVER to its path.';

export const suite = defineSuite({
  summary: 'Several processes on one log directory: their rates, compared with one process and BullMQ, and takeovers.',
  options: {
    rounds: { default: 5, help: 'measurements of each figure' },
    scale: { default: 1, help: 'multiplies the numbers of jobs' },
  },
  async run(options, { temporaryDirectory, save }) {
    const scaled = (jobs: number) => Math.ceil(jobs * options.scale);
    const hasRedis = redisCommand() !== undefined;
    const names = (Object.keys(SETUPS) as SetupName[]).filter((name) => hasRedis || name !== 'bullmq');
    const rounds: Round[] = [];
    const takeovers: Takeovers[] = [];
    while (rounds.length < options.rounds) {
      const round: Round = {};
      // Alternating the order keeps a setup from always running right after the same one.
      for (const name of rounds.length % 2 === 0 ? names : names.toReversed()) {
        progress(`Round ${rounds.length + 1}: ${SETUPS[name].title}`);
        const directory = temporaryDirectory();
        round[name] = await measureRates(SETUPS[name], scaled(name === 'bullmq' ? BULLMQ_JOBS : JOBS), directory);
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
    return [...report(rounds, takeovers), ...(hasRedis ? [] : ['', NO_REDIS])];
  },
});
