import type { JobDetail } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import type { ClaimedJob } from '../../../src/log-store/engine/engine-calls.js';
import type { Loss } from '../sim-world.js';
import type { ViewedJob } from '../store-view.js';
import { delivered } from './delivery-check.js';
import { ERROR } from './facts-check.js';
import { Checks, type Invariant, InvariantViolation } from './invariants.js';
import type { JobSpec } from './known-job.js';
import { Ledger } from './ledger.js';
import { adoptReopened, checkReopened, type Reopened } from './reopen-check.js';
import { checkAction, leasesExpired, settled } from './settle-check.js';

const WALL_MS = 1_000_000;
const SPEC: JobSpec = {
  queue: 'mail',
  name: 'send',
  priority: 0,
  maxAttempts: 2,
  payload: '"1"',
  levels: 0,
  meta: undefined,
  runAtMs: WALL_MS,
  expiresAtMs: undefined,
  isDelayed: false,
};
const BACKOFF = { kind: 'fixed', baseMs: 700, maxMs: 700, jitter: 'none' } as const;

/** Builds a history step by step. The first step that violates an invariant throws. */
class History {
  readonly ledger = new Ledger(new Checks());
  /** What an open finds besides the rows. */
  readonly details = new Map<number, Partial<JobDetail>>();
  seq = 1;
  monotonicMs = 0;
  wallMs = WALL_MS;

  get at() {
    return { wallMs: this.wallMs, monotonicMs: this.monotonicMs, seq: this.seq };
  }

  enqueue(id: number, spec: Partial<JobSpec> = {}): this {
    const open = this.ledger.enqueueBegins([{ ...SPEC, payload: `"${id}"`, ...spec }]);
    this.ledger.becameDurable(this.seq);
    this.ledger.enqueueConfirmed(open, id, this.seq);
    return this;
  }

  deliver(id: number, token: number, attempt: number, job: Partial<ClaimedJob> = {}): this {
    const { queue, name, priority, maxAttempts } = SPEC;
    const shape = { queue, name, priority, maxAttempts, backoff: BACKOFF, levels: SPEC.levels };
    const claimed = { id, token, attempt, shape, payload: `"${id}"`, enqueuedAtMs: WALL_MS, extras: undefined, ...job };
    this.seq++;
    delivered(this.ledger, claimed, 1000, this.at);
    return this;
  }

  settle(id: number, token: number, kind: 'ack' | 'release' | 'dead', result: 'ok' | 'stale' = 'ok'): this {
    const call =
      kind === 'ack'
        ? { kind }
        : kind === 'release'
          ? { kind, delayMs: 0 }
          : // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
            { kind: 'fail' as const, then: 'dead' as const };
    this.seq++;
    settled(this.ledger, id, token, call, result, this.at);
    return this;
  }

  note(id: number, progressAttempt: number): this {
    const { runMeta } = this.ledger.jobs.get(id)!;
    runMeta.end(runMeta.begin({ progressAttempt }), ++this.seq);
    return this;
  }

  showing(id: number, detail: Partial<JobDetail>): this {
    this.details.set(id, detail);
    return this;
  }

  cancel(id: number): this {
    const job = this.ledger.jobs.get(id)!;
    this.ledger.begin(job, 'cancel');
    this.ledger.becameDurable(++this.seq);
    checkAction(this.ledger, job, 'cancel', 1, undefined, this.at);
    this.seq++;
    return this;
  }

  durable(): this {
    this.ledger.becameDurable(this.seq);
    return this;
  }

  found(jobs: readonly (Partial<ViewedJob> & { readonly id: number })[], loss: Loss, foundSeq = this.seq): Reopened {
    const rows = jobs.map((job): [number, ViewedJob] => [job.id, { ...row(job.id), ...job }]);
    const view = {
      jobs: new Map(rows),
      pauses: new Map(),
      commits: { entries: [], jobIds: [] },
      foundSeq,
      recovery: 'unclean' as const,
      isTorn: false,
      text: '',
    };
    const detailOf = (id: number) => this.details.get(id) as JobDetail | undefined;
    return { view, loss, latestWallMs: this.wallMs, payloadOf: (id) => `"${id}"`, detailOf, wasEarlierFormat: false };
  }

  reopen(
    jobs: readonly (Partial<ViewedJob> & { readonly id: number })[],
    loss: Loss = 'kept',
    foundSeq?: number,
  ): this {
    checkReopened(this.ledger, this.found(jobs, loss, foundSeq));
    return this;
  }
}

function row(id: number): ViewedJob {
  const { queue, name, priority, maxAttempts, runAtMs } = SPEC;
  const times = { enqueuedAtMs: WALL_MS, runAtMs, updatedAtMs: WALL_MS };
  const payloadBytes = Buffer.byteLength(`"${id}"`);
  return {
    id,
    queue,
    name,
    priority,
    maxAttempts,
    payloadBytes,
    attempts: 0,
    shown: 'ready',
    state: 'waiting',
    ...times,
  };
}

