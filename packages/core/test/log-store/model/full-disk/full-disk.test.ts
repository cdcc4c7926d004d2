import { StoreFullError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const RESERVE = 64 * KIB;
const PAYLOAD = JSON.stringify('p'.repeat(500));

/** Opens a store on a disk of the given size and waits for its reserve to be written. */
function harnessOn(capacityBytes: number, options = {}): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: RESERVE, ...options });
  harness.disk.capacityBytes = capacityBytes;
  harness.advance(100);
  expect(harness.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
  return harness;
}

/** Enqueues until a job is rejected. Returns the ids of the stored jobs. */
function fill(harness: EngineHarness, payload = PAYLOAD): number[] {
  const ids: number[] = [];
  for (let round = 0; round < 10_000; round++) {
    const result = harness.startEnqueue({ payload });
    harness.settle();
    if (result.error === undefined) ids.push(result.value!.firstId);
    else return ids;
  }
  throw new Error('the disk never filled up');
}

function rejectionOf(harness: EngineHarness): StoreFullError {
  const result = harness.startEnqueue({ payload: PAYLOAD });
  harness.settle();
  expect(result.error).toBeInstanceOf(StoreFullError);
  return result.error as StoreFullError;
}

/** Claims and releases jobs until the preallocated space is used up and a write fails. */
function claimUntilFull(harness: EngineHarness): void {
  for (let calls = 0; calls < 1000 && harness.engine.full === undefined; calls++) {
    for (const { id, token } of harness.claim()) harness.engine.release([{ id, token, delayMs: 0 }], () => {});
    harness.settle();
  }
}

/** Simulates another process filling the disk until `freeBytes` are left. */
function leave(harness: EngineHarness, freeBytes: number): void {
  harness.disk.capacityBytes -= harness.disk.freeBytes! - freeBytes;
}

it('rejects jobs before the disk is full, reports it, and drains the existing ones', () => {
  const harness = harnessOn(1024 * KIB);
  const ids = fill(harness);
  expect(ids.length).toBeGreaterThan(500);
  const before = harness.files.steps;
  const { code, outcome, freeBytes, location, message } = rejectionOf(harness);
  expect(harness.files.steps).toBe(before);
  expect({ code, outcome, location }).toEqual({ code: 'STORE_FULL', outcome: 'rejected', location: '/store' });
  // What is left: a quarter of the reserve, the space to finish each job, and a copy of one segment.
  expect(freeBytes).toBeLessThan(RESERVE / 4 + ids.length * 256 + 64 * KIB + 2 * KIB);
  expect(message).toContain(`${freeBytes} bytes`);
  expect(harness.engine.full).toContain('Free some space');
  expect(harness.fullChanges).toBe(1);
  expect(harness.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE, fullSinceMs: expect.any(Number) });

  const jobs = harness.claim({ limit: 1000 });
  expect(harness.ack(...jobs)).toEqual(jobs.map(() => 'ok'));
  harness.act('remove', harness.ids(...ids.slice(jobs.length, jobs.length + 100)));
  expect(harness.fatal).toEqual([]);
});

it.each([
  { segmentBytes: 256 * KIB, limit: 1 },
  { segmentBytes: 256 * KIB, limit: 100 },
  { segmentBytes: 4096 * KIB, limit: 1 },
])('drains a disk full of small jobs, $limit per claim, with segments of $segmentBytes bytes', (load) => {
  const harness = harnessOn(1024 * KIB, { segmentBytes: load.segmentBytes, completedKept: 0 });
  const stored = fill(harness, '1').length;
  let done = 0;
  for (let jobs = harness.claim(load); jobs.length > 0; jobs = harness.claim(load)) {
    done += harness.ack(...jobs).length;
    harness.advance(1);
  }
  for (let step = 0; step < 100; step++) harness.advance(100);
  expect(done).toBe(stored);
  expect(harness.engine.full).toBeUndefined();
  expect(fill(harness, '1').length).toBeGreaterThan(stored / 2);
});

it.each([1, 200])(
  'rejects jobs larger than the reserve just after another program fills the disk (%i calls)',
  (calls) => {
    const harness = harnessOn(8192 * KIB);
    harness.enqueue({ payload: PAYLOAD });
    leave(harness, 0);
    const payload = JSON.stringify('p'.repeat((400 * KIB) / calls));
    const results = Array.from({ length: calls }, () => harness.startEnqueue({ payload }));
    harness.settle();
    expect(harness.fatal).toEqual([]);
    expect(results.at(-1)?.error).toBeInstanceOf(StoreFullError);
    expect(harness.ack(...harness.claim({ limit: 1 }))).toEqual(['ok']);
  },
);

