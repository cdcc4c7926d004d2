import { rmSync } from 'node:fs';
import { packageVersion } from '../../peers/queues/package-version.js';
import { type PostgresServer, postgresCommand, startPostgres } from '../../peers/servers/postgres-server.js';
import { redisCommand, startRedis } from '../../peers/servers/redis-server.js';
import { formatCount, formatRange, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { UsageError } from '../../runner/options.js';
import { BENCH_README, PUBLISH_OPTION, publish } from '../../runner/publish.js';
import { rotated } from '../../runner/rounds.js';
import { reliabilityNote, runLine } from '../../runner/run-facts.js';
import { defineSuite, progress, type SuiteContext } from '../../runner/suite.js';
import { type Figures, measure, type Storage } from './measure.js';
import {
  type Delays,
  LENGTH_MIB,
  LENGTHS,
  measureLongStream,
  measureReaders,
  measureShortJobs,
  type Peaks,
  READERS,
  SHORT_JOBS_PER_SECOND,
} from './measure-load.js';
import { VALUES_PER_SECOND } from './plan.js';

const STREAMS = 200;
/** About the tokens of a model's answer. */
const VALUES_PER_JOB = 500;
const MEMORY_MINUTES = 10;

interface Subject {
  readonly title: string;
  open(): Promise<Storage>;
}

type Round = Readonly<Record<'one' | 'many', Figures>>;

interface Length {
  readonly rounds: number;
  readonly scale: number;
}

export const suite = defineSuite({
  summary: 'The delay, CPU time and memory of job streams, beside Redis Streams.',
  options: {
    rounds: { default: 3, help: 'runs of each measurement' },
    scale: { default: 1, help: 'multiplies the durations' },
    memory: { default: false, help: `instead, follow the writer's memory for ${MEMORY_MINUTES} minutes` },
    load: { default: false, help: 'instead, follow a stream over HTTP beside many readers and many short jobs' },
    ...PUBLISH_OPTION,
  },
  async run({ memory, load, ...options }, context) {
    if (memory && load) throw new UsageError('--memory cannot be combined with --load. Run them one after the other.');
    const section = memory ? 'stream-memory' : load ? 'stream-load' : 'streams';
    if (postgresCommand() === undefined || (section === 'streams' && redisCommand() === undefined)) {
      throw new UsageError(
        'This suite starts PostgreSQL and Redis. Install them, or set POSTGRES_INITDB and REDIS_SERVER.',
      );
    }
    const postgres = await startPostgres(context.temporaryDirectory());
    try {
      const stores = [logSubject(context), postgresSubject(postgres)];
      const report = await {
        streams: () => compare([...stores, redisSubject(context)], options, context),
        'stream-memory': () => followMemory(stores, options.scale, context),
        'stream-load': () => applyLoads(stores, options.scale, context),
      }[section]();
      if (options.publish) publish(BENCH_README, section, [runLine(context.facts), '', ...report]);
      return report;
    } finally {
      await postgres.end();
    }
  },
});

function logSubject({ temporaryDirectory }: SuiteContext): Subject {
  return {
    title: 'Log store',
    async open() {
      const directory = temporaryDirectory();
      return { location: { kind: 'log', directory }, end: async () => rmSync(directory, { recursive: true }) };
    },
  };
}

function postgresSubject(server: PostgresServer): Subject {
  return {
    title: 'PostgreSQL store',
    async open() {
      const { url, pid, drop } = await server.createDatabase();
      return { location: { kind: 'postgres', url: url! }, pid, end: drop };
    },
  };
}

function redisSubject({ temporaryDirectory }: SuiteContext): Subject {
  return {
    title: 'Redis Streams',
    async open() {
      const { port, pid, end } = await startRedis(temporaryDirectory(), 'everysec');
      return { location: { kind: 'redis', port }, pid, end };
    },
  };
}

/** The last subject is the baseline of the ratios. */
async function compare(subjects: readonly Subject[], length: Length, context: SuiteContext): Promise<string[]> {
  const valuesPerJob = Math.ceil(length.scale * VALUES_PER_JOB);
  const results = subjects.map((subject) => ({ ...subject, rounds: [] as Round[] }));
  for (let round = 0; round < length.rounds; round++) {
    for (const { title, open, rounds } of rotated(results, round)) {
      progress(`Round ${round + 1}: ${title}`);
      const one = await measure(await open(), { streams: 1, jobs: 1, valuesPerJob });
      const many = await measure(await open(), { streams: STREAMS, jobs: STREAMS, valuesPerJob });
      rounds.push({ one, many });
    }
    context.save({ results });
  }
  const row = (title: string, figure: (round: Round) => number, decimals = 0): string[] => [
    title,
    ...results.map(({ rounds }) => formatRange(rounds.map(figure), (value) => value.toFixed(decimals))),
  ];
  const baseline = results.at(-1)!.rounds;
  const ratios = results.slice(0, -1).map(({ rounds }) => {
    return formatSpread(rounds.map(({ many }, index) => many.cpuMicroseconds / baseline[index]!.many.cpuMicroseconds));
  });
  const table = markdownTable(
    ['', ...subjects.map(({ title }) => title)],
    [
      row('One stream, p50 delay, ms', ({ one }) => one.p50Ms, 1),
      row('One stream, p99 delay, ms', ({ one }) => one.p99Ms, 1),
      row(`${STREAMS} streams, p50 delay, ms`, ({ many }) => many.p50Ms, 1),
      row(`${STREAMS} streams, p99 delay, ms`, ({ many }) => many.p99Ms, 1),
      row(`${STREAMS} streams, CPU µs/value`, ({ many }) => many.cpuMicroseconds),
      [`${STREAMS} streams, CPU ÷ Redis Streams`, ...ratios, '–'],
      row(`${STREAMS} streams, writer's added memory, MiB`, ({ many }) => Math.max(...many.growthMiB)),
    ],
  );
  return [...table, '', `${reliabilityNote(length)} Compared with ${packageVersion('ioredis')} on Redis AOF everysec.`];
}

/** The stores run at the same time, which halves the wait. */
async function followMemory(stores: readonly Subject[], scale: number, context: SuiteContext): Promise<string[]> {
  const jobs = STREAMS * Math.ceil((scale * MEMORY_MINUTES * 60 * VALUES_PER_SECOND) / VALUES_PER_JOB);
  progress(`Streaming ${formatCount(jobs)} jobs on each store`);
  const load = { streams: STREAMS, jobs, valuesPerJob: VALUES_PER_JOB };
  const results = await Promise.all(
    stores.map(async ({ title, open }) => ({ title, ...(await measure(await open(), load)) })),
  );
  context.save({ results });
  return markdownTable(
    ["Writer's added memory, MiB, in minute", ...results[0]!.growthMiB.map((_, minute) => String(minute + 1))],
    results.map(({ title, growthMiB }) => [title, ...growthMiB.map(formatCount)]),
  );
}

async function applyLoads(stores: readonly Subject[], scale: number, context: SuiteContext): Promise<string[]> {
  const results: Awaited<ReturnType<typeof loadFigures>>[] = [];
  for (const store of stores) results.push(await loadFigures(store, scale));
  context.save({ results });
  const row = (title: string, cell: (result: (typeof results)[number]) => string) => [title, ...results.map(cell)];
  const delays = ({ p50Ms, p99Ms, maxMs }: Delays): string => [p50Ms, p99Ms, maxMs].map(formatCount).join(' / ');
  const growth = ({ first, last }: Peaks, key: keyof Peaks['first']): string =>
    [first, last].map((memory) => formatCount(memory[key] / 2 ** 20)).join(' → ');
  const shortJobs = `${formatCount(SHORT_JOBS_PER_SECOND)} short jobs/s`;
  const lengths = `from ${LENGTH_MIB} to ${LENGTHS * LENGTH_MIB} MiB streamed`;
  return markdownTable(
    ['', ...stores.map(({ title }) => title)],
    [
      row(`Delay beside ${formatCount(READERS)} readers, p50 / p99 / max, ms`, ({ readers }) => delays(readers)),
      row(`Delay beside ${shortJobs}, p50 / p99 / max, ms`, ({ short }) => delays(short)),
      row('Short jobs completed, jobs/s', ({ short }) => formatCount(short.perSecond)),
      row(`Worker's heap, MiB, ${lengths}`, ({ long }) => growth(long.worker, 'heapBytes')),
      row("Worker's resident size, MiB", ({ long }) => growth(long.worker, 'residentBytes')),
      row("Web server's heap, MiB", ({ long }) => growth(long.web, 'heapBytes')),
      row("Web server's resident size, MiB", ({ long }) => growth(long.web, 'residentBytes')),
    ],
  );
}

async function loadFigures({ title, open }: Subject, scale: number) {
  progress(`${title}: many readers`);
  const readers = await measureReaders(await open(), scale);
  progress(`${title}: short jobs`);
  const short = await measureShortJobs(await open(), scale);
  progress(`${title}: a long stream`);
  return { title, readers, short, long: await measureLongStream(await open()) };
}
