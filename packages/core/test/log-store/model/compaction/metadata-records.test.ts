import { describe, expect, it } from 'vitest';
import type { EnqueueResult } from '../../../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../../../src/log-store/engine/enqueue/engine-jobs.js';
import { captureIn, EngineHarness, type HarnessOptions, newCapture, resultOf, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 64 * 1024;
const MANY = 3000;
const AT_ONCE = 100;
const FINGERPRINT = 'ab'.repeat(16);
const DAY_MS = 86_400_000;

/** A kind of metadata: how to create it, and how to check that the store still has it. */
interface Facts {
  readonly options?: HarnessOptions;
  make(harness: EngineHarness, names: readonly string[]): void;
  check(harness: EngineHarness, names: readonly string[]): void;
}

const NAMES = Array.from({ length: MANY }, (_, index) => `${'n'.repeat(30)} ${index}`);

function inGroups(names: readonly string[]): string[][] {
  const count = Math.ceil(names.length / AT_ONCE);
  return Array.from({ length: count }, (_, group) => names.slice(group * AT_ONCE, (group + 1) * AT_ONCE));
}

function finish(harness: EngineHarness, queues: readonly string[]): void {
  for (let jobs = harness.claim({ queues }); jobs.length > 0; jobs = harness.claim({ queues })) harness.ack(...jobs);
}

function request(harness: EngineHarness, id: string): EnqueueResult {
  const result = newCapture<EnqueueResult>();
  harness.engine.enqueue(
    inColumns([{ shape: SHAPE, payload: '{}' }], { id, fingerprint: FINGERPRINT }),
    captureIn(result),
  );
  harness.settle();
  return resultOf(result);
}

const REQUESTS: Facts = {
  make: (harness, names) => {
    for (const name of names) request(harness, name);
    finish(harness, ['mail']);
  },
  check: (harness, names) => {
    for (const [index, name] of names.entries()) expect(request(harness, name).firstId).toBe(index + 1);
  },
};

const KEYS: Facts = {
  make: (harness, names) => {
    for (const group of inGroups(names)) {
      harness.enqueue(...group.map((key) => ({ dedupe: { key, onConflict: 'keep', forMs: DAY_MS } as const })));
      finish(harness, ['mail']);
    }
  },
  check: (harness, names) => {
    for (const key of names) {
      const [result] = harness.tryEnqueue({ dedupe: { key, onConflict: 'keep', forMs: 0 } });
      expect(result).toMatchObject({ state: 'completed', outcome: 'duplicate' });
    }
  },
};

const FORGOTTEN: Facts = {
  options: { retention: { completed: { ageMs: 1000 } } },
  make: (harness, names) => {
    for (const queues of inGroups(names)) {
      harness.enqueue(...queues.map((queue) => ({ shape: { ...SHAPE, queue } })));
      finish(harness, queues);
    }
    pass(harness, 5000);
  },
  check: (harness) => {
    harness.options = { ...harness.options, retention: {} };
    harness.reopen('closed');
    const completed = harness.engine.queues().reduce((sum, { counts }) => sum + counts.completed, 0);
    expect(completed).toBe(0);
  },
};

const PAUSES: Facts = {
  make: (harness, names) => {
    for (const name of names) harness.pause(name, undefined, { actor: 'olga', reason: 'until the move is over' });
  },
  check: (harness, names) => {
    expect(harness.engine.queues().filter(({ paused }) => paused !== undefined)).toHaveLength(names.length);
  },
};

/** Runs jobs until all current segments are deleted. */
function churn(harness: EngineHarness): void {
  const last = harness.engine.storage().segments.at(-1)!.number;
  for (let round = 0; harness.engine.storage().segments[0]!.number <= last; round++) {
    expect(round).toBeLessThan(400);
    harness.enqueue({ shape: { ...SHAPE, queue: 'noise' }, payload: 'x'.repeat(20_000) });
    finish(harness, ['noise']);
    harness.advance(100);
  }
}

/** Advances the clock in small steps, finishing syncs along the way. */
function pass(harness: EngineHarness, ms: number): void {
  for (let passed = 0; passed < ms; passed += 50) harness.advance(50);
}

/** Returns the bytes that an otherwise idle store writes in `ms`. */
function writtenIn(harness: EngineHarness, ms: number): number {
  let written = 0;
  harness.files.wrote = (bytes) => {
    written += bytes;
  };
  pass(harness, ms);
  return written;
}

describe('metadata records', () => {
  it.each([
    ['requests', REQUESTS],
    ['keys', KEYS],
    ['retention watermarks', FORGOTTEN],
    ['pauses', PAUSES],
  ])('are preserved, and compaction settles, when they exceed one segment: %s', { timeout: 60_000 }, (_, facts) => {
    const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0, ...facts.options });
    facts.make(harness, NAMES);
    for (let round = 0; round < 2; round++) {
      pass(harness, 5000);
      expect(writtenIn(harness, 1000)).toBe(0);
      expect(harness.engine.storage().compaction!.running).toBe(false);
      churn(harness);
    }
    pass(harness, 5000);
    const { segments, bytes } = harness.engine.storage();
    const live = segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
    expect(live).toBeGreaterThan(SEGMENT_BYTES);
    expect(bytes).toBeLessThan(2 * live + 2 * SEGMENT_BYTES);
    harness.reopen('crashed');
    facts.check(harness, NAMES);
  });

  it.each(['open', 'reopened'])(
    'of dedupe windows are dropped by an idle store a minute after they expire: %s',
    (how) => {
      const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0 });
      const liveBytes = () => harness.engine.storage().segments.reduce((sum, segment) => sum + segment.liveBytes!, 0);
      KEYS.make(harness, NAMES);
      pass(harness, 5000);
      if (how === 'reopened') harness.reopen('closed');
      harness.advance(DAY_MS + 50_000);
      expect(liveBytes()).toBeGreaterThan(2 * SEGMENT_BYTES);
      pass(harness, 20_000);
      expect(liveBytes()).toBeLessThan(100);
      expect(harness.engine.storage().bytes).toBeLessThan(2 * SEGMENT_BYTES);
    },
  );

  it('are not rewritten while the disk has no space for them', () => {
    const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0 });
    let freeBytes = 1000;
    harness.files.freeBytes = () => freeBytes;
    REQUESTS.make(harness, NAMES.slice(0, 100));
    const first = harness.engine.storage().segments[0]!.number;
    for (let round = 0; round < 10; round++) {
      harness.enqueue({ payload: 'x'.repeat(20_000) });
      finish(harness, ['mail']);
      harness.advance(100);
    }
    const { segments, compaction } = harness.engine.storage();
    expect(segments[0]!.number).toBe(first);
    expect(compaction).toMatchObject({ running: false, stoppedBy: { problem: expect.stringContaining('1000 bytes') } });
    freeBytes = 1e9;
    pass(harness, 5000);
    churn(harness);
    expect(harness.engine.storage().segments[0]!.number).toBeGreaterThan(first);
  });
});
