import type { FlowId, JobDetail, JobId, JobStore } from '@holdfast/contract';
import { Flows, Queue } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import { expect, vi } from 'vitest';
import type { WorkerOpening } from '../proof/proof.js';
import { WorkerProcess } from '../proof/worker-process.js';
import { FLOW_TEST_TIMEOUT_MS, IS_FULL_SIZE } from './acceptance.js';
import { countJobs, expectNoNotices } from './deployment.js';
import { type GraphNode, randomGraph } from './random-graph.js';

/** The built file, even if this module runs from its source. */
const PROGRAM = new URL('../../dist/flows/worker-program.js', import.meta.url);
const QUEUE = 'sums';
const DIAMONDS = IS_FULL_SIZE ? 1000 : 30;
const BATCH_JOBS = DIAMONDS;
const KILLS = IS_FULL_SIZE ? 20 : 4;
const WITHIN = { timeout: FLOW_TEST_TIMEOUT_MS / 2, interval: 100 };
const DIAMOND: readonly GraphNode[] = [
  { key: 'A', after: [], ifFailed: 'stop' },
  { key: 'B', after: ['A'], ifFailed: 'stop' },
  { key: 'C', after: ['A'], ifFailed: 'stop' },
  { key: 'D', after: ['B', 'C'], ifFailed: 'stop' },
];
/** A kill costs an attempt, so only a handler ends a job. */
const RETRIES = { maxAttempts: null, backoff: { kind: 'fixed', baseMs: 10 } } as const;

/** The store must be opened with this, because the test reads the history of every job. */
export const KEEPS_ALL = { completed: { count: 100_000 } };

/** The payload of a job. A job that does not die returns 1 plus the results of its dependencies. */
export type Task = 'completes' | 'failsOnce' | 'dies' | 'countsBatch';

export interface FlowWorkerPlan {
  readonly opening: WorkerOpening;
  readonly queue: string;
  /** The process kills itself this long after its coordinator starts that commit. */
  readonly death?: { readonly atCommit: number; readonly afterMs: number };
}

/** How a job must end, which follows from the graph and the tasks alone. */
interface Expectation {
  readonly id: JobId;
  readonly after: readonly JobId[];
  readonly end: 'completed' | 'dead' | 'neverRuns';
  readonly result: number;
}

/**
 * Two processes at a time run diamonds, random flows and a batch. They are killed in the middle of their
 * coordinators' commits, with jobs running, and replaced. The first victim opened the store first, so it owns the log
 * or leads the sweeps.
 * @param open Opens the same store as `opening`, in this process.
 */
export async function killFlowWorkers(opening: WorkerOpening, open: () => Promise<JobStore>, seed: number) {
  const random = new SeededRandom(seed);
  const producer = await open();
  const { ids, expected } = await prepare(producer, random).finally(() => producer.close());
  const starts = new Map<JobId, number>();
  const workers = new Set<WorkerProcess>();
  const spawn = (death?: FlowWorkerPlan['death']) => {
    const plan: FlowWorkerPlan = { opening, queue: QUEUE, ...(death && { death }) };
    const worker = new WorkerProcess(PROGRAM, [JSON.stringify(plan)], (id) =>
      starts.set(id, (starts.get(id) ?? 0) + 1),
    );
    workers.add(worker);
    return worker;
  };
  const spawnVictim = () => spawn({ atCommit: 1 + random.below(3), afterMs: random.below(8) });
  let store: JobStore | undefined;
  try {
    for (let kills = 0; kills < KILLS; kills += 2) {
      const first = spawnVictim();
      await first.isWorking;
      await Promise.all([first.ended, spawnVictim().ended]);
    }
    await Promise.all([spawn().isWorking, spawn().isWorking]);
    const reader = await open();
    store = reader;
    await untilFinished(reader, ids);
    for (const worker of workers) worker.finish();
    await Promise.all([...workers].map(({ ended }) => ended));
    await expectHistories(reader, expected, starts);
  } finally {
    for (const worker of workers) worker.kill();
    await Promise.all([...workers].map(({ ended }) => ended));
    await store?.close();
  }
}

