import process from 'node:process';
import { parseArgs } from 'node:util';
import { type Fault, faultsOf, prove } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing/internal';
import { NO_CLUSTER } from '../harness/private-cluster.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';
import { faultsOfOutage, type OutageFigures } from './outage.js';
import { allConnectionsKilled, cutOff, serverCrashed } from './outages.js';
import { proofHarness } from './proof-harness.js';

const FAULTS: readonly Fault[] = ['none', 'kill', 'terminate'];
const OUTAGES: Readonly<Record<string, (url: string) => Promise<OutageFigures | undefined>>> = {
  'all connections killed': allConnectionsKilled,
  'cut off for 10 s': (url) => cutOff(url, 10_000),
  'cut off for 60 s': (url) => cutOff(url, 60_000),
  'server crashed and restarted': () => serverCrashed(1000),
};

/**
 * Runs every fault scenario and prints its results.
 * @returns the exit code
 */
export async function main(programArguments: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...programArguments],
    options: { jobs: { type: 'string', default: '10000' }, workers: { type: 'string', default: '4' } },
  });
  const database = await findTestDatabase();
  if (database === undefined) {
    console.error(`Nothing was run: ${NO_DATABASE}.`);
    return 1;
  }
  const seed = chooseSeed();
  const [jobs, workers] = [Number(values.jobs), Number(values.workers)];
  console.log(
    `PostgreSQL ${database.version}, Node ${process.version}, ${jobs} jobs, ${workers} processes, seed ${seed}`,
  );
  let problems = 0;
  for (const fault of FAULTS) {
    const harness = new PostgresHarness(database.url, { retention: { completed: { count: jobs } } });
    try {
      const plan = { jobs, workers, fault, seed };
      const figures = await prove(proofHarness(harness), plan);
      const wrong = faultsOf(plan, figures);
      problems += wrong.length;
      console.log(`${fault}: ${wrong.length === 0 ? 'holds' : wrong.join('; ')} ${JSON.stringify(figures)}`);
    } finally {
      await harness.close();
    }
  }
  return problems + (await proveOutages(database.url)) === 0 ? 0 : 1;
}

/** @returns the number of problems */
async function proveOutages(url: string): Promise<number> {
  let problems = 0;
  for (const [name, outage] of Object.entries(OUTAGES)) {
    const figures = await outage(url);
    const wrong = figures === undefined ? [`skipped: ${NO_CLUSTER}`] : faultsOfOutage(figures);
    problems += wrong.length;
    console.log(`${name}: ${wrong.length === 0 ? 'holds' : wrong.join('; ')} ${JSON.stringify(figures ?? {})}`);
  }
  return problems;
}
