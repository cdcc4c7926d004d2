import type { JobId, JobStore } from '@holdfast/contract';
import { Queue } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import { expect, onTestFinished, vi } from 'vitest';
import { FLOW_TEST_TIMEOUT_MS, IS_FULL_SIZE } from '../flows/acceptance.js';
import { countJobs } from '../flows/deployment.js';
import type { ProofHarness, WorkerOpening } from '../proof/proof.js';
import { WorkerProcess } from '../proof/worker-process.js';
import { StreamView, words } from '../streams/stream-view.js';

/** The built file, even if this module runs from its source. */
const PROGRAM = new URL('../../dist/steps/worker-program.js', import.meta.url);
const RECEIVERS = IS_FULL_SIZE ? 100 : 20;
/** In each round, one message is sent for each receiver, and one process is killed. */
const ROUNDS = IS_FULL_SIZE ? 10 : 3;
const ROWS = IS_FULL_SIZE ? 100_000 : 2000;
const LAST_CHECKPOINT = 0.4 * ROWS;
const WITHIN = { timeout: FLOW_TEST_TIMEOUT_MS / 2, interval: 50 };
/** A kill costs an attempt, so only a handler ends a job. */
const RETRIES = { maxAttempts: null, backoff: { kind: 'fixed', baseMs: 10 } } as const;

/** Each kind of job has a queue with its name. */
type Kind = 'receive' | 'spawn' | 'loop' | 'insert' | 'answer';

export interface StepWorkerPlan {
  readonly opening: WorkerOpening;
  readonly queues: readonly Kind[];
  readonly concurrency: number;
  /** Where the process kills itself. */
  readonly death?:
    | `${'commit' | 'row'} ${number}`
    | 'after spawn'
    | 'before commit'
    | 'after commit'
    | 'in answer'
    | undefined;
}

/** Values that a process has seen, by subject. */
export type Report = Readonly<Record<string, unknown>>;

export interface Application {
  /** The URL of a module whose default export connects to `url`, and returns `{ connection, transaction }`. */
  readonly module: string;
  readonly url: string;
  readonly table: string;
}

/**
 * Each victim opens the store first, so it owns the log or leads the sweeps.
 * @param open Opens the same store as `opening`, in this process.
 */
export async function killStepWorkers(opening: WorkerOpening, open: () => Promise<JobStore>, seed: number) {
  const random = new SeededRandom(seed);
  const processes = new Processes(opening);
  const using = async <Result>(work: (store: JobStore) => Promise<Result>) => {
    const store = await open();
    return work(store).finally(() => store.close());
  };
  // Half of the receivers compete for the messages of a few keys.
  const mailboxes = Array.from({ length: RECEIVERS }, (_, index) =>
    index % 2 === 0 ? { key: String(Math.floor(index / 10)) } : undefined,
  );
  const [parent, loop, ...receivers] = await using((store) =>
    Promise.all([
      enqueue(store, 'spawn', ['a', 'b', 'c']),
      enqueue(store, 'loop', ROWS),
      ...mailboxes.map((mailbox) => enqueue(store, 'receive', { rounds: ROUNDS, ...mailbox })),
    ]),
  );
  await processes.start(['spawn'], 1, 'after spawn').ended;
  await processes.start(['loop'], 1, `row ${LAST_CHECKPOINT + 50}`).ended;
  const sent: string[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const victim = processes.start(['receive'], 8, `commit ${RECEIVERS + random.below(RECEIVERS)}`);
    await victim.isWorking;
    await using(async (store) => {
      const queue = new Queue('receive', { store });
      for (const [index, id] of receivers.entries()) {
        const requestId = `message ${sent.length}`;
        sent.push(requestId);
        await vi.waitFor(() => queue.send(mailboxes[index] ?? id, 'yes', requestId, { requestId }), WITHIN);
      }
      await victim.ended;
    });
  }
  processes.start(['spawn', 'loop', 'receive'], 1);
  processes.start(['receive'], 8);
  await using(async (store) => {
    await processes.finish(store, { jobs: RECEIVERS + 5, kills: ROUNDS + 2 });
    const received = await Promise.all(receivers.map((id) => new Queue('receive', { store }).waitFor(id)));
    expect(received.flat().sort()).toEqual(sent.sort());
    const outcomes = await new Queue('spawn', { store }).waitFor(parent);
    expect(outcomes).toMatchObject([{ result: 'a' }, { result: 'b' }, { result: 'c' }]);
    expect(await new Queue('loop', { store }).steps(loop)).toHaveLength(1);
  });
  const { death: _, cursor, ...steps } = processes.reported;
  expect(cursor).toContain(LAST_CHECKPOINT);
  expect(Object.keys(steps)).toHaveLength(2 * sent.length);
  for (const [step, values] of Object.entries(steps)) expect([...new Set(values)], step).toHaveLength(1);
}

