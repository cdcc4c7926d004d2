import process from 'node:process';
import { serverMicroseconds } from '../../runner/process-usage.js';
import type { ComparedQueue, ServerAddress } from './compared-queue.js';
import type { Entrant } from './entrant.js';
import type { FigureName, Figures } from './figures.js';

export interface WorkloadRun {
  readonly queue: ComparedQueue;
  readonly entrant: Entrant;
  readonly server?: ServerAddress;
  /** Multiplies durations and job counts. */
  readonly scale: number;
}

export interface Workload {
  readonly name: string;
  readonly title: string;
  /** The primary figures. The last one is plotted. */
  readonly compared: readonly FigureName[];
  run(run: WorkloadRun): Promise<Figures>;
}

/**
 * Starts measuring the CPU time of this process plus the server, in microseconds. The result is `undefined` if the
 * server's time is unknown.
 */
export function meterProcessor(server: ServerAddress | undefined): () => number | undefined {
  const before = microseconds(server);
  return () => {
    const after = microseconds(server);
    return before === undefined || after === undefined ? undefined : after - before;
  };
}

function microseconds(server: ServerAddress | undefined): number | undefined {
  const { user, system } = process.cpuUsage();
  if (server === undefined) return user + system;
  const ofServer = server.pid === undefined ? undefined : serverMicroseconds(server.pid);
  return ofServer === undefined ? undefined : user + system + ofServer;
}

/** @throws Error if the queue's job counts differ */
export async function expectCounts(queue: ComparedQueue, unfinished: number, failed = 0): Promise<void> {
  const counts = await queue.counts();
  if (counts.unfinished === unfinished && counts.failed === failed) return;
  throw new Error(
    `The queue holds ${counts.unfinished} unfinished and ${counts.failed} failed jobs, not ${unfinished} and ${failed}.`,
  );
}

export function perJob(microseconds: number | undefined, jobs: number): Figures {
  return microseconds === undefined ? {} : { cpuMicroseconds: microseconds / jobs };
}