async function prepare(store: JobStore, random: SeededRandom): Promise<{ ids: FlowId[]; expected: Expectation[] }> {
  const [flows, queue] = [new Flows({ store }), new Queue(QUEUE, { store })];
  const randomTask = (): Task => (random.chance(0.8) ? 'completes' : random.pick(['failsOnce', 'dies'] as const));
  const graphs = [
    ...Array.from({ length: DIAMONDS }, () => DIAMOND.map((node) => ({ ...node, task: 'completes' as Task }))),
    ...Array.from({ length: DIAMONDS }, () => randomGraph(random).map((node) => ({ ...node, task: randomTask() }))),
  ];
  const ids: FlowId[] = [];
  const expected: Expectation[] = [];
  for (const graph of graphs) {
    const drafts = graph.map(({ key, task, ...edges }) => [key, queue.draft(key, task, { ...RETRIES, ...edges })]);
    const { id, jobs } = await flows.enqueue(Object.fromEntries(drafts));
    ids.push(id);
    expected.push(...expectationsOf(graph, jobs));
  }
  const batch = await flows.openBatch({ callback: queue.draft('report', 'countsBatch', RETRIES) });
  const tasks = Array.from({ length: BATCH_JOBS }, randomTask);
  const members = await batch.add(tasks.map((task) => queue.draft('row', task, RETRIES)));
  await batch.seal();
  const result = tasks.filter((task) => task !== 'dies').length;
  expected.push({ id: batch.callbackId, after: members, end: 'completed', result });
  for (const [index, id] of members.entries()) {
    expected.push({ id, after: [], end: tasks[index] === 'dies' ? 'dead' : 'completed', result: 1 });
  }
  return { ids: [...ids, batch.id], expected };
}

function expectationsOf(graph: readonly (GraphNode & { task: Task })[], ids: Record<string, JobId>): Expectation[] {
  const byKey = new Map<string, Expectation>();
  for (const { key, after, ifFailed, task } of graph) {
    const dependencies = after.map((dependency) => byKey.get(dependency)!);
    const completed = dependencies.filter(({ end }) => end === 'completed');
    const runs = ifFailed === 'run' || completed.length === dependencies.length;
    const ownEnd = task === 'dies' ? 'dead' : 'completed';
    byKey.set(key, {
      id: ids[key]!,
      after: runs ? dependencies.map(({ id }) => id) : [],
      end: runs ? ownEnd : 'neverRuns',
      result: completed.reduce((sum, { result }) => sum + result, 1),
    });
  }
  return [...byKey.values()];
}

async function untilFinished(store: JobStore, ids: readonly FlowId[]): Promise<void> {
  await vi.waitFor(async () => {
    const { completed: _, dead: __, ...unfinished } = await countJobs(store);
    expect(unfinished).toEqual({});
    await expectNoNotices(store);
  }, WITHIN);
  const flows = new Flows({ store });
  for (const id of ids) expect((await flows.get(id))?.state, id).toMatch(/completed|dead/);
}

async function expectHistories(store: JobStore, expected: readonly Expectation[], starts: Map<JobId, number>) {
  const jobs = new Map<JobId, JobDetail>();
  for (const { id } of expected) jobs.set(id, (await store.job(id)) ?? expect.fail(`The job ${id} is missing.`));
  for (const { id, after, end, result } of expected) {
    const job = jobs.get(id)!;
    const { attemptLog } = job;
    expect(job.state, id).toBe(end === 'completed' ? end : 'dead');
    expect(starts.get(id) ?? 0, `the starts of ${id}`).toBeLessThanOrEqual(attemptLog.length);
    if (end === 'neverRuns') expect([attemptLog, job.lastError?.class], id).toEqual([[], 'DependencyDead']);
    if (end === 'completed') expect(job.result, `the result of ${id}`).toBe(String(result));
    const earlier = attemptLog.slice(0, -1).map(({ outcome }) => outcome);
    expect(earlier, `the earlier attempts of ${id}`).not.toContain('completed');
    for (const dependency of after) {
      expect(attemptLog[0]?.startedAtMs, `the start of ${id}`).toBeGreaterThanOrEqual(
        jobs.get(dependency)!.updatedAtMs,
      );
    }
  }
  const outcomes = [...jobs.values()].flatMap(({ attemptLog }) => attemptLog.map(({ outcome }) => outcome));
  expect(outcomes).toContainEqual(expect.stringMatching(/leaseExpired|processEnded|released/));
}
