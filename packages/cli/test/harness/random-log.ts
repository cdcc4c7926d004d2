import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock, JobState, Random } from '@holdfast/contract';
import type { LogStore } from '@holdfast/core';
import { NodeFileSystem, openInThreadStore } from '@holdfast/core/internal/log';
import { SeededRandom } from '@holdfast/testing';

const QUEUES = ['mail', 'files'];
const STEP_MS = 700;

/** A clock whose wall time the test advances. Timers never fire or become overdue, so compaction never runs. */
class FrozenClock implements Clock {
  elapsedMs = 0;

  now(): number {
    return 1_790_000_000_000 + this.elapsedMs;
  }

  monotonicMs(): number {
    return 0;
  }

  setTimer() {
    return { brand: 'timer' } as const;
  }

  clearTimer(): void {}
}

export interface JobFacts {
  readonly state: JobState;
  readonly payload: string;
}

/**
 * Creates a log from random operations over several opens, ending without a close. Also returns each job's final state.
 */
export async function makeRandomLog(
  parent: string,
  rng: SeededRandom,
): Promise<{ directory: string; jobs: Map<string, JobFacts> }> {
  const clock = new FrozenClock();
  const payloads = new Map<string, string>();
  let directory = join(parent, 'log-0');
  for (let sample = 1; ; sample++) {
    const store = await open(directory, clock, rng);
    for (let steps = 5 + rng.below(15); steps > 0; steps--) await step(store, clock, rng, payloads);
    // Two more frames record that everything before them was durable.
    for (let proof = 0; proof < 2; proof++) await enqueue(store, 1, rng, payloads);
    const isLast = sample === 3;
    const isCut = isLast || rng.below(2) === 0;
    const states = isLast ? await statesOf(store) : undefined;
    const next = join(parent, `log-${sample}`);
    if (isCut) cpSync(directory, next, { recursive: true });
    await store.close();
    if (!isCut) cpSync(directory, next, { recursive: true });
    directory = next;
    if (states === undefined) continue;
    const jobs = [...states].map(([id, state]) => [id, { state, payload: payloads.get(id) ?? '' }] as const);
    return { directory, jobs: new Map(jobs) };
  }
}

function open(directory: string, clock: Clock, random: Random): Promise<LogStore> {
  return openInThreadStore({ directory, fileSystem: new NodeFileSystem(), clock, random, segmentBytes: 4096 });
}

export async function openFrozen(directory: string, random: Random = new SeededRandom(1)): Promise<LogStore> {
  return open(directory, new FrozenClock(), random);
}

export async function statesOf(store: LogStore): Promise<Map<string, JobState>> {
  const states = new Map<string, JobState>();
  for (let cursor: string | undefined; ;) {
    const page = await store.browse({}, { limit: 200, ...(cursor === undefined ? {} : { cursor }) });
    for (const { id, state } of page.rows) states.set(id, state);
    cursor = page.next;
    if (cursor === undefined) return states;
  }
}

async function step(
  store: LogStore,
  clock: FrozenClock,
  rng: SeededRandom,
  payloads: Map<string, string>,
): Promise<void> {
  clock.elapsedMs += rng.below(STEP_MS);
  if (rng.below(3) === 0) await enqueue(store, 1 + rng.below(6), rng, payloads);
  const leased = await store.claim({ queues: QUEUES, limit: 1 + rng.below(5), leaseMs: 3_600_000, worker: 'w' });
  for (const { id, token } of leased) {
    const error = { class: 'Error', message: 'm'.repeat(rng.below(40)) };
    const fate = rng.below(6);
    if (fate < 2) await store.ack([{ id, token, result: 'r'.repeat(rng.below(20)) }]);
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    if (fate === 2) await store.fail([{ id, token, error, then: 'dead' }]);
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    if (fate === 3) await store.fail([{ id, token, error, then: 'backoff' }]);
    if (fate === 4) await store.release([{ id, token }]);
  }
  if (rng.below(4) === 0) await store.redrive({ all: { state: 'dead' } }, { actor: 'a' });
}

async function enqueue(
  store: LogStore,
  count: number,
  rng: SeededRandom,
  payloads: Map<string, string>,
): Promise<void> {
  const jobs = Array.from({ length: count }, () => ({
    queue: QUEUES[rng.below(2)] ?? '',
    name: 'n',
    payload: JSON.stringify({ at: rng.fraction(), text: 'x'.repeat(rng.below(300)) }),
    ...(rng.below(4) === 0 ? { group: `group ${rng.below(3)}`, cost: 1 + rng.below(3) } : {}),
    ...(rng.below(6) === 0
      ? {
          dedupe: {
            key: `key ${rng.below(3)}`,
            ...[{ forMs: 5000 }, { windowMs: 5000 }, { until: 'deleted' }][rng.below(3)],
          },
        }
      : {}),
  }));
  const requestId = `request ${rng.fraction()}`;
  const answers = await store.enqueue(jobs, rng.below(3) === 0 ? { requestId } : undefined);
  for (const [index, { id, outcome }] of answers.entries()) {
    if (outcome === 'created') payloads.set(id, jobs[index]?.payload ?? '');
  }
}