/** The row, the step's result and its streamed value all identify the process that wrote them. */
export async function killInTransaction(harness: ProofHarness, url: string, module: URL): Promise<void> {
  const store = await harness.open();
  const table = `${harness.schema}.charge`;
  await harness.query(`create table ${table} (pid int)`);
  const id = await enqueue(store, 'insert', { module: module.href, url, table } satisfies Application);
  const processes = new Processes(harness.worker);
  await processes.start(['insert'], 1, 'before commit').ended;
  expect(await harness.query(`select pid from ${table}`)).toEqual([]);
  await processes.start(['insert'], 1, 'after commit').ended;
  processes.start(['insert'], 1);
  await processes.finish(store, { jobs: 1, kills: 2 });
  const pid = await new Queue('insert', { store }).waitFor(id);
  expect(await harness.query(`select pid from ${table}`)).toEqual([{ pid }]);
  const view = await new StreamView().follow(new Queue('insert', { store }), id);
  expect(view).toMatchObject({ values: [pid, 'done'], incomplete: false });
}

/** A connected reader keeps the victim's first step, and gets the second one only from its successor. */
export async function killWhileStreaming(opening: WorkerOpening, open: () => Promise<JobStore>): Promise<void> {
  const processes = new Processes(opening);
  const victim = processes.start(['answer'], 1, 'in answer');
  await victim.isWorking;
  const store = await open();
  onTestFinished(() => store.close());
  const queue = new Queue('answer', { store });
  const id = await enqueue(store, 'answer', words('word', 100));
  const view = new StreamView();
  const ended = view.follow(queue, id);
  await vi.waitFor(() => expect(view.values).toHaveLength(200), WITHIN);
  const plan = view.values.slice(0, 100);
  victim.proceed();
  await victim.ended;
  processes.start(['answer'], 1);
  await processes.finish(store, { jobs: 1, kills: 1 });
  const values = [...plan, ...((await queue.waitFor(id)) as string[])];
  expect(await ended).toMatchObject({ values, end: 'completed', incomplete: false, resets: 1 });
}

async function enqueue(store: JobStore, kind: Kind, payload: unknown): Promise<JobId> {
  return (await new Queue(kind, { store }).enqueue(kind, payload, RETRIES)).id;
}

class Processes {
  readonly reported: Record<string, unknown[]> = {};
  readonly #opening: WorkerOpening;
  readonly #workers: WorkerProcess[] = [];

  constructor(opening: WorkerOpening) {
    this.#opening = opening;
  }

  start(queues: readonly Kind[], concurrency: number, death?: StepWorkerPlan['death']): WorkerProcess {
    const plan: StepWorkerPlan = { opening: this.#opening, queues, concurrency, death };
    const worker = new WorkerProcess(PROGRAM, [JSON.stringify(plan)], (line) => {
      for (const [subject, value] of Object.entries(JSON.parse(line))) {
        this.reported[subject] = [...(this.reported[subject] ?? []), value];
      }
    });
    this.#workers.push(worker);
    onTestFinished(() => {
      worker.kill();
      return worker.ended;
    });
    return worker;
  }

  /** Ends the surviving processes once all jobs have completed. */
  async finish(store: JobStore, expected: { jobs: number; kills: number }): Promise<void> {
    expect(this.reported.death).toHaveLength(expected.kills);
    await vi.waitFor(async () => expect(await countJobs(store)).toEqual({ completed: expected.jobs }), WITHIN);
    for (const worker of this.#workers) worker.finish();
    await Promise.all(this.#workers.map(({ ended }) => ended));
  }
}
