import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { JobStore, Schedule } from '@holdfast/contract';
import { Queue, startWorker } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import { expect, vi } from 'vitest';
import type { WorkerOpening } from '../proof/proof.js';

/** The built file, even if this module runs from its source. */
const PROGRAM = fileURLToPath(new URL('../../dist/schedules/scheduler-program.js', import.meta.url));
const QUEUE = 'reports';
const JOBS = 3000;
/** Each schedule ticks every second, so this is also the duration. HOLDFAST_TICKS=60 runs 50 schedules for a minute. */
const TICKS = Number(process.env.HOLDFAST_TICKS ?? 15);
const SCHEDULES = Math.ceil(JOBS / TICKS);
const WITHIN = { timeout: 60_000 + TICKS * 1000, interval: 20 };

export const KILLED_SCHEDULERS_TIMEOUT_MS = 3 * WITHIN.timeout;

export interface SchedulerPlan {
  readonly opening: WorkerOpening;
  readonly queue: string;
  readonly schedules: number;
  readonly ticks: number;
  /** The process kills itself this long after starting that commit. */
  readonly death?: { readonly atCommit: number; readonly afterMs: number };
}

class SchedulerProcess {
  readonly lines: string[] = [];
  /** The exit code, or the signal. */
  readonly ended: Promise<number | string>;
  readonly #child: ChildProcess;

  constructor(plan: SchedulerPlan) {
    const child = spawn(process.execPath, [PROGRAM, JSON.stringify(plan)], { stdio: ['pipe', 'pipe', 'inherit'] });
    createInterface({ input: child.stdout }).on('line', (line) => this.lines.push(line));
    this.ended = once(child, 'close').then(([code, signal]) => code ?? signal);
    this.#child = child;
  }

  /** Waits for a line that starts with `word`, and returns the rest of it. */
  async reported(word: string): Promise<string> {
    const line = await vi.waitUntil(() => this.lines.find((printed) => printed.startsWith(word)), WITHIN);
    return line.slice(word.length).trim();
  }

  proceed(): void {
    this.#child.stdin?.write('\n');
  }

  finish(): void {
    this.#child.stdin?.end();
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }
}

/**
 * Four processes define and run the same schedules, and two of them are killed in the middle of a commit. The first
 * victim is the process that opened the store first, so it owns the log or leads the sweeps.
 * @param open Opens the same store as `opening`, in this process.
 */
export async function killSchedulers(opening: WorkerOpening, open: () => Promise<JobStore>, seed: number) {
  const random = new SeededRandom(seed);
  const plan = { opening, queue: QUEUE, schedules: SCHEDULES, ticks: TICKS };
  const victim = (atCommit: number) =>
    new SchedulerProcess({ ...plan, death: { atCommit, afterMs: random.below(30) } });
  const processes = [victim(2)];
  let store: JobStore | undefined;
  try {
    await processes[0]?.reported('opened');
    processes.push(victim(4), new SchedulerProcess(plan), new SchedulerProcess(plan));
    await inEach(processes, 'opened');
    const written = await inEach(processes, 'defined');
    expect(written.reduce((sum, count) => sum + Number(count), 0)).toBe(SCHEDULES);
    const [victims, survivors] = [processes.slice(0, 2), processes.slice(2)];
    await Promise.all(victims.map((each) => each.reported('dying in a commit')));
    expect(await Promise.all(victims.map(({ ended }) => ended))).toEqual(['SIGKILL', 'SIGKILL']);
    for (const survivor of survivors) survivor.proceed();
    store = await open();
    const schedules = await untilFinished(new Queue(QUEUE, { store }));
    for (const survivor of survivors) survivor.finish();
    expect(await Promise.all(survivors.map(({ ended }) => ended))).toEqual([0, 0]);
    expect(processes.flatMap(({ lines }) => lines)).toContainEqual(expect.stringMatching(/^conflict/));
    expect(await ticksOfJobs(store)).toEqual(schedules.flatMap(expectedTicks).sort());
  } finally {
    for (const each of processes) each.kill();
    await Promise.all(processes.map(({ ended }) => ended));
    await store?.close();
  }
}

/** Waits until all processes have completed a phase, and then starts their next one. */
async function inEach(processes: readonly SchedulerProcess[], phase: string): Promise<string[]> {
  const reports = await Promise.all(processes.map((each) => each.reported(phase)));
  for (const each of processes) each.proceed();
  return reports;
}

function untilFinished(queue: Queue): Promise<Schedule<unknown>[]> {
  return vi.waitFor(
    async () => {
      const schedules: Schedule<unknown>[] = [];
      let cursor: string | undefined;
      do {
        const page = await queue.schedules({ limit: 200, ...(cursor && { cursor }) });
        schedules.push(...page.schedules);
        cursor = page.next;
      } while (cursor !== undefined);
      expect(schedules.filter(({ status }) => status === 'finished').length).toBe(SCHEDULES);
      return schedules;
    },
    { ...WITHIN, interval: 500 },
  );
}

/** Every second from the first one after the schedule's creation. */
function expectedTicks({ key, createdAtMs }: Schedule<unknown>): string[] {
  return Array.from({ length: TICKS }, (_, index) => `${key} ${(Math.floor(createdAtMs / 1000) + 1 + index) * 1000}`);
}

/** Runs all jobs, and returns their keys and ticks in sorted order. */
async function ticksOfJobs(store: JobStore): Promise<string[]> {
  const { ready } = await new Queue(QUEUE, { store }).counts();
  const ticks: string[] = [];
  const worker = startWorker({
    store,
    queue: QUEUE,
    concurrency: 500,
    scheduler: false,
    handler: ({ schedule }) => void ticks.push(`${schedule?.key} ${schedule?.tickAtMs}`),
  });
  await vi.waitUntil(() => ticks.length >= ready, WITHIN).finally(() => worker.close());
  return ticks.sort();
}
