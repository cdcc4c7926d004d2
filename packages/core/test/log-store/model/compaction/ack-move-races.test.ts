import type { SettleResult } from '@holdfast/contract';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import type { ClaimedJob } from '../../../../src/log-store/engine/engine-calls.js';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../engine-harness.js';

const seed = chooseSeed();
const RACES = Number(process.env.HOLDFAST_RUNS ?? 500);
const KEPT = 2;

/** Settles leased jobs while compaction empties their segment, in random order. */
class Race {
  readonly harness: EngineHarness;
  readonly #jobs: readonly ClaimedJob[];
  readonly #wanted = new Map<number, string>();
  readonly #acked: number[] = [];

  constructor(raceSeed: number) {
    this.harness = new EngineHarness({ seed: raceSeed, segmentBytes: 400, compactionStepJobs: 1, completedKept: KEPT });
    const { harness } = this;
    harness.enqueue(...Array.from({ length: 5 }, (_, index) => ({ payload: `"${index}"`, shape: SHAPE })));
    this.#jobs = harness.claim();
    for (const { id } of this.#jobs) this.#wanted.set(id, 'scheduled');
    for (let round = 0; round < 4; round++) {
      harness.enqueue({ shape: { ...SHAPE, queue: 'noise' }, payload: `"${'n'.repeat(200)}"` });
      harness.ack(...harness.claim({ queues: ['noise'] }));
    }
  }

  run(): number {
    const { harness } = this;
    const { random } = harness;
    const left = [...this.#jobs];
    while (left.length > 0) {
      const [job] = left.splice(random.below(left.length), 1);
      const ticks = random.below(3);
      const inspect = random.chance(0.8) ? this.#settle(job!) : () => {};
      // Without an `endTurn` here, the settling record and a later MOVE share one frame.
      if (random.chance(0.4)) harness.engine.endTurn();
      for (let tick = 0; tick < ticks; tick++) harness.advance(1);
      harness.engine.endTurn();
      inspect();
      if (random.chance(0.5)) harness.files.finishSyncs();
    }
    const moved = harness.engine.storage().compaction!.movedJobs;
    const how = random.pick(['killed', 'crashed', 'closed'] as const);
    if (how === 'crashed') harness.advance(100);
    harness.reopen(how);
    this.#check();
    harness.advance(60);
    harness.reopen('killed');
    this.#check();
    return moved;
  }

  #settle(job: ClaimedJob): () => void {
    const { harness } = this;
    const result = newCapture<readonly SettleResult[]>();
    const which = harness.random.below(4);
    if (which < 2) {
      harness.engine.ack([job], captureIn(result));
      this.#acked.push(job.id);
      this.#wanted.set(job.id, 'completed');
    } else if (which === 2) {
      const error = { class: 'E', message: 'failed' };
      // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
      harness.engine.fail([{ ...job, error, then: 'dead' }], captureIn(result));
      this.#wanted.set(job.id, 'dead');
    } else {
      harness.engine.release([{ ...job, delayMs: 3_600_000 }], captureIn(result));
      this.#wanted.set(job.id, 'scheduled');
    }
    return () => expect(result.value).toEqual(['ok']);
  }

  /** Only the last acked jobs are retained. The others must stay deleted. */
  #check(): void {
    for (const id of this.#acked.slice(0, -KEPT)) this.#wanted.delete(id);
    const found = this.#jobs.map(({ id }) => [id, this.harness.state(id)]);
    expect(found).toEqual(this.#jobs.map(({ id }) => [id, this.#wanted.get(id)]));
  }
}

it(`never lets a MOVE undo an ack, failure or release (seed ${seed}, ${RACES} stores with five races each)`, {
  timeout: 300_000,
}, () => {
  let moved = 0;
  for (let race = 0; race < RACES; race++) {
    try {
      moved += new Race(seed + race).run();
    } catch (error) {
      throw new Error(`Reproduce with HOLDFAST_SEED=${seed + race} HOLDFAST_RUNS=1`, { cause: error });
    }
  }
  expect(moved).toBeGreaterThan(RACES);
});