it('stops starting jobs near the end of its reserve, can still be opened, and resumes when space is freed', () => {
  const harness = harnessOn(1024 * KIB, { segmentBytes: 4096 * KIB, compactionStepJobs: 0 });
  const [id] = harness.enqueue({ shape: { ...SHAPE, maxAttempts: null } });
  const failWhileStarted = () => {
    for (let jobs = harness.claim(); jobs.length > 0; jobs = harness.claim()) {
      harness.fail(jobs, { retryInMs: 0 }, { class: 'Error', message: 'm'.repeat(500) });
      harness.advance(50);
    }
  };
  failWhileStarted();
  harness.reopen('killed');
  failWhileStarted();
  expect(harness.fatal).toEqual([]);
  const { result } = harness.startClaim({ waitMs: 60_000 });
  harness.advance(10_000);
  expect(harness.engine.full).toContain('no jobs are started');
  expect(result.called).toBe(0);
  leave(harness, RESERVE);
  harness.advance(10_000);
  expect(result.value).toMatchObject([{ id }]);
});

it('stops starting jobs in time when another process fills the disk and the reserve is minimal', () => {
  const harness = harnessOn(1024 * KIB, { compactionStepJobs: 0 });
  harness.enqueue(...Array.from({ length: 2000 }, () => ({})));
  leave(harness, 0);
  for (let jobs = harness.claim({ limit: 1 }); jobs.length > 0; jobs = harness.claim({ limit: 1 }))
    harness.ack(...jobs);
  expect(harness.fatal).toEqual([]);
  expect(harness.engine.full).toContain('no jobs are started');
});

it('does not keep rotating segments while idle on a full disk', () => {
  const harness = harnessOn(1024 * KIB, { segmentBytes: 2000, completedKept: 0 });
  for (let job = 0; job < 10; job++) harness.enqueue({ payload: PAYLOAD });
  leave(harness, 0);
  harness.ack(...harness.claim());
  harness.clock.stall(1000);
  rejectionOf(harness);
  const idle = () => {
    for (let step = 0; step < 200; step++) harness.advance(10);
    leave(harness, 0);
    return harness.engine.storage().segments.at(-1)!.number;
  };
  const last = idle();
  expect(idle()).toBe(last);
});

it('releases half of its reserve when a write finds no space, and retries the same frame', () => {
  const harness = harnessOn(1024 * KIB);
  const ids = harness.enqueue(...Array.from({ length: 50 }, () => ({ payload: PAYLOAD })));
  leave(harness, 0);
  const jobs = harness.claim();
  expect(jobs).toHaveLength(50);
  expect(harness.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE / 2 });
  expect(harness.engine.full).toBeDefined();
  harness.ack(...jobs.slice(0, 25));
  rejectionOf(harness);
  harness.advance(200);
  harness.reopen('crashed');
  const states = ids.map((id) => harness.state(id));
  expect(states.filter((state) => state === 'completed')).toHaveLength(25);
  expect(harness.fatal).toEqual([]);
});

it('accepts jobs again and refills the reserve when space is freed', () => {
  const harness = harnessOn(1024 * KIB);
  harness.enqueue({ payload: PAYLOAD });
  leave(harness, 0);
  claimUntilFull(harness);
  rejectionOf(harness);
  for (const [freeBytes, isFull] of [
    [RESERVE - KIB, true],
    [RESERVE + KIB, false],
  ] as const) {
    leave(harness, freeBytes);
    harness.advance(10_000);
    expect([freeBytes, harness.engine.full !== undefined]).toEqual([freeBytes, isFull]);
  }
  expect(harness.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
  expect(harness.fullChanges).toBe(2);
  harness.enqueue({ payload: PAYLOAD });
  harness.advance(10_000);
  expect(harness.clock.timers).toBeLessThanOrEqual(1);
});

it('keeps reporting full while the disk is intermittently full, but accepts jobs whenever it can', () => {
  const harness = harnessOn(1024 * KIB);
  for (let turn = 0; turn < 10; turn++) {
    leave(harness, 0);
    fill(harness);
    leave(harness, 4 * RESERVE);
    harness.advance(1000);
    harness.enqueue({ payload: PAYLOAD });
    expect(harness.engine.full !== undefined).toBe(turn > 0);
  }
  expect(harness.fullChanges).toBe(3);
  harness.advance(5000);
  expect([harness.engine.full, harness.fullChanges]).toEqual([undefined, 4]);
});

it('stays full after a failed write when the reported free space is not usable', () => {
  const harness = harnessOn(1024 * KIB);
  harness.enqueue({ payload: PAYLOAD });
  leave(harness, 0);
  harness.files.freeBytes = () => 1e9;
  claimUntilFull(harness);
  expect(harness.engine.full).toBeDefined();
  // The store tries to refill the reserve, and whatever it gets is available for the next ack.
  harness.advance(20_000);
  expect(harness.engine.full).toBeDefined();
  rejectionOf(harness);
  leave(harness, 2 * RESERVE);
  harness.advance(10_000);
  expect(harness.engine.full).toBeUndefined();
});

it('rejects a call that is too large for the free space, but accepts smaller ones', () => {
  const harness = harnessOn(1024 * KIB);
  leave(harness, 32 * KIB);
  harness.advance(1000);
  const large = harness.startEnqueue(...Array.from({ length: 100 }, () => ({ payload: PAYLOAD })));
  harness.settle();
  expect(large.error).toMatchObject({ code: 'STORE_FULL' });
  expect(harness.engine.full).toBeUndefined();
  harness.enqueue({ payload: PAYLOAD });
});

it('counts the space promised to earlier calls of the same turn', () => {
  const harness = harnessOn(1024 * KIB);
  leave(harness, RESERVE / 4 + 5 * KIB);
  harness.advance(1000);
  const results = Array.from({ length: 20 }, () => harness.startEnqueue({ payload: PAYLOAD }));
  harness.settle();
  const taken = results.filter(({ error }) => error === undefined).length;
  expect(taken).toBeGreaterThan(5);
  expect(taken).toBeLessThan(10);
  expect(harness.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE });
});

