import type { JobStore } from '@holdfast/contract';
import { makeOrder } from '../../load/order.js';
import { chosenDatabases, DATABASE_OPTIONS, type Database, withStore } from '../../runner/databases.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { CostMeter, type JobCosts } from './job-costs.js';

const QUEUE = 'bench';
const CLAIM_LOOPS = 4;
const CLAIM_JOBS = 500;

interface Sample {
  readonly server: string;
  readonly operation: string;
  readonly jobsPerSecond: number;
  /** Measured only on PostgreSQL. */
  readonly costs: JobCosts | undefined;
}

export const suite = defineSuite({
  summary: 'Bulk enqueue and drain rates of the SQL stores, and the cost of a job.',
  options: {
    jobs: { default: 20_000, help: 'jobs per round' },
    batch: { default: 1000, help: 'jobs per enqueue call' },
    rounds: { default: 3, help: 'rounds to run' },
    ...DATABASE_OPTIONS,
  },
  async run(options, { save }) {
    const samples: Sample[] = [];
    for (let round = 1; round <= options.rounds; round++) {
      progress(`round ${round} of ${options.rounds}`);
      for (const server of chosenDatabases(options)) {
        samples.push(...(await withStore(server, (store) => measure(server, store, options.jobs, options.batch))));
      }
      save({ samples });
    }
    return report(samples);
  },
});

async function measure(database: Database, store: JobStore, jobs: number, batch: number): Promise<Sample[]> {
  const server = await database.version();
  const meter = database.kind === 'postgres' ? await CostMeter.connect(database.url) : undefined;
  const sample = async (operation: string, work: () => Promise<void>): Promise<Sample> => {
    const stopMeter = await meter?.start(jobs);
    const startMs = performance.now();
    await work();
    const jobsPerSecond = (jobs * 1000) / (performance.now() - startMs);
    return { server, operation, jobsPerSecond, costs: await stopMeter?.() };
  };
  try {
    return [
      await sample('enqueue', () => enqueue(store, jobs, batch)),
      await sample('claim + ack', () => drain(store)),
    ];
  } finally {
    await meter?.close();
  }
}

async function enqueue(store: JobStore, jobs: number, batch: number): Promise<void> {
  const job = { queue: QUEUE, name: 'noop', payload: JSON.stringify(makeOrder(0)) };
  for (let left = jobs; left > 0; left -= batch) {
    await store.enqueue(Array.from({ length: Math.min(batch, left) }, () => ({ ...job })));
  }
}

async function drain(store: JobStore): Promise<void> {
  const claim = () => store.claim({ queues: [QUEUE], limit: CLAIM_JOBS, leaseMs: 60_000, worker: 'bench' });
  const loop = async () => {
    for (let jobs = await claim(); jobs.length > 0; jobs = await claim()) {
      await store.ack(jobs.map(({ id, token }) => ({ id, token })));
    }
  };
  await Promise.all(Array.from({ length: CLAIM_LOOPS }, loop));
}

function report(samples: readonly Sample[]): string[] {
  const labelOf = ({ server, operation }: Sample) => `${server}, ${operation}`;
  const rows = [...new Set(samples.map(labelOf))].map((label) => {
    const cell = (read: (sample: Sample) => number | undefined, digits: number) => {
      const values = samples.flatMap((sample) => (labelOf(sample) === label ? (read(sample) ?? []) : []));
      return values.length === 0 ? '–' : median(values).toLocaleString('en-US', { maximumFractionDigits: digits });
    };
    return [
      label,
      cell(({ jobsPerSecond }) => jobsPerSecond, 0),
      cell(({ costs }) => costs?.application, 1),
      cell(({ costs }) => costs?.server, 1),
      cell(({ costs }) => costs?.walBytes, 0),
    ];
  });
  return markdownTable(['median', 'jobs/s', 'application µs/job', 'server µs/job', 'WAL bytes/job'], rows);
}
