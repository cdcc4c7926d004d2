import { chosenDatabases, DATABASE_OPTIONS, type Database, withStore } from '../../runner/databases.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { fill } from './fill.js';
import { COMMON_NAME, FEW, MANY, QUERIES, RARE_NAME } from './queries.js';

/** One job in this many goes to the small queue. */
const SMALL_QUEUE_RATIO = 1000;

/** The median duration of a query in milliseconds, before and after the planner's statistics are refreshed. */
interface Timing {
  readonly query: string;
  readonly staleMs: number;
  readonly freshMs: number;
}

type Queries = readonly (readonly [name: string, run: () => Promise<unknown>])[];

export const suite = defineSuite({
  summary: 'Latency of dashboard queries and claims on large SQL stores, with stale and fresh statistics.',
  options: {
    jobs: { default: 1_000_000, help: 'ready jobs in the store' },
    names: { default: 100_000, help: 'queues in a second store, for listing all queues' },
    rounds: { default: 9, help: 'runs of each query' },
    ...DATABASE_OPTIONS,
  },
  async run({ jobs, names, rounds, ...urls }, { save }) {
    const servers: Record<string, Timing[]> = {};
    for (const server of chosenDatabases(urls)) {
      const version = await server.version();
      progress(version);
      servers[version] = [
        ...(await withManyJobs(server, jobs, rounds)),
        ...(await withManyQueues(server, names, rounds)),
      ];
      save({ servers });
    }
    return Object.entries(servers).flatMap(([version, timings]) => [
      ...markdownTable(
        [version, 'stale statistics, ms', 'fresh statistics, ms'],
        timings.map(({ query, staleMs, freshMs }) => [query, staleMs.toFixed(1), freshMs.toFixed(1)]),
      ),
      '',
    ]);
  },
});

function withManyJobs(server: Database, jobs: number, rounds: number): Promise<Timing[]> {
  return withStore(server, async (store, schema) => {
    await fill(store, 1, () => ({ queue: MANY, name: COMMON_NAME }));
    await server.analyze(schema);
    const middle = await fill(store, jobs - 1, (index) => ({
      queue: index % SMALL_QUEUE_RATIO === 1 ? FEW : MANY,
      name: COMMON_NAME,
    }));
    await fill(store, 1, () => ({ queue: MANY, name: RARE_NAME }));
    const queries: Queries = Object.entries(QUERIES).map(([name, run]) => [name, () => run(store, middle?.id ?? '')]);
    return beforeAndAfter(() => server.analyze(schema), queries, rounds);
  });
}

function withManyQueues(server: Database, queues: number, rounds: number): Promise<Timing[]> {
  return withStore(server, async (store, schema) => {
    await fill(store, queues, (index) => ({ queue: `queue-${index}`, name: COMMON_NAME }));
    const name = `listing ${queues.toLocaleString('en-US')} queues`;
    return beforeAndAfter(() => server.analyze(schema), [[name, () => store.queues()]], rounds);
  });
}

async function beforeAndAfter(analyze: () => Promise<void>, queries: Queries, rounds: number): Promise<Timing[]> {
  const timeAll = async () => {
    const medians: number[] = [];
    for (const [, run] of queries) medians.push(await medianMs(run, rounds));
    return medians;
  };
  const stale = await timeAll();
  await analyze();
  const fresh = await timeAll();
  return queries.map(([query], index) => ({ query, staleMs: stale[index]!, freshMs: fresh[index]! }));
}

async function medianMs(run: () => Promise<unknown>, rounds: number): Promise<number> {
  await run(); // Warm-up.
  const durations: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const startMs = performance.now();
    await run();
    durations.push(performance.now() - startMs);
  }
  return median(durations);
}
