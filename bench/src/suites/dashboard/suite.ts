import { Child, runScript } from '../../runner/child.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { choose, namesOf } from '../../runner/options.js';
import {
  bootstrapInterval,
  bootstrapRatio,
  type Interval,
  percentile,
  type Spread,
  spreadOf,
} from '../../runner/statistics.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { ApiClient } from './api-client.js';
import { costBlock, lostPercent, meanOf, OFFERED_PER_SECOND, takenPercent, warmUp } from './cost-figures.js';
import {
  type App,
  bigJobFigures,
  type Dashboards,
  deepPage,
  firstPageP99Ms,
  idleCostPercent,
  type ListFigures,
  type ListQuery,
  listFigures,
  overviewFigures,
  searchFigures,
} from './dashboard-figures.js';
import type { FilledStore } from './fill-store.js';
import { firstLoadBytes } from './first-load.js';
import type { Reply } from './measured-app.js';
import type { OfferedFigures } from './offered-load.js';

const IDLE_MS = 4000;
const PERCENTILES = [
  { name: 'p50', part: 0.5 },
  { name: 'p99', part: 0.99, atMostMs: 80 },
];

const PARTS = ['lists', 'search', 'overview', 'job', 'cost'].map((name) => ({ name }));

/** One row of the results table. */
export interface Figure {
  readonly title: string;
  readonly unit: string;
  readonly atMost?: number;
  readonly found: Spread;
  /** The 95 % confidence interval. */
  readonly interval?: Interval;
}

interface Plan {
  readonly jobs: number;
  readonly rounds: number;
  readonly blocks: number;
  readonly parts: readonly string[];
}

export const suite = defineSuite({
  summary: 'Admin API latency with a million jobs, and the cost of ten open dashboards.',
  options: {
    jobs: { default: 1_000_000, help: 'jobs in the store; a million need 300 MB of disk and 400 MB of memory' },
    rounds: { default: 5, help: 'runs of each measurement' },
    blocks: { default: 8, help: 'paired runs with and without dashboards, 35 seconds each' },
    only: { default: '', help: `parts to run, separated by commas: ${namesOf(PARTS)}` },
  },
  async run({ only, ...sizes }, { save, temporaryDirectory }) {
    const plan = { ...sizes, parts: choose(PARTS, only).map(({ name }) => name) };
    const directory = temporaryDirectory();
    progress(`enqueueing ${plan.jobs.toLocaleString('en-US')} jobs`);
    const { bigJobId } = runScript<FilledStore>(new URL('./fill-store.js', import.meta.url), [directory, plan.jobs]);
    const figures = [...(await measure(directory, bigJobId, plan)), ...firstLoad()];
    save({ jobs: plan.jobs, figures });
    return resultTable(figures);
  },
});

async function measure(directory: string, bigJobId: string, plan: Plan): Promise<Figure[]> {
  const { jobs, rounds, parts } = plan;
  const app: App = new Child(new URL('./measured-app.js', import.meta.url), directory);
  try {
    const { port } = (await app.request()) as Extract<Reply, { port: number }>;
    const api = new ApiClient(port);
    const listed = parts.includes('lists') ? await lists(api, jobs, rounds) : [];
    const figures: Figure[] = [];
    if (parts.includes('search'))
      figures.push(...(await oldestPages(api, bigJobId, rounds)), ...(await searches(app, rounds)));
    if (parts.includes('overview')) figures.push(...(await overview(api, rounds)));
    if (parts.includes('job')) figures.push(...(await bigJob(app, api, bigJobId, rounds)));
    if (parts.includes('cost')) {
      const dashboards: Dashboards = new Child(new URL('./open-dashboards.js', import.meta.url), String(port));
      figures.push(...(await cost(app, dashboards, plan).finally(() => dashboards.end())));
    }
    api.close();
    await app.request({ kind: 'close' });
    // Bootstrapping the intervals blocks for seconds, which would time out the idle connections, so it comes last.
    return [...listed.flatMap((list) => listRows(list.list, list.rounds)), ...figures];
  } finally {
    await app.end();
  }
}

interface Listed {
  readonly list: ListQuery;
  readonly rounds: readonly ListFigures[];
}

