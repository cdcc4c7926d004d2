import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { scratchDirectory, segmentsOf } from './cli.js';

/** A log directory, with its job ids by state. */
export interface JobLog {
  readonly directory: string;
  readonly ready: readonly string[];
  readonly leased: readonly string[];
  readonly completed: readonly string[];
  readonly dead: readonly string[];
}

const ENQUEUES = 20;
const JOBS_EACH = 20;
const FRAME_MAGIC = 'HFRM';
const IDLE_FRAME = 4;

/**
 * Creates a two-segment log with 402 ready, leased, completed and dead jobs. Jobs are enqueued twenty per frame, and
 * each later step has its own frames. The log is either closed cleanly or left as a killed process would leave it.
 */
export async function makeJobLog(end: 'killed' | 'closed'): Promise<JobLog> {
  const parent = scratchDirectory();
  const directory = join(parent, 'log');
  const store = await openLogStore({ directory: join(parent, 'live'), segmentBytes: 64 * 1024 });
  try {
    const log = { directory, ...(await workOn(store)) };
    if (end === 'killed') {
      cpSync(join(parent, 'live'), directory, { recursive: true });
      dropIdleFrame(segmentsOf(directory).at(-1)!);
    }
    return log;
  } finally {
    await store.close();
    if (end === 'closed') cpSync(join(parent, 'live'), directory, { recursive: true });
  }
}

/** On a busy machine, the store becomes idle before the copy. Tests expect the last frame to be the last enqueue. */
function dropIdleFrame(segment: string): void {
  const bytes = readFileSync(segment);
  const lastFrame = bytes.lastIndexOf(FRAME_MAGIC);
  if (bytes[lastFrame + FRAME_MAGIC.length] === IDLE_FRAME) writeFileSync(segment, bytes.fill(0, lastFrame));
}

async function workOn(store: LogStore) {
  const ids: string[] = [];
  for (let index = 0; index < ENQUEUES; index++) {
    const jobs = Array.from({ length: JOBS_EACH }, (_, job) => ({
      queue: 'mail',
      name: 'send',
      payload: JSON.stringify({ index, job, text: 'x'.repeat(150) }),
    }));
    ids.push(...(await store.enqueue(jobs)).map(({ id }) => id));
  }
  const leased = await store.claim({ queues: ['mail'], limit: 30, leaseMs: 3_600_000, worker: 'worker-1' });
  const refs = leased.map(({ id, token }) => ({ id, token }));
  const error = { class: 'Error', message: 'no' };
  await store.ack(refs.slice(0, 10).map((ref) => ({ ...ref, result: '"done"' })));
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail(refs.slice(10, 15).map((ref) => ({ ...ref, error, then: 'dead' })));
  // The first makes all earlier frames durable, and the second records that fact.
  for (const payload of ['first', 'second']) {
    ids.push(...(await store.enqueue([{ queue: 'mail', name: 'send', payload }])).map(({ id }) => id));
  }
  const names = refs.map(({ id }) => id);
  return {
    ready: ids.filter((id) => !names.includes(id)),
    leased: names.slice(15),
    completed: names.slice(0, 10),
    dead: names.slice(10, 15),
  };
}

/**
 * Opens a log with the engine. @returns job states by id, with both scheduled and ready as `waiting`, since time
 * changes one to the other
 */
export async function jobsOf(directory: string): Promise<Map<string, string>> {
  const store = await openLogStore({ directory });
  try {
    const states = new Map<string, string>();
    for (let cursor: string | undefined; ;) {
      const page = await store.browse({}, { limit: 200, ...(cursor === undefined ? {} : { cursor }) });
      for (const { id, state } of page.rows) {
        states.set(id, state === 'ready' || state === 'scheduled' ? 'waiting' : state);
      }
      cursor = page.next;
      if (cursor === undefined) return states;
    }
  } finally {
    await store.close();
  }
}
