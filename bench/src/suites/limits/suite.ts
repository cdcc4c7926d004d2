import { chosenDatabases, DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { packageVersion } from '../peers/queues/package-version.js';
import { redisCommand, startRedis } from '../peers/servers/redis-server.js';
import { type Measured, measure, type Subject } from './measure.js';
import { planOf } from './plan.js';
import { limitsTable } from './table.js';

export const suite = defineSuite({
  summary: "The cost and accuracy of limits and groups, beside BullMQ's limiter and pg-boss's groups.",
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies the numbers of jobs and groups' },
    only: { default: '', help: 'any of log, postgres, mysql, bullmq and pg-boss, separated by commas' },
    ...DATABASE_OPTIONS,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, only, ...options }, context) {
    const plan = planOf(rounds, scale);
    const directory = context.temporaryDirectory();
    const subjects: Subject[] = [{ name: 'log', title: 'Log store', location: { kind: 'log', directory } }];
    for (const { kind, url, version } of chosenDatabases(options)) {
      subjects.push({ name: kind, title: await version(), location: { kind, url } });
    }
    const redis = redisCommand() === undefined ? undefined : await startRedis(context.temporaryDirectory(), 'always');
    if (redis === undefined) progress('Skipping BullMQ: redis-server was not found. Install it, or set REDIS_SERVER.');
    else
      subjects.push({
        name: 'bullmq',
        title: packageVersion('bullmq'),
        location: { kind: 'bullmq', port: redis.port },
      });
    if (options.postgres !== 'none') {
      const location = { kind: 'pg-boss', url: options.postgres } as const;
      subjects.push({ name: 'pg-boss', title: packageVersion('pg-boss-12'), location });
    }
    const measured: Measured[] = [];
    try {
      for (const subject of choose(subjects, only)) {
        measured.push(measure(subject, plan));
        context.save({ ...plan, measured });
      }
    } finally {
      await redis?.end();
    }
    const report = [...limitsTable(measured, plan), '', reliabilityNote(plan)];
    if (options.publish) publish(BENCHMARK_PAGE, 'limits', [runLine(context.facts), '', ...report]);
    return report;
  },
});