async function lists(api: ApiClient, jobs: number, roundCount: number): Promise<Listed[]> {
  progress('finding the deep pages');
  const queries = [
    await deepPage(api, 'GET jobs', '', jobs / 2),
    await deepPage(api, 'GET jobs?state=ready', '&state=ready', jobs / 2),
    await deepPage(api, 'GET jobs?state=dead', '&state=dead', jobs / 40),
    await deepPage(api, 'GET jobs?queue=…', '&queue=queue-007', jobs / 400),
  ];
  const found: Listed[] = [];
  for (const list of queries) {
    progress(list.title);
    found.push({ list, rounds: await inRounds(roundCount, () => listFigures(api, list)) });
  }
  return found;
}

function listRows({ title, pageNumber }: ListQuery, rounds: readonly ListFigures[]): Figure[] {
  const deepTitle = `page ${pageNumber.toLocaleString('en-US')}`;
  return [
    ...PERCENTILES.flatMap(({ name, part, atMostMs }) => {
      const at = (values: readonly number[]) => percentile(values, part);
      const all = (side: 'first' | 'deep') => rounds.flatMap((round) => round[side]);
      return [
        figure(`${title}, page 1, ${name}`, 'ms', atMostMs, rounds, ({ first }) => at(first)),
        figure(`${title}, ${deepTitle}, ${name}`, 'ms', atMostMs, rounds, ({ deep }) => at(deep)),
        {
          ...figure(
            `${title}, deep page / first page, ${name}`,
            'times',
            1.5,
            rounds,
            ({ first, deep }) => at(deep) / at(first),
          ),
          interval: bootstrapRatio(all('deep'), all('first'), at),
        },
      ];
    }),
    figure(`${title}, size of a page`, 'kB', 60, rounds, ({ bytes }) => bytes / 1000),
  ];
}

/** Measures filters that match only the oldest jobs, the worst case for a newest-first list. */
async function oldestPages(api: ApiClient, oldestId: string, roundCount: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const query of ['queue=documents', 'name=index', 'state=completed', `id=${oldestId}`]) {
    const title = `GET jobs?${query.replace(oldestId, '…')}, oldest jobs, p99`;
    progress(title);
    figures.push(figure(title, 'ms', 100, await inRounds(roundCount, () => firstPageP99Ms(api, query)), (ms) => ms));
  }
  return figures;
}

async function searches(app: App, roundCount: number): Promise<Figure[]> {
  const filters = { text: { text: '"ORDER":7,' }, 'payload field': { payload: { path: 'order', value: '7' } } };
  const figures: Figure[] = [];
  for (const [name, filter] of Object.entries(filters)) {
    progress(`searching by ${name}`);
    const rounds = await inRounds(roundCount, () => searchFigures(app, filter));
    figures.push(
      figure(`search of all jobs by ${name}`, 's', 10, rounds, ({ tookMs }) => tookMs / 1000),
      figure('a claim during the search, p99', 'ms', undefined, rounds, ({ claimP99Ms }) => claimP99Ms),
      figure('a claim before the search, p99', 'ms', undefined, rounds, ({ idleClaimP99Ms }) => idleClaimP99Ms),
    );
  }
  return figures;
}

async function overview(api: ApiClient, roundCount: number): Promise<Figure[]> {
  progress('GET overview');
  const rounds = await inRounds(roundCount, () => overviewFigures(api));
  return [
    figure('GET overview of 200 queues, p95', 'ms', 20, rounds, ({ sharedP95Ms }) => sharedP95Ms),
    figure('GET overview of 200 queues, uncached, p95', 'ms', 20, rounds, ({ ownP95Ms }) => ownP95Ms),
    figure('GET overview of 200 queues, size', 'kB', undefined, rounds, ({ bytes }) => bytes / 1000),
  ];
}

async function bigJob(app: App, api: ApiClient, id: string, roundCount: number): Promise<Figure[]> {
  progress('GET jobs/:id of a job with 1 MiB of JSON');
  const rounds = await inRounds(roundCount, () => bigJobFigures(app, api, id));
  const title = 'a job with a 1 MiB payload';
  return [
    figure(`${title}, detail, p95`, 'ms', undefined, rounds, ({ detailP95Ms }) => detailP95Ms),
    figure(`${title}, response size`, 'kB', undefined, rounds, ({ detailBytes }) => detailBytes / 1000),
    figure(`${title}, download, p95`, 'ms', undefined, rounds, ({ fileP95Ms }) => fileP95Ms),
    figure(`${title}, longest event loop delay`, 'ms', undefined, rounds, ({ loopBlockedMs }) => loopBlockedMs),
  ];
}

