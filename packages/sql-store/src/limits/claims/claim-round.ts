import { hash } from 'node:crypto';
import { type CheckedClaim, namesKeyOf, realTime } from '@holdfast/contract/internal';
import { runLast } from '../../connection/pipeline.js';
import { inClaimOrder } from '../../leases/queue-heads.js';
import type { LaneJobRow, NamedGroup } from '../../rows/limit-rows.js';
import type { QueueHeadRow } from '../../rows/queue-rows.js';
import type { ClaimRow, Queries } from '../../statements.js';
import type { LimitRules } from '../limit-rules.js';
import { ScopeTable } from '../scope-table.js';
import type { ScopeUse } from '../scope-use.js';
import type { LaneTable } from './lane-table.js';
import { QueueOffers } from './queue-offers.js';
import { ReadAhead } from './read-ahead.js';

export interface LimitedClaim extends Pick<CheckedClaim, 'queues' | 'names' | 'limit' | 'leaseMs' | 'worker'> {
  /** The claim takes no job that sorts after this one, which belongs to a queue that it has left out. */
  readonly before: QueueHeadRow | undefined;
}

interface QueueOutcome {
  readonly id: number;
  readonly name: string;
  readonly isInLine: boolean;
  readonly hasLimitedGroup: boolean;
  /** When a waiting claim should retry, on the clock of `realTime.monotonicMs()`. Infinity if only a change helps. */
  readonly retryAtMs: number;
}

export interface RoundOutcome {
  readonly rows: readonly ClaimRow[];
  readonly queues: readonly QueueOutcome[];
  /** A line has moved, so a queue or claim that waits in it may be able to run. */
  readonly hasMovedLines: boolean;
}

/** The number of lanes of each queue that a claim expects to use. */
export function expectedLanes({ queues, limit }: LimitedClaim, rules: LimitRules): number {
  const bounds = queues.map((queue) => rules.queue(queue).concurrency ?? limit);
  return Math.min(Math.ceil(limit / queues.length), Math.max(...bounds));
}

/** The part of a claim that runs under its locks. It chooses one job at a time, and leases them all at the end. */
export class ClaimRound {
  readonly #queries: Queries;
  readonly #claim: LimitedClaim;
  readonly #rules: LimitRules;
  readonly #lanes: LaneTable;
  readonly #scopes: ScopeTable;
  readonly #reader: ReadAhead;
  readonly #queues: readonly QueueOffers[];

  constructor(
    queries: Queries,
    rules: LimitRules,
    lanes: LaneTable,
    claim: LimitedClaim,
    isContested: (queue: string) => boolean,
  ) {
    this.#queries = queries;
    this.#claim = claim;
    this.#rules = rules;
    this.#lanes = lanes;
    this.#scopes = new ScopeTable(queries, rules, 'limited');
    this.#reader = new ReadAhead(queries, rules, this.#scopes, claim.names ?? null);
    const claimed = new Set(claim.queues);
    // Hashed, because lines store it and a claim can have many names.
    const names = namesKeyOf(claim.names);
    const key = names && hash('sha256', names, 'base64');
    this.#queues = lanes.queues
      .filter(({ queue }) => claimed.has(queue.name))
      .map((queue) => new QueueOffers(queue, rules, this.#scopes, { key, isContested: isContested(queue.queue.name) }));
  }

  /** Must be the last use of the transaction. */
  async run(expectsJobs: boolean): Promise<RoundOutcome> {
    const { leaseMs, worker } = this.#claim;
    const readAtMs = realTime.monotonicMs();
    await this.#reader.begin(this.#queues, expectedLanes(this.#claim, this.#rules), expectsJobs);
    const numbers = await this.#choose();
    const { nowMs, startsAtMs } = this.#scopes;
    for (const queue of this.#queues) queue.places.endClaim(nowMs);
    const moved = this.#scopes.all.filter(hasMovedLine);
    await this.#lanes.save(this.#queries, { scopes: this.#scopes.changedRows(), wakeups: moved.flatMap(groupsInLine) });
    const rows =
      numbers.length === 0 ? [] : await runLast(this.#queries, 'leaseJobs', [numbers, startsAtMs, leaseMs, worker]);
    const queues = this.#queues.map(({ lanes, name, isInLine, hasLimitedGroup, retryAtMs }) => {
      return { id: lanes.queue.id, name, isInLine, hasLimitedGroup, retryAtMs: readAtMs + retryAtMs - nowMs };
    });
    const hasMovedLines = moved.length > 0 || this.#scopes.all.some(({ hasMovedCostLine }) => hasMovedCostLine);
    return { rows, queues, hasMovedLines };
  }

  /** @returns the numbers of the jobs to lease, in order */
  async #choose(): Promise<number[]> {
    const { limit, before } = this.#claim;
    const numbers: number[] = [];
    // A queue that leaves a line can unblock one that was asked before it.
    for (let repeats = this.#queues.length; numbers.length < limit;) {
      const linesLeft = this.#linesLeft();
      const { best, unread } = this.#offers();
      if (unread.length > 0) await this.#reader.more(unread, Math.ceil((limit - numbers.length) / this.#queues.length));
      else if (this.#linesLeft() > linesLeft && --repeats > 0) continue;
      else if (best === undefined || (before !== undefined && inClaimOrder(best.job, before) > 0)) break;
      else {
        best.queue.take();
        numbers.push(best.job.number);
      }
    }
    return numbers;
  }

  #offers() {
    const unread: QueueOffers[] = [];
    let best: { readonly queue: QueueOffers; readonly job: LaneJobRow } | undefined;
    for (const queue of this.#queues) {
      const job = queue.next();
      if (job === 'unread') unread.push(queue);
      else if (job !== undefined && (best === undefined || inClaimOrder(job, best.job) < 0)) best = { queue, job };
    }
    return { best, unread };
  }

  #linesLeft(): number {
    return this.#queues.reduce((sum, { places }) => sum + places.linesLeft, 0);
  }
}

/** A queue that has a line to itself has nobody to notify. */
function hasMovedLine({ formerLine, line }: ScopeUse): boolean {
  const isShared = new Set([...formerLine, ...line]).size > 1;
  return isShared && line.length > 0 && JSON.stringify(formerLine) !== JSON.stringify(line);
}

/** The lanes that wait in the line of a `perGroup` limiter. */
function groupsInLine({ scope, line }: ScopeUse): NamedGroup[] {
  const group = scope.kind === 'limiter' ? scope.group : undefined;
  return group === undefined ? [] : line.map((queue) => ({ queue, group_key: group }));
}
