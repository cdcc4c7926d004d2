import { BackgroundTasks, checkedRetention, DEFAULT_RETENTION, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { LimitRules } from '../limits/limit-rules.js';
import { BATCH_ROWS } from '../rows/counts.js';
import type { Queries, SqlDatabase } from '../statements.js';
import type { DueWorkRow, OldestEndedRow } from './maintenance-statements.js';
import { Sweep } from './sweep.js';
import { SweepStages } from './sweep-stages.js';

afterEach(() => {
  vi.useRealTimers();
});

const OPTIONS = {
  stages: new SweepStages(new BackgroundTasks()),
  retention: { cached: DEFAULT_RETENTION, current: async () => DEFAULT_RETENTION },
  rules: { current: async () => new LimitRules(null, []) },
  ready: () => {},
};
const NOTHING_DUE: DueWorkRow = {
  at_ms: 1_700_000_000_000,
  due_in_ms: null,
  lease_ends_in_ms: null,
  job_expires_in_ms: null,
  to_fold: false,
};
const DAY_MS = 86_400_000;

/** A database with one completed job that is past its retention age. */
class OldJob implements SqlDatabase {
  isKept = true;
  isDown = false;

  async run(name: string): Promise<never[]> {
    if (this.isDown && name === 'beyondAge') throw new Error('the connection is lost');
    if (name === 'forget') this.isKept = false;
    return this.#rows(name) as never[];
  }

  async transaction<Result>(): Promise<Result> {
    throw new Error('This fake does not support transactions.');
  }

  #rows(name: string): readonly object[] {
    if (name === 'look') return [NOTHING_DUE];
    if (!this.isKept) return [];
    const { at_ms } = NOTHING_DUE;
    const head: OldestEndedRow = {
      queue_id: 1,
      name: 'mail',
      state: 'completed',
      ended_at_ms: at_ms - 2 * DAY_MS,
      count: 1,
      last_end: 1,
      running_totals: null,
      at_ms,
    };
    if (name === 'endedHeads') return [head];
    return name === 'beyondAge' ? [{ number: 1 }] : [];
  }
}

it('retries retention on the next sweep after a failure, even if nothing has changed', async () => {
  const database = new OldJob();
  const sweep = new Sweep({ database, ...OPTIONS });
  database.isDown = true;
  await sweep.runAll();
  expect(() => OPTIONS.stages.throwIfFailed()).toThrow('connection is lost');
  database.isDown = false;
  await sweep.runAll();
  expect(database.isKept).toBe(false);
});

it.each([
  ['promote', { due_in_ms: 0 }],
  ['expireJobs', { job_expires_in_ms: 0 }],
  ['overdueLeases', { lease_ends_in_ms: 0 }],
  ['takeKeyChecks', { has_key_checks: true }],
  ['correctedJobs', { has_corrections: true }],
])('does not report that %s has recovered while another process has locked its rows', async (statement, work) => {
  const tasks = new BackgroundTasks();
  tasks.logger = { log: vi.fn(), error: vi.fn() };
  let state = 'failing';
  const database = {
    async run(name) {
      if (name === statement && state === 'failing') throw new Error('no deletes');
      return name === 'look' ? [{ ...NOTHING_DUE, ...(state !== 'done' && work) }] : [];
    },
    transaction: (run) => run(database),
  };
  const sweep = new Sweep({ ...OPTIONS, database, stages: new SweepStages(tasks) });
  for (let sweeps = 0; sweeps < 3; sweeps++) await sweep.runDue();
  state = 'locked';
  await sweep.runDue();
  expect(tasks.failing).toMatchObject([{ message: 'no deletes' }]);
  state = 'done';
  await sweep.runDue();
  expect(tasks.failing).toEqual([]);
});

it.each([
  ['retention', 'forget', { count: 0 }, { count: 1 }],
  ['cleanup', 'forgetEvents', { is_blocked: true }, {}],
  ['job counting', 'fold', { is_blocked: true }, {}],
  ['bookkeeping', 'catchUp', { is_blocked: true }, {}],
])(
  'does not report that %s has recovered while another process has locked its rows',
  async (task, statement, ...rows) => {
    vi.useFakeTimers();
    onTestFinished(followFakeTimers());
    const tasks = new BackgroundTasks();
    tasks.logger = { log: vi.fn(), error: vi.fn() };
    const database = new OldJob();
    const run = database.run.bind(database);
    const result = vi.fn().mockRejectedValue(new Error('no deletes'));
    const due = [{ ...NOTHING_DUE, to_fold: true }] as never[];
    database.run = async (name) => (name === statement ? result() : name === 'look' ? due : run(name));
    const sweep = new Sweep({ ...OPTIONS, database, stages: new SweepStages(tasks) });
    const failingAfterSweep = async () => {
      vi.advanceTimersByTime(30_000);
      await sweep.runAll();
      return tasks.failing;
    };
    for (let sweeps = 0; sweeps < 3; sweeps++) await failingAfterSweep();
    result.mockResolvedValue([rows[0]]);
    expect(await failingAfterSweep()).toMatchObject([{ task, message: 'no deletes' }]);
    result.mockResolvedValue([rows[1]]);
    expect(await failingAfterSweep()).toEqual([]);
  },
);