async function cost(
  app: App,
  dashboards: Dashboards,
  { rounds: roundCount, blocks: blockCount }: Plan,
): Promise<Figure[]> {
  progress('warming up');
  await warmUp(app, dashboards);
  progress('ten dashboards on an idle application');
  const idle = await inRounds(roundCount, () => idleCostPercent(app, dashboards, IDLE_MS));
  progress('enqueues with and without ten dashboards');
  const blocks = await inRounds(blockCount, (number) => costBlock(app, dashboards, number));
  const both = (title: string, unit: string, of: (offered: OfferedFigures) => number) => [
    figure(`${title}, alone`, unit, undefined, blocks, ({ alone }) => meanOf(alone, ({ offered }) => of(offered))),
    figure(`${title}, with ten dashboards`, unit, undefined, blocks, ({ beside: loaded }) =>
      meanOf(loaded, ({ offered }) => of(offered)),
    ),
  ];
  const load = `${OFFERED_PER_SECOND.toLocaleString('en-US')} enqueues per second`;
  return [
    figure('CPU cost of ten dashboards, idle application', '%', undefined, idle, (percent) => percent),
    ...both(`${load}: CPU time per job`, 'µs', ({ processorUs, jobs }) => processorUs / jobs),
    paired('CPU cost of ten dashboards under that load', 2, blocks, (block) => takenPercent(block, 'processorUs')),
    ...both('main thread utilization', '%', ({ threadUs = Number.NaN, tookMs }) => threadUs / tookMs / 10),
    paired('main thread cost of ten dashboards', 2, blocks, (block) => takenPercent(block, 'threadUs')),
    ...both('enqueue latency, p50', 'ms', ({ p50Ms }) => p50Ms),
    ...both('enqueue latency, p99', 'ms', ({ p99Ms }) => p99Ms),
    figure('throughput of 64 producers, alone', 'jobs/s', undefined, blocks, ({ alone }) => {
      return meanOf(alone, ({ jobsPerSecond }) => jobsPerSecond);
    }),
    paired('throughput lost to ten dashboards', 2, blocks, lostPercent),
    figure('CPU use of the simulated browsers', '%', undefined, blocks, (block) => {
      return block.clientsMsPerSecond / 10;
    }),
  ];
}

/** A figure from paired measurements, with the confidence interval of its median. */
function paired<Found>(title: string, atMost: number, rounds: readonly Found[], of: (found: Found) => number): Figure {
  return { ...figure(title, '%', atMost, rounds, of), interval: bootstrapInterval(rounds.map(of)) };
}

function firstLoad(): Figure[] {
  const { script: scriptBytes, style } = firstLoadBytes();
  return [
    { title: 'initial scripts, gzipped', unit: 'kB', atMost: 170, found: spreadOf([scriptBytes / 1000]) },
    { title: 'initial style sheets, gzipped', unit: 'kB', atMost: 15, found: spreadOf([style / 1000]) },
  ];
}

function figure<Found>(
  title: string,
  unit: string,
  atMost: number | undefined,
  rounds: readonly Found[],
  of: (found: Found) => number,
): Figure {
  return { title, unit, ...(atMost === undefined ? {} : { atMost }), found: spreadOf(rounds.map(of)) };
}

async function inRounds<Found>(count: number, run: (round: number) => Promise<Found>): Promise<Found[]> {
  const found: Found[] = [];
  for (let round = 0; round < count; round++) found.push(await run(round));
  return found;
}

function resultTable(figures: readonly Figure[]): string[] {
  const rows = figures.map(({ title, unit, atMost, found, interval }) => [
    title,
    atMost === undefined ? '–' : `≤ ${atMost} ${unit}`,
    `${formatted(found.median)} ${unit} (${formatted(found.min)} – ${formatted(found.max)})`,
    interval === undefined ? '–' : `${formatted(interval.low)} – ${formatted(interval.high)} ${unit}`,
    atMost === undefined ? '–' : found.median <= atMost ? 'yes' : 'no',
  ]);
  return markdownTable(['figure', 'target', 'median (range)', '95 % interval', 'reached'], rows);
}

function formatted(value: number): string {
  return Math.abs(value) >= 100 ? Math.round(value).toLocaleString('en-US') : String(Number(value.toPrecision(3)));
}