function violated(history: () => unknown): Invariant | undefined {
  try {
    history();
    return undefined;
  } catch (error) {
    if (error instanceof InvariantViolation) return error.invariant;
    throw error;
  }
}

const COMPLETED = { id: 1, state: 'completed', shown: 'completed', attempts: 1 } as const;

/** A minimal violating history for each invariant that is checked from histories. */
const WRONG: readonly (readonly [Invariant, string, (history: History) => unknown])[] = [
  ['no loss', 'a confirmed job is missing', (history) => history.enqueue(1).reopen([])],
  [
    'no phantom',
    'a job exists that was never enqueued',
    (history) => history.enqueue(1).reopen([{ id: 1 }, { id: 2 }]),
  ],
  [
    'no phantom',
    'a job is delivered with the wrong payload',
    (history) => history.enqueue(1).deliver(1, 1, 1, { payload: '"2"' }),
  ],
  [
    'no phantom',
    'a job is delivered with the wrong priority',
    (history) => history.enqueue(1, { priority: 2 }).deliver(1, 1, 1),
  ],
  [
    'durable before visible',
    'a job runs before its enqueue is confirmed',
    (history) => {
      history.ledger.enqueueBegins([{ ...SPEC, payload: '"1"' }]);
      history.deliver(1, 1, 1);
    },
  ],
  [
    'ack is final',
    'an acked job is delivered',
    (history) => history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'ack').deliver(1, 2, 2),
  ],
  [
    'ack is final',
    'an acked job is waiting again after a kill',
    (history) =>
      history
        .enqueue(1)
        .deliver(1, 1, 1)
        .settle(1, 1, 'ack')
        .reopen([{ id: 1, attempts: 1 }]),
  ],
  [
    'no phantom',
    'a job is delivered without its meta',
    (history) => history.enqueue(1, { meta: { retryForMs: 2000 } }).deliver(1, 1, 1),
  ],
  [
    'facts persist',
    'a job is delivered without its runMeta',
    (history) => history.enqueue(1).deliver(1, 1, 1).note(1, 7).settle(1, 1, 'release').deliver(1, 2, 1),
  ],
  [
    'facts persist',
    'a kill restores an older runMeta',
    (history) =>
      history
        .enqueue(1)
        .deliver(1, 1, 1)
        .note(1, 7)
        .note(1, 8)
        .showing(1, { runMeta: { progressAttempt: 7 } })
        .reopen([{ id: 1, attempts: 1 }]),
  ],
  [
    'facts persist',
    'the error of a dead job has lost its details',
    (history) => {
      const error = { class: ERROR.class, message: ERROR.message };
      const attemptLog = [{ attempt: 1, worker: 'one', startedAtMs: WALL_MS, outcome: 'failed', error }] as const;
      history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'dead').showing(1, { state: 'dead', attemptLog });
      history.reopen([{ id: 1, state: 'dead', attempts: 1 }]);
    },
  ],
  ['fencing', 'a job has two leases', (history) => history.enqueue(1).deliver(1, 1, 1).deliver(1, 2, 2)],
  [
    'fencing',
    'a stale token is accepted for an ack',
    (history) => history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'release').deliver(1, 2, 1).settle(1, 1, 'ack'),
  ],
  ['token order', 'a token is reused', (history) => history.enqueue(1).enqueue(2).deliver(1, 5, 1).deliver(2, 5, 1)],
  ['ids', 'an ID is reused', (history) => history.enqueue(2).enqueue(1)],
  ['attempts', 'an attempt number is skipped', (history) => history.enqueue(1).deliver(1, 1, 2)],
  [
    'attempts',
    'a kill loses an attempt',
    (history) =>
      history
        .enqueue(1)
        .deliver(1, 1, 1)
        .reopen([{ id: 1, attempts: 0 }]),
  ],
  [
    'dead only at max',
    'a dead job runs',
    (history) => history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'dead').deliver(1, 2, 2),
  ],
  [
    'dead only at max',
    'a job is dead before its last attempt',
    (history) => history.enqueue(1).reopen([{ id: 1, state: 'dead', shown: 'dead' }]),
  ],
  [
    'repeats have a reason',
    'a job runs again for no reason',
    (history) => {
      history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'release').deliver(1, 2, 1);
      history.ledger.jobs.get(1)!.change(3, 'waiting', 1);
      history.deliver(1, 3, 2);
    },
  ],
  [
    'only power loss rolls back',
    'a kill rolls back a confirmed call',
    (history) =>
      history
        .enqueue(1)
        .deliver(1, 1, 1)
        .reopen([{ id: 1 }], 'kept', 1),
  ],
  [
    'one job per key',
    'a repeated request returns a different job',
    (history) => {
      const request = { id: 'request 1', specs: [SPEC], firstWallMs: 0, firstId: 1 };
      history.enqueue(1).ledger.requestRepeated(request, 2);
    },
  ],
  ['order', 'a job overtakes an older one', (history) => history.enqueue(1).enqueue(2).deliver(2, 1, 1)],
  [
    'delay',
    'a job starts before its delay has elapsed',
    (history) => history.enqueue(1, { isDelayed: true, runAtMs: WALL_MS + 5 }).deliver(1, 1, 1),
  ],
  [
    'delay',
    'a job starts after it has expired',
    (history) => history.enqueue(1, { expiresAtMs: WALL_MS }).deliver(1, 1, 1),
  ],
  ['lease time', 'a lease ends early', (history) => history.enqueue(1).deliver(1, 1, 1).settle(1, 1, 'ack', 'stale')],
  [
    'committed prefix',
    'a durable commit is missing',
    (history) => {
      history.seq = 9;
      history.enqueue(1).reopen([], 'unsynced', 3);
    },
  ],
  [
    'committed prefix',
    'only half of an enqueue is stored',
    (history) => {
      history.ledger.enqueueBegins([SPEC, { ...SPEC, payload: '"2"' }]);
      history.reopen([{ id: 1 }]);
    },
  ],
  [
    'accurate errors',
    'a rejected job appears',
    (history) => {
      history.ledger.enqueueFailed(history.ledger.enqueueBegins([SPEC]), 'rejected');
      history.reopen([{ id: 1 }]);
    },
  ],
  [
    'accurate errors',
    'a job first appears on the second open',
    (history) => {
      history.ledger.enqueueFailed(history.ledger.enqueueBegins([SPEC]), 'unknown');
      adoptReopened(history.ledger, history.found([], 'kept'));
      history.reopen([{ id: 1 }]);
    },
  ],
  ['accurate errors', 'a job is completed without an ack', (history) => history.enqueue(1).reopen([COMPLETED])],
  ['actions persist', 'a cancelled job runs', (history) => history.enqueue(1).cancel(1).deliver(1, 1, 1)],
  [
    'actions persist',
    'a cancelled job reappears',
    (history) =>
      history
        .enqueue(1)
        .cancel(1)
        .reopen([{ id: 1 }]),
  ],
  [
    'actions persist',
    'a paused queue delivers a job',
    (history) => {
      history.ledger.paused.set('mail', { untilMs: undefined });
      history.enqueue(1).deliver(1, 1, 1);
    },
  ],
  [
    'actions persist',
    'a pause is lost',
    (history) => {
      history.ledger.paused.set('mail', { untilMs: undefined });
      history.reopen([]);
    },
  ],
];