it('frees a full disk by compaction, using the reserve', () => {
  const harness = harnessOn(700 * KIB, { completedKept: 0 });
  const kept = harness.enqueue({ shape: { ...SHAPE, queue: 'rare' }, payload: PAYLOAD });
  const ids = fill(harness);
  leave(harness, 0);
  const { bytes } = harness.engine.storage();
  for (let done = 0; done < ids.length * 0.8;) {
    const jobs = harness.claim({ limit: 50 });
    harness.ack(...jobs);
    done += jobs.length;
    harness.advance(20);
  }
  for (let turn = 0; turn < 200; turn++) harness.advance(20);
  expect(harness.fatal).toEqual([]);
  const after = harness.engine.storage();
  expect(after.compaction).toMatchObject({ running: false });
  expect(after.compaction!.movedJobs).toBeGreaterThan(0);
  expect(after.bytes).toBeLessThan(bytes / 2);
  harness.advance(10_000);
  expect(harness.engine.full).toBeUndefined();
  harness.enqueue({ payload: PAYLOAD });
  harness.reopen('crashed');
  expect(harness.state(kept[0]!)).toBe('ready');
});

it('delays compaction until there is space for its copies', () => {
  const harness = harnessOn(700 * KIB, { completedKept: 0 });
  const ids = fill(harness);
  // Remove the newer jobs, so that the oldest segment is full of live ones.
  harness.act('remove', harness.ids(...ids.slice(ids.length * 0.3)));
  leave(harness, 0);
  harness.claim({ limit: 1 });
  harness.advance(1000);
  const stopped = harness.engine.storage().compaction!.stoppedBy;
  expect(stopped?.problem).toContain('must be rewritten');
  leave(harness, 200 * KIB);
  for (let turn = 0; turn < 600; turn++) harness.advance(20);
  expect(harness.engine.storage().compaction).toMatchObject({ running: false });
  expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(200 * KIB);
  expect(harness.fatal).toEqual([]);
});

it('opens on a full disk with what is left of the reserve', () => {
  const harness = harnessOn(1024 * KIB);
  const ids = harness.enqueue({ payload: PAYLOAD }, { payload: PAYLOAD });
  leave(harness, 0);
  harness.reopen('killed');
  expect(ids.map((id) => harness.state(id))).toEqual(['ready', 'ready']);
  expect(harness.engine.full).toBeDefined();
  expect(harness.ack(...harness.claim())).toEqual(['ok', 'ok']);
  harness.close();
  leave(harness, 2 * RESERVE);
  harness.reopen('killed');
  harness.advance(100);
  expect(harness.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
});

it('fails like any other write error when the reserve is exhausted, and recovers from the log', () => {
  const harness = harnessOn(1024 * KIB, { reserveBytes: RESERVE });
  const [id] = harness.enqueue({ payload: PAYLOAD });
  harness.claim();
  leave(harness, 0);
  // The reported free space is not usable, so nothing is rejected in time.
  harness.files.freeBytes = () => 1e9;
  for (let turn = 0; turn < 2000 && harness.fatal.length === 0; turn++) {
    harness.engine.pause({ queue: 'other', by: { actor: 'olga' } }, () => {});
    harness.settle();
  }
  expect(harness.fatal).toMatchObject([{ code: 'STORE_FAILED', outcome: 'unknown' }]);
  harness.disk.capacityBytes = 2048 * KIB;
  harness.reopen('killed');
  expect(harness.state(id!)).toBe('scheduled');
});

it('fails the store when a sync finds no space', () => {
  const harness = harnessOn(1024 * KIB);
  harness.startEnqueue({ payload: PAYLOAD });
  // The disk operations are: write the frame, preallocate, sync.
  harness.files.plan = { atStep: harness.files.steps + 2, fault: 'ENOSPC' };
  harness.settle();
  expect(harness.fatal).toMatchObject([{ code: 'STORE_FAILED' }]);
});
