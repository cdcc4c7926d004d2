import { DATABASE_OPTIONS } from '../../runner/databases.js';
import { formatCount, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { rotated } from '../../runner/rounds.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { storeSubjects } from '../store-subjects.js';
import { type Backlog, drainRate, JOBS_PER_FLOW } from './backlogs.js';

const FLOWS = 1000;
const KINDS: readonly Backlog[] = ['plain', 'groups', 'flows'];

export const suite = defineSuite({
  summary: 'The drain rates of groups and of flows, divided by that of plain jobs.',
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies job counts' },
    only: { default: 'postgres,mysql', help: 'any of log, postgres and mysql, separated by commas' },
    ...DATABASE_OPTIONS,
    ...PUBLISH_OPTION,
  },
  async run({ rounds, scale, only, ...options }, context) {
    const jobsAt = (share: number) => JOBS_PER_FLOW * Math.ceil(FLOWS * scale * share);
    const measured: ({ title: string } & Record<Backlog, number[]>)[] = [];
    for (const { title, location } of choose(await storeSubjects(options, context), only)) {
      progress(title);
      // The warm-up.
      for (const kind of KINDS) await drainRate(location, kind, jobsAt(0.5));
      const rates: Record<Backlog, number[]> = { plain: [], groups: [], flows: [] };
      for (let round = 0; round < rounds; round++) {
        for (const kind of rotated(KINDS, round)) rates[kind].push(await drainRate(location, kind, jobsAt(1)));
      }
      measured.push({ title, ...rates });
      context.save({ rounds, scale, measured });
    }
    const rows = measured.map(({ title, plain, groups, flows }) => [
      title,
      ...[groups, flows].map((rates) => formatSpread(rates.map((rate, round) => rate / plain[round]!))),
    ]);
    const head = [`Drain of ${formatCount(jobsAt(1))} jobs`, 'Groups ÷ plain', 'Flows ÷ plain'];
    const report = [...markdownTable(head, rows), '', reliabilityNote({ rounds, scale })];
    if (options.publish) publish(BENCH_README, 'drain', [runLine(context.facts), '', ...report]);
    return report;
  },
});
