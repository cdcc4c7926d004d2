import type {
  ActionOrigin,
  ActionOutcome,
  JobDetail,
  LeaseRow,
  Page,
  QueuePause,
  Selection,
  StorageReport,
  StoreMetrics,
} from '@holdfast/contract';
import type {
  Cancellable,
  ClaimedJob,
  CloneResult,
  Done,
  EngineAck,
  EngineClaim,
  EngineClone,
  EngineExtend,
  EngineFail,
  EngineJob,
  EngineJobs,
  EngineNote,
  EnginePause,
  EngineRelease,
  EnqueueResult,
  JobAction,
  PlanPart,
  SettleDone,
} from '../../../src/log-store/engine/engine-calls.js';
import type { WritableEngine } from '../../../src/log-store/host/store-call-handlers.js';
import { listedJobs } from './listed-jobs.js';

/**
 * An engine without jobs that logs its calls and returns canned results at the end of each turn. It shows what passes
 * between client and engine, which a real engine would hide. It implements only the calls that tests make.
 */
export class FakeEngine implements Partial<WritableEngine> {
  readonly storeTag: string;
  readonly calls: string[] = [];
  readonly enqueued: EngineJob[] = [];
  /** The callbacks of pending claims. */
  readonly claims: Done<readonly ClaimedJob[]>[] = [];
  /** While true, enqueues do not complete. */
  holding = false;
  /** Called on every enqueue. */
  onEnqueue: () => void = () => {};

  full: string | undefined;
  latestSyncMs: number | undefined;
  #due: (() => void)[] = [];
  #nextId = 1;

  constructor(storeTag = 'abcde') {
    this.storeTag = storeTag;
  }

  enqueue(columns: EngineJobs, done: Done<EnqueueResult>): void {
    const jobs = listedJobs(columns);
    this.calls.push(
      `enqueue ${jobs.length}${columns.requests === undefined ? '' : ` as ${columns.requests.ids.text}`}`,
    );
    this.enqueued.push(...jobs);
    this.onEnqueue();
    const firstId = this.#nextId;
    this.#nextId += jobs.length;
    const scheduled = Uint8Array.from(jobs, ({ delayMs }) => (delayMs === undefined ? 0 : 1));
    if (!this.holding) this.#due.push(() => done(undefined, { firstId, scheduled }));
  }

  claim(request: EngineClaim, done: Done<readonly ClaimedJob[]>): Cancellable {
    this.calls.push(`claim ${request.limit}`);
    this.claims.push(done);
    return {
      cancel: () => {
        this.calls.push('cancel');
        this.claims.splice(this.claims.indexOf(done), 1);
        this.#due.push(() => done(undefined, []));
      },
    };
  }

  ack(items: readonly EngineAck[], done: SettleDone): void {
    this.#settle('ack', items, done);
  }

  fail(items: readonly EngineFail[], done: SettleDone): void {
    this.#settle('fail', items, done);
  }

  release(items: readonly EngineRelease[], done: SettleDone): void {
    this.#settle('release', items, done);
  }

  releaseOwnLeases(): void {
    this.calls.push('release leases');
  }

  extend(items: readonly EngineExtend[], done: SettleDone): void {
    this.#settle('extend', items, done);
  }

  note(items: readonly EngineNote[], done: SettleDone): void {
    this.#settle('note', items, done);
  }

  act(action: JobAction, _selection: Selection, _by: ActionOrigin, done: Done<ActionOutcome>): void {
    const more = action.kind === 'reprioritise' ? [action.priority] : action.kind === 'transfer' ? [action.queue] : [];
    this.calls.push([action.kind, ...more].join(' '));
    this.#due.push(() => done(undefined, { matched: 0, done: 0, skipped: {} }));
  }

  clone({ id, payload }: EngineClone, done: Done<CloneResult>): void {
    this.calls.push(`clone ${id} ${String(payload)}`);
    this.#due.push(() => done(undefined, { id: payload === 'unknown' ? undefined : 35 }));
  }

  pause({ queue, forMs }: EnginePause, done: Done<QueuePause>): void {
    this.calls.push(`pause ${queue} ${forMs}`);
    this.#due.push(() => done(undefined, { sinceMs: 1, actor: 'olga' }));
  }

  resume({ queue }: Omit<EnginePause, 'forMs'>, done: Done<boolean>): void {
    this.calls.push(`resume ${queue}`);
    this.#due.push(() => done(undefined, false));
  }

  queues(): never[] {
    this.calls.push('queues');
    return [];
  }

  namedQueues(): never[] {
    this.calls.push('namedQueues');
    return [];
  }

  job(): JobDetail | undefined {
    return undefined;
  }

  browse(): Page<never> {
    this.calls.push('browse');
    return { rows: [], total: { value: 0, relation: 'exact' } };
  }

  plan(): PlanPart {
    this.calls.push('plan');
    return { asOf: '0.0.0', states: {}, queues: [], samples: [], scanned: 0 };
  }

  leases(): LeaseRow[] {
    return [];
  }

  metrics(): StoreMetrics {
    const totals = {
      enqueued: 0,
      claimed: 0,
      completed: 0,
      failed: 0,
      dead: 0,
      leaseExpiries: 0,
      commits: 0,
      bytesWritten: 0,
    };
    return { stepMs: 1000, syncLatency: [], commits: [], totals, engineStallMsMax: 0 };
  }

  storage(): StorageReport {
    throw new TypeError('this fake keeps nothing');
  }

  expireLeases(): void {
    this.calls.push('expire');
  }

  catchUp(): void {}

  endTurn(): void {
    const due = this.#due;
    this.#due = [];
    for (const result of due) result();
  }

  close(done: () => void): void {
    this.calls.push('close');
    this.endTurn();
    for (const claim of this.claims.splice(0)) claim(undefined, []);
    done();
  }

  /** An id from another store arrives as 0. */
  #settle(word: string, items: readonly { readonly id: number }[], done: SettleDone): void {
    this.calls.push(`${word} ${items.length}`);
    this.#due.push(() =>
      done(
        undefined,
        items.map(({ id }) => (id === 0 ? 'missing' : 'ok')),
      ),
    );
  }
}
