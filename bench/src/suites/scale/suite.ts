import { join } from 'node:path';
import { runScript } from '../../runner/child.js';
import { formatCount } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose, namesOf } from '../../runner/options.js';
import { BENCHMARK_PAGE, publish } from '../../runner/publish.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { measureOpening, openingTable } from './opening.js';
import type { RequestIdFigures } from './request-id-figures.js';
import type { FillFigures, OpenFigures } from './store-figures.js';
import type { TableFigures } from './table-figures.js';

const FEW = 10_000;
const MIB = 2 ** 20;
const PARTS = [{ name: 'jobs' }, { name: 'open' }, { name: 'request-ids' }];

export const suite = defineSuite({
  summary: 'Memory, open time and claim time of a very large log store.',
  options: {
    only: { default: '', help: `parts to run, separated by commas: ${namesOf(PARTS)}` },
    jobs: { default: 10_000_000, help: 'live jobs; 10 million need 2 GB of disk and 1.5 GB of memory' },
    ids: { default: 5_000_000, help: 'remembered request ids' },
    rounds: { default: 3, help: 'how often the part "open" opens each log' },
    scale: { default: 1, help: 'multiplies the job counts of the part "open"' },
    publish: { default: false, help: 'also write the times to open and the memory per request id into the manual' },
  },
  async run({ jobs, ids, rounds, scale, ...options }, { facts, save, temporaryDirectory }) {
    const parts = choose(PARTS, options.only).map(({ name }) => name);
    const figures = parts.includes('jobs') ? measure(jobs, temporaryDirectory()) : undefined;
    const bytesPerId = parts.includes('request-ids') ? measureRequestIds(ids, temporaryDirectory()) : undefined;
    const opening = parts.includes('open') ? measureOpening(rounds, scale, temporaryDirectory()) : undefined;
    save({ jobs, ...figures, opening, ids, bytesPerId });
    const lines = figures === undefined ? [] : [...report(jobs, figures), ''];
    if (opening !== undefined) {
      const table = [...openingTable(opening), '', reliabilityNote({ rounds, scale })];
      if (options.publish) publish(BENCHMARK_PAGE, 'open', [runLine(facts), '', ...table]);
      lines.push(...table, '');
    }
    if (bytesPerId === undefined) return lines;
    const sentence =
      `With ${formatCount(ids)} request ids, each takes ${formatCount(bytesPerId.fill)} bytes of resident memory ` +
      `after enqueueing, and ${formatCount(bytesPerId.open)} after reopening.`;
    if (options.publish) publish(BENCHMARK_PAGE, 'request-ids', [runLine(facts), '', sentence]);
    return [...lines, sentence];
  },
});

/** Subtracts the memory of a store that holds the same jobs without request ids. */
function measureRequestIds(ids: number, directory: string): Record<'fill' | 'open', number> {
  const resident = (action: string, mode: string) =>
    run<RequestIdFigures>('request-id-figures', action, join(directory, mode), ids, mode).residentBytes;
  const bytesPerId = (action: string) => (resident(action, 'ids') - resident(action, 'plain')) / ids;
  return { fill: bytesPerId('fill'), open: bytesPerId('open') };
}

interface Figures extends Record<'table' | 'expiring' | 'keyed', TableFigures> {
  readonly filled: FillFigures;
  readonly opened: OpenFigures;
}

/** Each measurement has its own process, so that its memory use is its own. */
function measure(jobs: number, directory: string): Figures {
  const [small, large] = [join(directory, 'small'), join(directory, 'large')];
  run('store-figures', 'fill', small, FEW);
  return {
    table: run('table-figures', jobs),
    expiring: run('table-figures', jobs, 'expiring'),
    keyed: run('table-figures', Math.ceil(jobs / 10), 'keyed'),
    filled: run('store-figures', 'fill', large, jobs),
    opened: run('store-figures', 'open', large, small),
  };
}

function run<Result>(script: string, ...args: (string | number)[]): Result {
  progress(`${script} ${args.join(' ')}`);
  return runScript(new URL(`./${script}.js`, import.meta.url), args);
}

function report(many: number, { table, expiring, keyed, filled, opened }: Figures): string[] {
  const count = many.toLocaleString('en-US');
  const lines: [string, string][] = [
    ['index memory per job', `${table.bytesPerJob.toFixed(1)} bytes`],
    ['index memory per job, with an expiry', `${expiring.bytesPerJob.toFixed(1)} bytes`],
    ['index memory per job, with a dedupe key (a tenth of the jobs)', `${keyed.bytesPerJob.toFixed(1)} bytes`],
    [`resident memory after ${count} enqueues of 100 bytes`, mib(filled.residentBytes)],
    ['log on disk', mib(filled.logBytes)],
    ['peak resident memory during open', mib(opened.peakBytes)],
    ['resident memory after open', mib(opened.residentBytes)],
    ['claim + ack, per job', pair(opened.fewMicros, opened.manyMicros)],
  ];
  return markdownTable(['figure', `${count} jobs`], lines);
}

function mib(bytes: number): string {
  return `${(bytes / MIB).toFixed(0)} MiB`;
}

function pair(few: number, many: number): string {
  return `${many.toFixed(2)} µs (${(many / few).toFixed(2)} × the time with ${FEW.toLocaleString('en-US')} jobs)`;
}
