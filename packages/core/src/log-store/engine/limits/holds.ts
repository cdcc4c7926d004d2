import type { Clock, Hold, LimitScope } from '@holdfast/contract';
import { holdEndMs, holdScope } from '@holdfast/contract/internal';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Usage } from '../../state/limits/scope-rules.js';
import { scopeGroup, usageItemBytes } from '../../state/records/usage-record.js';
import type { Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { Applied, Done } from '../engine-calls.js';
import type { UsageWriter } from './usage-writer.js';

export interface HoldParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly usageWriter: UsageWriter;
  readonly clock: Clock;
}

/** Sets and clears the holds that handlers request with `RateLimited`. */
export class Holds {
  readonly #parts: HoldParts;

  constructor(parts: HoldParts) {
    this.#parts = parts;
  }

  /** Holds the scope of a job that is released at `nowMs`. A hold can only grow. */
  hold(slot: number, { forMs, limiter }: Hold, nowMs: number): void {
    const { table } = this.#parts;
    const { queue } = table.shapeOf(slot).lane;
    const listed = [...(queue.limits?.sharedLimiters ?? []), ...(queue.limits?.perGroupLimiters ?? [])];
    const job = { queue: queue.name, group: table.groups.keyOfJob(slot) };
    const scope = holdScope(
      job,
      listed.find(({ name }) => name === limiter),
    );
    const untilMs = nowMs + Math.ceil(forMs);
    const known = table.usage.find(scope);
    if (untilMs <= Math.max(nowMs, known === undefined ? 0 : holdEndMs(known, nowMs))) return;
    this.#set(table.usage.usageFor(table.limits.rulesFor(scope), scopeGroup(scope)), nowMs, untilMs);
  }

  clear(scope: LimitScope, done: Done<boolean>, applied?: Applied<boolean>): void {
    const { table, commits, diskBudget, clock } = this.#parts;
    const usage = table.usage.find(scope);
    const isHeld = usage !== undefined && usage.heldUntilMs > clock.now();
    if (isHeld && usageItemBytes({ scope, change: 'hold', heldUntilMs: 0 }) > diskBudget.bytesFor('upkeep')) {
      const rejection = diskBudget.rejection();
      commits.completeWhenWritten({ finish: (failure) => done(failure ?? rejection, undefined) });
      return;
    }
    if (isHeld) this.#set(usage, 0, 0);
    applied?.(isHeld);
    commits.completeWhenAllDurable({
      seq: 0,
      bytes: 0,
      durable: () => {},
      finish: (error) => done(error, error === undefined ? isHeld : undefined),
    });
  }

  #set(usage: Usage, heldAtMs: number, heldUntilMs: number): void {
    this.#parts.usageWriter.hold(usage, heldAtMs, heldUntilMs);
    this.#parts.table.recheckScope(usage.rules, usage.key);
  }
}
