import { join } from 'node:path';
import { runScript } from '../../runner/child.js';
import { formatCount } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose, namesOf } from '../../runner/options.js';
import { BENCHMARK_PAGE, PUBLISH_OPTION, publish } from '../../runner/publish.js';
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
    ...PUBLISH_OPTION,
  },
  async run({ jobs, ids, rounds, scale, ...options }, { facts, save, temporaryDirectory }) {
    const parts = choose(PARTS, options.only).map(({ name }) => name);
    const figures = parts.includes('jobs') ? measure(jobs, temporaryDirectory()) : undefined;
    const bytesPerId = parts.includes('request-ids') ? measureRequestIds(ids, temporaryDirectory()) : undefined;
    const opening = parts.includes('open') ? measureOpening(rounds, scale, temporaryDirectory()) : undefined;
    save({ jobs, ...figures, opening, ids, bytesPerId });
    const sections = Object.entries({
      jobs: figures && report(jobs, figures),
      open: opening && [...openingTable(opening), '', reliabilityNote({ rounds, scale })],
      'request-ids': bytesPerId && [
        `With ${formatCount(ids)} request ids, each takes ${formatCount(bytesPerId.fill)} bytes of resident memory ` +
          `after enqueueing, and ${formatCount(bytesPerId.open)} after reopening.`,
      ],
    });
    for (const [section, lines] of sections) {
      if (options.publish && lines) publish(BENCHMARK_PAGE, section, [runLine(facts), '', ...lines]);
    }
    return sections.flatMap(([, lines]) => (lines ? [...lines, ''] : []));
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

function report(jobs: number, { table, expiring, keyed, filled, opened }: Figures): string[] {
  const bytes = ({ bytesPerJob }: TableFigures) => `${formatCount(bytesPerJob)} bytes`;
  const mib = (total: number) => `${formatCount(total / MIB)} MiB`;
  return markdownTable(
    [`${formatCount(jobs)} waiting jobs of 100 bytes`, 'One run'],
    [
      ['Index memory per job', bytes(table)],
      ['Index memory per job with an expiry', bytes(expiring)],
      ['Index memory per job with a dedupe key', bytes(keyed)],
      ['Resident memory after enqueueing', mib(filled.residentBytes)],
      ['Peak resident memory while reopening', mib(opened.peakBytes)],
      ['Resident memory after reopening', mib(opened.residentBytes)],
      ['Size of the log', mib(filled.logBytes)],
      [`Time to claim and ack, ÷ with ${formatCount(FEW)} jobs`, (opened.manyMicros / opened.fewMicros).toFixed(2)],
    ],
  );
}
