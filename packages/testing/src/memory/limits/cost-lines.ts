import type { LimitScope } from '@holdfast/contract';
import {
  type CostPlace,
  type CostRequest,
  leaveCostLine,
  type RateState,
  waitInCostLine,
  yieldsToCostLine,
} from '@holdfast/contract/internal';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import { isOfGroup } from './admission.js';

export type Level = Extract<LimitScope['kind'], 'queue' | 'group'>;

/** The places of costly jobs, for each queue and group. See `cost-line.ts` in the contract. */
export class CostLines {
  /** Counts the places that were given up, after which another claim may go. */
  moves = 0;
  readonly #table: JobTable;
  readonly #lines = new Map<string, CostPlace[]>();

  constructor(table: JobTable) {
    this.#table = table;
  }

  mustYield(job: MemoryJob, level: Level, namesKey: string | undefined, wallMs: number): boolean {
    const line = this.#lines.get(nameOf(job, level));
    return line !== undefined && yieldsToCostLine(line, requestOf(job, namesKey), this.#ratesOf(job, level), wallMs);
  }

  /** Call when a limit has turned the job down. */
  wait(job: MemoryJob, level: Level, namesKey: string | undefined, wallMs: number): void {
    const line = this.#lines.get(nameOf(job, level)) ?? [];
    waitInCostLine(line, requestOf(job, namesKey), this.#ratesOf(job, level), wallMs);
    if (line.length > 0) this.#lines.set(nameOf(job, level), line);
  }

  started(job: MemoryJob, namesKey: string | undefined): void {
    for (const level of ['queue', 'group'] as const) this.#leave(nameOf(job, level), namesKey, job.number);
  }

  /** Call when a claim finds no job in the queue. */
  leave(queue: string, namesKey: string | undefined): void {
    this.#leave(JSON.stringify([queue]), namesKey);
  }

  #leave(name: string, namesKey: string | undefined, job?: number): void {
    const line = this.#lines.get(name) ?? [];
    if (leaveCostLine(line, namesKey, job)) this.moves++;
    if (line.length === 0) this.#lines.delete(name);
  }

  #ratesOf(job: MemoryJob, level: Level): RateState[] {
    const { settings, usage } = this.#table;
    return settings.scopesOf(job).flatMap((scope) => {
      const { rate } = settings.boundsOf(scope);
      return rate && isOfGroup(scope) === (level === 'group') ? { rate, starts: usage.starts(scope) } : [];
    });
  }
}

function nameOf({ shape, group }: MemoryJob, level: Level): string {
  return JSON.stringify(level === 'queue' ? [shape.queue] : [shape.queue, group]);
}

function requestOf({ number, shape, cost }: MemoryJob, namesKey: string | undefined): CostRequest {
  return { namesKey, job: number, priority: shape.priority, cost };
}
