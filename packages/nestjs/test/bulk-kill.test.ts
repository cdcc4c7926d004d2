import { randomInt } from 'node:crypto';
import type {
  BulkAction,
  BulkOperation,
  BulkOperationResponse,
  BulkPlanResponse,
  BulkTarget,
  JobDetail,
  JobId,
  JobResponse,
  JobStore,
} from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileScript } from './compile-program.js';
import { temporaryDirectory } from './temporary-directory.js';

const KILLS = 2;
const RATE = 200;
const JOBS = 480;
const LATER = 20;
const WAIT = { timeout: 120_000, interval: 50 };
const OWN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

const script = await compileScript('bulk-app.ts');

/** A child process that serves the admin API on the store in a directory. */
class Server {
  readonly program: ChildProgram;
  readonly #api: Promise<string>;

  constructor(QUEUE_DIRECTORY: string) {
    this.program = new ChildProgram(script, { QUEUE_DIRECTORY });
    this.#api = this.program.waitForOutput(/^up at /).then((line) => `${line.slice('up at '.length)}/ops/api/v1/`);
    this.#api.catch(() => {});
  }

  async get<Result>(path: string): Promise<Result> {
    return (await (await fetch(`${await this.#api}${path}`)).json()) as Result;
  }

  async post<Result>(path: string, body: unknown): Promise<Result> {
    const request = { method: 'POST', headers: OWN, body: JSON.stringify(body) };
    return (await (await fetch(`${await this.#api}${path}`, request)).json()) as Result;
  }

  async operation(id: string): Promise<BulkOperation> {
    return (await this.get<BulkOperationResponse>(`bulk/operations/${id}`)).operation;
  }

  /** Plans and starts a bulk operation at this file's fixed rate. */
  async operate(target: BulkTarget): Promise<BulkOperation> {
    const { planId } = await this.post<BulkPlanResponse>('bulk/plans', target);
    const started = { planId, ratePerSecond: RATE, reason: 'a test' };
    return (await this.post<BulkOperationResponse>('bulk/operations', started)).operation;
  }

  async hasActedOn(id: JobId): Promise<void> {
    await vi.waitFor(async () => expect((await this.get<JobResponse>(`jobs/${id}`)).job.acts).toHaveLength(1), WAIT);
  }

  async kill(): Promise<void> {
    this.program.signal('SIGKILL');
    await this.program.ended;
  }
}

async function inStore<Value>(directory: string, use: (store: JobStore) => Promise<Value>): Promise<Value> {
  const store = await openLogStore({ directory });
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

/** Enqueues jobs that no worker processes. */
async function enqueue(directory: string, count: number): Promise<JobId[]> {
  const jobs = Array.from({ length: count }, () => ({ queue: 'mail', name: 'send', payload: '{}' }));
  return inStore(directory, async (store) => (await store.enqueue(jobs)).map(({ id }) => id));
}

async function everyJob(directory: string, ids: readonly JobId[]): Promise<JobDetail[]> {
  return inStore(directory, async (store) => {
    const jobs = await Promise.all(ids.map((id) => store.job(id)));
    return jobs.filter((job) => job !== undefined);
  });
}

/** Kills the server repeatedly while the operation runs, then lets it finish. */
async function runWithKills(
  directory: string,
  target: BulkTarget,
  inOrder: readonly JobId[],
  meanwhile: (server: Server) => Promise<void> = async () => {},
): Promise<BulkOperation> {
  const seed = Number(process.env.HOLDFAST_SEED ?? randomInt(2 ** 31));
  console.log(`HOLDFAST_SEED=${seed}`);
  let server = new Server(directory);
  const { id, planned } = await server.operate(target);
  await meanwhile(server);
  for (let kill = 0; kill < KILLS; kill++) {
    const after = 30 + ((seed >>> (kill * 7)) % 100) + kill * 120;
    await server.hasActedOn(inOrder[after]!);
    await server.kill();
    server = new Server(directory);
  }
  await vi.waitFor(async () => expect((await server.operation(id)).status).toBe('done'), WAIT);
  const operation = await server.operation(id);
  server.program.signal('SIGTERM');
  await server.program.ended;
  expect(operation.planned).toBe(planned);
  return operation;
}

describe(`a bulk operation whose server is killed ${KILLS} times`, () => {
  it('changes and counts each planned job exactly once, and no other job', async () => {
    const directory = temporaryDirectory();
    const ids = await enqueue(directory, JOBS);
    await inStore(directory, (store) => store.enqueue([{ queue: 'other', name: 'send', payload: '{}' }]));
    const act: BulkAction = { kind: 'cancel' };
    const target: BulkTarget = { act, selection: { filter: { queue: 'mail' } } };
    // The newest jobs are processed first, so the oldest are still untouched.
    const gone = ids.slice(0, 5);
    const operation = await runWithKills(directory, target, ids.toReversed(), async (server) => {
      for (const id of gone) {
        for (const queue of ['other', 'mail']) await server.post(`jobs/${id}/actions/transfer`, { queue });
      }
    });
    const jobs = await everyJob(directory, ids);
    const touched = jobs.filter(({ acts }) => acts.some(({ reason }) => reason === 'a test'));
    expect(touched.map(({ id }) => id).sort()).toEqual(ids.filter((id) => !gone.includes(id)).sort());
    expect(touched.every(({ state, acts }) => state === 'cancelled' && acts.length === 1)).toBe(true);
    expect(operation).toMatchObject({ done: touched.length, skipped: { changed: gone.length } });
  }, 300_000);

  it('changes each job selected by id once, even if the action does not change its state', async () => {
    const directory = temporaryDirectory();
    const ids = await enqueue(directory, JOBS);
    const act: BulkAction = { kind: 'reprioritise', priority: 7 };
    const operation = await runWithKills(directory, { act, selection: { ids } }, ids);
    expect(operation).toMatchObject({ done: JOBS, skipped: {} });
    const jobs = await everyJob(directory, ids);
    expect(jobs.every(({ priority, acts }) => priority === 7 && acts.length === 1)).toBe(true);
  }, 300_000);

  it('skips jobs enqueued after the plan', async () => {
    const directory = temporaryDirectory();
    const ids = await enqueue(directory, JOBS);
    const target: BulkTarget = { act: { kind: 'cancel' }, selection: { filter: { queue: 'mail', state: 'ready' } } };
    let server = new Server(directory);
    const { id } = await server.operate(target);
    await server.hasActedOn(ids.at(-1)!);
    await server.kill();
    const later = await enqueue(directory, LATER);
    server = new Server(directory);
    onTestFinished(() => server.kill());
    await vi.waitFor(async () => expect((await server.operation(id)).status).toBe('done'), WAIT);
    await server.kill();
    const jobs = await everyJob(directory, later);
    expect(jobs.every(({ state, acts }) => state === 'ready' && acts.length === 0)).toBe(true);
  }, 300_000);
});
