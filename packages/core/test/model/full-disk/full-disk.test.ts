import { StoreFullError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const KIB = 1024;
const RESERVE = 64 * KIB;
const PAYLOAD = JSON.stringify('p'.repeat(500));

/** Opens a store on a disk of the given size and waits for its reserve to be written. */
function rigOn(capacityBytes: number, options = {}): EngineHarness {
  const rig = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: RESERVE, ...options });
  rig.disk.capacityBytes = capacityBytes;
  rig.advance(100);
  expect(rig.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
  return rig;
}

/** Enqueues until a job is rejected. Returns the ids of the stored jobs. */
function fill(rig: EngineHarness, payload = PAYLOAD): number[] {
  const ids: number[] = [];
  for (let round = 0; round < 10_000; round++) {
    const answer = rig.startEnqueue({ payload });
    rig.settle();
    if (answer.error === undefined) ids.push(answer.value!.firstId);
    else return ids;
  }
  throw new Error('the disk never filled up');
}

function refusalOf(rig: EngineHarness): StoreFullError {
  const answer = rig.startEnqueue({ payload: PAYLOAD });
  rig.settle();
  expect(answer.error).toBeInstanceOf(StoreFullError);
  return answer.error as StoreFullError;
}

/** Claims and releases jobs until the preallocated space is used up and a write fails. */
function claimUntilFull(rig: EngineHarness): void {
  for (let calls = 0; calls < 1000 && rig.engine.full === undefined; calls++) {
    for (const { id, token } of rig.claim()) rig.engine.release([{ id, token, delayMs: 0 }], () => {});
    rig.settle();
  }
}

/** Simulates another process filling the disk until `freeBytes` are left. */
function leave(rig: EngineHarness, freeBytes: number): void {
  rig.disk.capacityBytes -= rig.disk.freeBytes! - freeBytes;
}

it('rejects jobs before the disk is full, reports it, and drains the existing ones', () => {
  const rig = rigOn(1024 * KIB);
  const ids = fill(rig);
  expect(ids.length).toBeGreaterThan(500);
  const before = rig.files.steps;
  const { code, outcome, freeBytes, location, message } = refusalOf(rig);
  expect(rig.files.steps).toBe(before);
  expect({ code, outcome, location }).toEqual({ code: 'STORE_FULL', outcome: 'rejected', location: '/store' });
  // What is left: a quarter of the reserve, the space to finish each job, and a copy of one segment.
  expect(freeBytes).toBeLessThan(RESERVE / 4 + ids.length * 256 + 64 * KIB + 2 * KIB);
  expect(message).toContain(`${freeBytes} bytes`);
  expect(rig.engine.full).toContain('Free some space');
  expect(rig.fullChanges).toBe(1);
  expect(rig.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE, fullSinceMs: expect.any(Number) });

  const jobs = rig.claim({ limit: 1000 });
  expect(rig.ack(...jobs)).toEqual(jobs.map(() => 'ok'));
  rig.act('remove', rig.ids(...ids.slice(jobs.length, jobs.length + 100)));
  expect(rig.fatal).toEqual([]);
});

it.each([
  { segmentBytes: 256 * KIB, limit: 1 },
  { segmentBytes: 256 * KIB, limit: 100 },
  { segmentBytes: 4096 * KIB, limit: 1 },
])('drains a disk full of small jobs, $limit per claim, with segments of $segmentBytes bytes', (load) => {
  const rig = rigOn(1024 * KIB, { segmentBytes: load.segmentBytes, completedKept: 0 });
  const stored = fill(rig, '1').length;
  let done = 0;
  for (let jobs = rig.claim(load); jobs.length > 0; jobs = rig.claim(load)) {
    done += rig.ack(...jobs).length;
    rig.advance(1);
  }
  for (let step = 0; step < 100; step++) rig.advance(100);
  expect(done).toBe(stored);
  expect(rig.engine.full).toBeUndefined();
  expect(fill(rig, '1').length).toBeGreaterThan(stored / 2);
});

it('stops starting jobs near the end of its reserve, can still be opened, and resumes when space is freed', () => {
  const rig = rigOn(1024 * KIB, { segmentBytes: 4096 * KIB, compactionStepJobs: 0 });
  const [id] = rig.enqueue({ shape: { ...SHAPE, maxAttempts: null } });
  const failWhileStarted = () => {
    for (let jobs = rig.claim(); jobs.length > 0; jobs = rig.claim()) {
      rig.fail(jobs, { retryInMs: 0 }, { class: 'Error', message: 'm'.repeat(500) });
      rig.advance(50);
    }
  };
  failWhileStarted();
  rig.reopen('killed');
  failWhileStarted();
  expect(rig.fatal).toEqual([]);
  const { answer } = rig.startClaim({ waitMs: 60_000 });
  rig.advance(10_000);
  expect(rig.engine.full).toContain('no jobs are started');
  expect(answer.called).toBe(0);
  leave(rig, RESERVE);
  rig.advance(10_000);
  expect(answer.value).toMatchObject([{ id }]);
});