it('does not loop over old jobs that are locked', async () => {
  const database = new OldJob();
  const run = database.run.bind(database);
  const held = Array.from({ length: BATCH_ROWS }, (_, number) => ({ number }));
  const find = vi.fn().mockResolvedValueOnce(held).mockResolvedValue([]);
  database.run = (name) => (name === 'beyondAge' ? find() : run(name));
  await new Sweep({ database, ...OPTIONS }).runAll();
  expect(find).toHaveBeenCalledOnce();
});

it('repeats retention for a spared old job only when another job can have reached its age', async () => {
  let { at_ms } = NOTHING_DUE;
  const findOld = vi.fn(() => []);
  const rows: Record<string, () => object[]> = {
    look: () => [{ ...NOTHING_DUE, at_ms }],
    endedHeads: () => [{ queue_id: 1, name: 'mail', state: 'dead', count: 1, ended_at_ms: 0, at_ms }],
    beyondAge: findOld,
  };
  const database = new OldJob();
  database.run = async (name) => (rows[name]?.() ?? []) as never[];
  const cached = checkedRetention({ dead: { ageMs: DAY_MS } });
  const sweep = new Sweep({ database, ...OPTIONS, retention: { cached, current: async () => cached } });
  for (; at_ms <= NOTHING_DUE.at_ms + 60_000; at_ms += 1000) await sweep.runAll();
  expect(findOld).toHaveBeenCalledTimes(2);
});

const BATCH_MS = 50;
const BATCHES = 40;

/** A database with a long backlog of one kind, during which a lease expires. */
class Backlog implements SqlDatabase {
  readonly done: string[] = [];
  isOverdue = false;
  readonly #kind: string;
  #left = BATCHES;

  /** @param kind the statement that processes a batch of the backlog */
  constructor(kind: string) {
    this.#kind = kind;
  }

  async run(name: string): Promise<never[]> {
    return (await this.#rows(name)) as never[];
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    return work(this);
  }

  async #rows(name: string): Promise<readonly object[]> {
    const isLeft = this.#left > 0;
    const { at_ms } = NOTHING_DUE;
    if (name === 'look') {
      const [due_in_ms, job_expires_in_ms] = ['promote', 'expireJobs'].map((of) =>
        isLeft && this.#kind === of ? 0 : null,
      );
      return [
        { ...NOTHING_DUE, to_fold: true, due_in_ms, job_expires_in_ms, lease_ends_in_ms: this.isOverdue ? 0 : null },
      ];
    }
    if (name === 'endedHeads')
      return [{ queue_id: 1, name: 'mail', state: 'cancelled', count: 30_000, ended_at_ms: at_ms, at_ms }];
    if (name === 'overdueLeases' && this.isOverdue) {
      this.isOverdue = false;
      this.done.push(name);
    }
    if (name === 'beyondCount' && this.#kind === 'forget' && isLeft) {
      return Array.from({ length: BATCH_ROWS }, (_, number) => ({ number }));
    }
    return name === this.#kind && isLeft ? this.#batch(name) : [];
  }

  async #batch(name: string): Promise<readonly object[]> {
    await vi.advanceTimersByTimeAsync(BATCH_MS);
    this.#left--;
    this.done.push(name);
    if (this.#left === BATCHES / 2) this.isOverdue = true;
    const more = this.#left > 0;
    return name === 'expireJobs'
      ? Array.from({ length: more ? BATCH_ROWS : 1 }, () => ({}))
      : [{ more, queue_id: 1, count: more ? BATCH_ROWS : 1 }];
  }
}

it.each(['forget', 'forgetEvents', 'forgetRequests', 'fold', 'catchUp', 'promote', 'expireJobs'])(
  'ends an overdue lease during a backlog of %s, and then finishes the backlog',
  async (kind) => {
    vi.useFakeTimers();
    onTestFinished(followFakeTimers());
    const database = new Backlog(kind);
    await new Sweep({ database, ...OPTIONS }).runAll();
    expect(database.done.filter((name) => name === kind)).toHaveLength(BATCHES);
    expect(database.done.indexOf('overdueLeases')).toBeGreaterThan(BATCHES / 2 - 1);
    // The lease ends within a few batches.
    expect(database.done.indexOf('overdueLeases')).toBeLessThan(BATCHES / 2 + 4);
  },
);