describe("the simulator's checker", () => {
  it.each(WRONG)('reports "%s" when %s', (invariant, _, history) => {
    expect(violated(() => history(new History()))).toBe(invariant);
  });

  it('accepts a correct history', () => {
    const history = new History().enqueue(1).enqueue(2).deliver(1, 1, 1).settle(1, 1, 'ack').deliver(2, 2, 1);
    history.monotonicMs = 1000;
    expect(leasesExpired(history.ledger, history.monotonicMs, history.at)).toBe(1);
    history.wallMs += 700;
    history.deliver(2, 3, 2).settle(2, 2, 'ack', 'stale').settle(2, 3, 'ack');
    const both = [COMPLETED, { ...COMPLETED, id: 2, attempts: 2 }];
    expect(violated(() => history.reopen(both))).toBeUndefined();
  });

  it('allows a job of an unconfirmed enqueue to be missing only once it has expired', () => {
    const history = new History();
    const late = { ...SPEC, payload: '"2"', expiresAtMs: WALL_MS + 500 };
    history.ledger.enqueueBegins([{ ...SPEC, payload: '"1"' }, late]);
    expect(violated(() => history.reopen([{ id: 1 }]))).toBe('committed prefix');
    history.wallMs += 500;
    expect(violated(() => history.reopen([{ id: 1 }]))).toBeUndefined();
    expect(violated(() => history.reopen([{ id: 2 }]))).toBe('committed prefix');
  });

  it('allows a power failure to roll back only unsynced commits', () => {
    const history = new History().enqueue(1).deliver(1, 1, 1).settle(1, 1, 'ack');
    expect(violated(() => history.reopen([{ id: 1 }], 'unsynced', 1))).toBeUndefined();
    expect(violated(() => history.reopen([{ id: 1, attempts: 1 }], 'unsynced', 2))).toBeUndefined();
    expect(violated(() => history.durable().reopen([{ id: 1, attempts: 1 }], 'unsynced'))).toBe('ack is final');
  });

  it("ignores an action's result once its sequence numbers have been reused", () => {
    const history = new History().enqueue(1).durable().deliver(1, 1, 1);
    const { ledger } = history;
    const job = ledger.jobs.get(1)!;
    ledger.begin(job, 'reprioritise');
    const leased = { state: 'leased', attempts: 1, priority: 0, runAtMs: WALL_MS } as JobDetail;
    checkAction(ledger, job, 'reprioritise', 0, leased, history.at);
    const { seq } = history;
    expect(violated(() => history.reopen([{ id: 1 }], 'unsynced', seq - 1))).toBeUndefined();
    ledger.rollBackAfter(seq - 1);
    // The open after the power failure wrote a commit of its own and was then killed.
    expect(violated(() => history.reopen([{ id: 1 }], 'kept', seq))).toBeUndefined();
  });
});