it('stops starting jobs in time when another process fills the disk and the reserve is minimal', () => {
  const rig = rigOn(1024 * KIB, { compactionStepJobs: 0 });
  rig.enqueue(...Array.from({ length: 2000 }, () => ({})));
  leave(rig, 0);
  for (let jobs = rig.claim({ limit: 1 }); jobs.length > 0; jobs = rig.claim({ limit: 1 })) rig.ack(...jobs);
  expect(rig.fatal).toEqual([]);
  expect(rig.engine.full).toContain('no jobs are started');
});

it('does not keep rotating segments while idle on a full disk', () => {
  const rig = rigOn(1024 * KIB, { segmentBytes: 2000, completedKept: 0 });
  for (let job = 0; job < 10; job++) rig.enqueue({ payload: PAYLOAD });
  leave(rig, 0);
  rig.ack(...rig.claim());
  rig.clock.stall(1000);
  refusalOf(rig);
  const idle = () => {
    for (let step = 0; step < 200; step++) rig.advance(10);
    leave(rig, 0);
    return rig.engine.storage().segments.at(-1)!.number;
  };
  const last = idle();
  expect(idle()).toBe(last);
});

it('releases half of its reserve when a write finds no space, and retries the same frame', () => {
  const rig = rigOn(1024 * KIB);
  const ids = rig.enqueue(...Array.from({ length: 50 }, () => ({ payload: PAYLOAD })));
  leave(rig, 0);
  const jobs = rig.claim();
  expect(jobs).toHaveLength(50);
  expect(rig.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE / 2 });
  expect(rig.engine.full).toBeDefined();
  rig.ack(...jobs.slice(0, 25));
  refusalOf(rig);
  rig.advance(200);
  rig.reopen('crashed');
  const states = ids.map((id) => rig.state(id));
  expect(states.filter((state) => state === 'completed')).toHaveLength(25);
  expect(rig.fatal).toEqual([]);
});

