import { describe, expect, it } from 'vitest';
import type { EnqueueResult } from '../../../src/engine/engine-calls.js';
import { inColumns } from '../../../src/engine/enqueue/engine-jobs.js';
import { captureIn, EngineHarness, type HarnessOptions, newCapture, resultOf, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 64 * 1024;
const MANY = 3000;
const AT_ONCE = 100;
const FINGERPRINT = 'ab'.repeat(16);
const DAY_MS = 86_400_000;

/** A kind of metadata: how to create it, and how to check that the store still has it. */
interface Facts {
  readonly options?: HarnessOptions;
  make(rig: EngineHarness, names: readonly string[]): void;
  check(rig: EngineHarness, names: readonly string[]): void;
}

const NAMES = Array.from({ length: MANY }, (_, index) => `${'n'.repeat(30)} ${index}`);

function inGroups(names: readonly string[]): string[][] {
  const count = Math.ceil(names.length / AT_ONCE);
  return Array.from({ length: count }, (_, group) => names.slice(group * AT_ONCE, (group + 1) * AT_ONCE));
}

function finish(rig: EngineHarness, queues: readonly string[]): void {
  for (let jobs = rig.claim({ queues }); jobs.length > 0; jobs = rig.claim({ queues })) rig.ack(...jobs);
}

function request(rig: EngineHarness, id: string): EnqueueResult {
  const answer = newCapture<EnqueueResult>();
  rig.engine.enqueue(inColumns([{ shape: SHAPE, payload: '{}' }]), captureIn(answer), { id, fingerprint: FINGERPRINT });
  rig.settle();
  return resultOf(answer);
}

const REQUESTS: Facts = {
  make: (rig, names) => {
    for (const name of names) request(rig, name);
    finish(rig, ['mail']);
  },
  check: (rig, names) => {
    for (const [index, name] of names.entries()) expect(request(rig, name).firstId).toBe(index + 1);
  },
};

const KEYS: Facts = {
  make: (rig, names) => {
    for (const group of inGroups(names)) {
      rig.enqueue(...group.map((key) => ({ dedupe: { key, onConflict: 'keep', forMs: DAY_MS } as const })));
      finish(rig, ['mail']);
    }
  },
  check: (rig, names) => {
    for (const key of names) {
      const [answer] = rig.tryEnqueue({ dedupe: { key, onConflict: 'keep', forMs: 0 } });
      expect(answer).toMatchObject({ state: 'completed', outcome: 'duplicate' });
    }
  },
};

const FORGOTTEN: Facts = {
  options: { retention: { completed: { ageMs: 1000 } } },
  make: (rig, names) => {
    for (const queues of inGroups(names)) {
      rig.enqueue(...queues.map((queue) => ({ shape: { ...SHAPE, queue } })));
      finish(rig, queues);
    }
    pass(rig, 5000);
  },
  check: (rig) => {
    rig.options = { ...rig.options, retention: {} };
    rig.reopen('closed');
    const completed = rig.engine.queues().reduce((sum, { counts }) => sum + counts.completed, 0);
    expect(completed).toBe(0);
  },
};

const PAUSES: Facts = {
  make: (rig, names) => {
    for (const name of names) rig.pause(name, undefined, { actor: 'olga', reason: 'until the move is over' });
  },
  check: (rig, names) => {
    expect(rig.engine.queues().filter(({ paused }) => paused !== undefined)).toHaveLength(names.length);
  },
};

/** Runs jobs until all current segments are deleted. */
function churn(rig: EngineHarness): void {
  const last = rig.engine.storage().segments.at(-1)!.number;
  for (let round = 0; rig.engine.storage().segments[0]!.number <= last; round++) {
    expect(round).toBeLessThan(400);
    rig.enqueue({ shape: { ...SHAPE, queue: 'noise' }, payload: 'x'.repeat(20_000) });
    finish(rig, ['noise']);
    rig.advance(100);
  }
}

/** Advances the clock in small steps, finishing syncs along the way. */
function pass(rig: EngineHarness, ms: number): void {
  for (let passed = 0; passed < ms; passed += 50) rig.advance(50);
}

/** Returns the bytes that an otherwise idle store writes in `ms`. */
function writtenIn(rig: EngineHarness, ms: number): number {
  let written = 0;
  rig.files.wrote = (bytes) => {
    written += bytes;
  };
  pass(rig, ms);
  return written;
}

describe('metadata records', () => {
  it.each([
    ['requests', REQUESTS],
    ['keys', KEYS],
    ['retention watermarks', FORGOTTEN],
    ['pauses', PAUSES],
  ])('are preserved, and compaction settles, when they exceed one segment: %s', { timeout: 60_000 }, (_, facts) => {
    const rig = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0, ...facts.options });
    facts.make(rig, NAMES);
    for (let round = 0; round < 2; round++) {
      pass(rig, 5000);
      expect(writtenIn(rig, 1000)).toBe(0);
      expect(rig.engine.storage().compaction!.running).toBe(false);
      churn(rig);
    }
    pass(rig, 5000);
    const { segments, bytes } = rig.engine.storage();
    const live = segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
    expect(live).toBeGreaterThan(SEGMENT_BYTES);
    expect(bytes).toBeLessThan(2 * live + 2 * SEGMENT_BYTES);
    rig.reopen('crashed');
    facts.check(rig, NAMES);
  });

  it.each(['open', 'reopened'])(
    'of dedupe windows are dropped by an idle store a minute after they expire: %s',
    (how) => {
      const rig = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0 });
      const liveBytes = () => rig.engine.storage().segments.reduce((sum, segment) => sum + segment.liveBytes!, 0);
      KEYS.make(rig, NAMES);
      pass(rig, 5000);
      if (how === 'reopened') rig.reopen('closed');
      rig.advance(DAY_MS + 50_000);
      expect(liveBytes()).toBeGreaterThan(2 * SEGMENT_BYTES);
      pass(rig, 20_000);
      expect(liveBytes()).toBeLessThan(100);
      expect(rig.engine.storage().bytes).toBeLessThan(2 * SEGMENT_BYTES);
    },
  );

  it('are not rewritten while the disk has no space for them', () => {
    const rig = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 0 });
    let freeBytes = 1000;
    rig.files.freeBytes = () => freeBytes;
    REQUESTS.make(rig, NAMES.slice(0, 100));
    const first = rig.engine.storage().segments[0]!.number;
    for (let round = 0; round < 10; round++) {
      rig.enqueue({ payload: 'x'.repeat(20_000) });
      finish(rig, ['mail']);
      rig.advance(100);
    }
    const { segments, compaction } = rig.engine.storage();
    expect(segments[0]!.number).toBe(first);
    expect(compaction).toMatchObject({ running: false, stoppedBy: { problem: expect.stringContaining('1000 bytes') } });
    freeBytes = 1e9;
    pass(rig, 5000);
    churn(rig);
    expect(rig.engine.storage().segments[0]!.number).toBeGreaterThan(first);
  });
});
