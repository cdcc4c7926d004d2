import { chosenDatabases, DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { packageVersion } from '../peers/queues/package-version.js';
import { redisCommand, startRedis } from '../peers/servers/redis-server.js';
import { type Measured, measure, type Subject } from './measure.js';
import { planOf } from './plan.js';
import { flowsTable } from './table.js';

export const suite = defineSuite({
  summary: "The speed of flows beside BullMQ's, and how fan-ins and batches scale.",
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies the numbers of flows and jobs' },
    only: { default: 'log', help: 'any of log, postgres and mysql, separated by commas' },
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
    const measured: Measured[] = [];
    try {
      for (const subject of choose(subjects, only)) {
        measured.push(measure(subject, redis?.port ?? null, plan));
        context.save({ ...plan, measured });
      }
    } finally {
      await redis?.end();
    }
    const compared = redis === undefined ? '' : ` Compared with ${packageVersion('bullmq')}.`;
    const report = [...flowsTable(measured, plan), '', reliabilityNote(plan) + compared];
    if (options.publish) publish(BENCHMARK_PAGE, 'flows', [runLine(context.facts), '', ...report]);
    return report;
  },
});