it('accepts jobs again and refills the reserve when space is freed', () => {
  const rig = rigOn(1024 * KIB);
  rig.enqueue({ payload: PAYLOAD });
  leave(rig, 0);
  claimUntilFull(rig);
  refusalOf(rig);
  for (const [freeBytes, isFull] of [
    [RESERVE - KIB, true],
    [RESERVE + KIB, false],
  ] as const) {
    leave(rig, freeBytes);
    rig.advance(10_000);
    expect([freeBytes, rig.engine.full !== undefined]).toEqual([freeBytes, isFull]);
  }
  expect(rig.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
  expect(rig.fullChanges).toBe(2);
  rig.enqueue({ payload: PAYLOAD });
  rig.advance(10_000);
  expect(rig.clock.timers).toBeLessThanOrEqual(1);
});

it('keeps reporting full while the disk is intermittently full, but accepts jobs whenever it can', () => {
  const rig = rigOn(1024 * KIB);
  for (let turn = 0; turn < 10; turn++) {
    leave(rig, 0);
    fill(rig);
    leave(rig, 4 * RESERVE);
    rig.advance(1000);
    rig.enqueue({ payload: PAYLOAD });
    expect(rig.engine.full !== undefined).toBe(turn > 0);
  }
  expect(rig.fullChanges).toBe(3);
  rig.advance(5000);
  expect([rig.engine.full, rig.fullChanges]).toEqual([undefined, 4]);
});

it('stays full after a failed write when the reported free space is not usable', () => {
  const rig = rigOn(1024 * KIB);
  rig.enqueue({ payload: PAYLOAD });
  leave(rig, 0);
  rig.files.freeBytes = () => 1e9;
  claimUntilFull(rig);
  expect(rig.engine.full).toBeDefined();
  // The store tries to refill the reserve, and whatever it gets is available for the next ack.
  rig.advance(20_000);
  expect(rig.engine.full).toBeDefined();
  refusalOf(rig);
  leave(rig, 2 * RESERVE);
  rig.advance(10_000);
  expect(rig.engine.full).toBeUndefined();
});

it('rejects a call that is too large for the free space, but accepts smaller ones', () => {
  const rig = rigOn(1024 * KIB);
  leave(rig, 32 * KIB);
  rig.advance(1000);
  const large = rig.startEnqueue(...Array.from({ length: 100 }, () => ({ payload: PAYLOAD })));
  rig.settle();
  expect(large.error).toMatchObject({ code: 'STORE_FULL' });
  expect(rig.engine.full).toBeUndefined();
  rig.enqueue({ payload: PAYLOAD });
});

it('counts the space promised to earlier calls of the same turn', () => {
  const rig = rigOn(1024 * KIB);
  leave(rig, RESERVE / 4 + 5 * KIB);
  rig.advance(1000);
  const answers = Array.from({ length: 20 }, () => rig.startEnqueue({ payload: PAYLOAD }));
  rig.settle();
  const taken = answers.filter(({ error }) => error === undefined).length;
  expect(taken).toBeGreaterThan(5);
  expect(taken).toBeLessThan(10);
  expect(rig.engine.storage().diskReserve).toMatchObject({ heldBytes: RESERVE });
});

it('frees a full disk by compaction, using the reserve', () => {
  const rig = rigOn(700 * KIB, { completedKept: 0 });
  const kept = rig.enqueue({ shape: { ...SHAPE, queue: 'rare' }, payload: PAYLOAD });
  const ids = fill(rig);
  leave(rig, 0);
  const { bytes } = rig.engine.storage();
  for (let done = 0; done < ids.length * 0.8; ) {
    const jobs = rig.claim({ limit: 50 });
    rig.ack(...jobs);
    done += jobs.length;
    rig.advance(20);
  }
  for (let turn = 0; turn < 200; turn++) rig.advance(20);
  expect(rig.fatal).toEqual([]);
  const after = rig.engine.storage();
  expect(after.compaction).toMatchObject({ running: false });
  expect(after.compaction!.movedJobs).toBeGreaterThan(0);
  expect(after.bytes).toBeLessThan(bytes / 2);
  rig.advance(10_000);
  expect(rig.engine.full).toBeUndefined();
  rig.enqueue({ payload: PAYLOAD });
  rig.reopen('crashed');
  expect(rig.state(kept[0]!)).toBe('ready');
});

it('delays compaction until there is space for its copies', () => {
  const rig = rigOn(700 * KIB, { completedKept: 0 });
  const ids = fill(rig);
  // Remove the newer jobs, so that the oldest segment is full of live ones.
  rig.act('remove', rig.ids(...ids.slice(ids.length * 0.3)));
  leave(rig, 0);
  rig.claim({ limit: 1 });
  rig.advance(1000);
  const stopped = rig.engine.storage().compaction!.stoppedBy;
  expect(stopped?.problem).toContain('must be rewritten');
  leave(rig, 200 * KIB);
  for (let turn = 0; turn < 600; turn++) rig.advance(20);
  expect(rig.engine.storage().compaction).toMatchObject({ running: false });
  expect(rig.engine.storage().compaction!.freedBytes).toBeGreaterThan(200 * KIB);
  expect(rig.fatal).toEqual([]);
});

it('opens on a full disk with what is left of the reserve', () => {
  const rig = rigOn(1024 * KIB);
  const ids = rig.enqueue({ payload: PAYLOAD }, { payload: PAYLOAD });
  leave(rig, 0);
  rig.reopen('killed');
  expect(ids.map((id) => rig.state(id))).toEqual(['ready', 'ready']);
  expect(rig.engine.full).toBeDefined();
  expect(rig.ack(...rig.claim())).toEqual(['ok', 'ok']);
  rig.close();
  leave(rig, 2 * RESERVE);
  rig.reopen('killed');
  rig.advance(100);
  expect(rig.engine.storage().diskReserve).toEqual({ bytes: RESERVE, heldBytes: RESERVE });
});

it('fails like any other write error when the reserve is exhausted, and recovers from the log', () => {
  const rig = rigOn(1024 * KIB, { reserveBytes: RESERVE });
  const [id] = rig.enqueue({ payload: PAYLOAD });
  rig.claim();
  leave(rig, 0);
  // The reported free space is not usable, so nothing is rejected in time.
  rig.files.freeBytes = () => 1e9;
  for (let turn = 0; turn < 2000 && rig.fatal.length === 0; turn++) {
    rig.engine.pause({ queue: 'other', by: { actor: 'olga' } }, () => {});
    rig.settle();
  }
  expect(rig.fatal).toMatchObject([{ code: 'STORE_FAILED', outcome: 'unknown' }]);
  rig.disk.capacityBytes = 2048 * KIB;
  rig.reopen('killed');
  expect(rig.state(id!)).toBe('scheduled');
});

it('fails the store when a sync finds no space', () => {
  const rig = rigOn(1024 * KIB);
  rig.startEnqueue({ payload: PAYLOAD });
  // The disk operations are: write the frame, preallocate, sync.
  rig.files.plan = { atStep: rig.files.steps + 2, fault: 'ENOSPC' };
  rig.settle();
  expect(rig.fatal).toMatchObject([{ code: 'STORE_FAILED' }]);
});
