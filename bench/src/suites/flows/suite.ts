import { packageVersion } from '../../peers/queues/package-version.js';
import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { choose } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite } from '../../runner/suite.js';
import { storeSubjects, withRedis } from '../store-subjects.js';
import { type Measured, measure } from './measure.js';
import { planOf } from './plan.js';
import { flowsTable } from './table.js';

export const suite = defineSuite({
  summary: "The speed of flows beside BullMQ's, and the cost of a large batch.",
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies the numbers of flows and jobs' },
    only: { default: 'log', help: 'any of log, postgres and mysql, separated by commas' },
    ...DATABASE_OPTIONS,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, only, ...options }, context) {
    const plan = planOf(rounds, scale);
    const subjects = await storeSubjects(options, context);
    const measured: Measured[] = [];
    const compared = await withRedis(context, (port) => {
      for (const subject of choose(subjects, only)) {
        measured.push(measure(subject, port, plan));
        context.save({ ...plan, measured });
      }
      return port === null ? '' : ` Compared with ${packageVersion('bullmq')} on Redis AOF always.`;
    });
    const report = [...flowsTable(measured, plan), '', reliabilityNote(plan) + compared];
    if (options.publish) publish(BENCH_README, 'flows', [runLine(context.facts), '', ...report]);
    return report;
  },
});
