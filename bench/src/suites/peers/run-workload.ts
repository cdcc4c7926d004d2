import { writeSync } from 'node:fs';
import process from 'node:process';
import type { ServerAddress } from './compared-queue.js';
import { ENTRANTS } from './entrants.js';
import type { Figures } from './figures.js';
import { POSTGRES_ENQUEUES } from './queues/holdfast-enqueues.js';
import { WORKLOADS } from './workloads.js';

/** The process's only argument, as JSON. */
export interface RunRequest {
  readonly entrant: string;
  readonly workload: string;
  readonly scale: number;
  readonly directory: string;
  readonly server?: ServerAddress;
}

/** The process's output, as JSON. */
export interface RunResult {
  readonly version: string;
  readonly figures: Figures;
}

const order = JSON.parse(process.argv[2] ?? '{}') as RunRequest;
const entrant = [...ENTRANTS, ...Object.values(POSTGRES_ENQUEUES)].find(({ name }) => name === order.entrant);
const workload = WORKLOADS.find(({ name }) => name === order.workload);
if (entrant === undefined || workload === undefined) throw new Error('Usage: run-workload <request as JSON>');

const { directory, scale, server } = order;
const place = { directory, ...(server === undefined ? {} : { server }) };
const queue = await entrant.open(place);
const figures = await workload.run({ queue, entrant, scale, ...(server === undefined ? {} : { server }) });
await queue.close();
writeSync(1, `${JSON.stringify({ version: queue.version, figures } satisfies RunResult)}\n`);
// Some peers leave a timer or a connection open, which would keep the process alive.
process.exit(0);
