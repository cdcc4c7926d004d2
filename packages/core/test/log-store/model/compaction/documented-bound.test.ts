import { expect, it, onTestFinished } from 'vitest';
import type { ClaimedJob } from '../../../../src/log-store/engine/engine-calls.js';
import { SegmentedLog } from '../../../../src/log-store/log/segmented-log.js';
import { EngineHarness, SHAPE } from '../engine-harness.js';
import { NAMESPACE, put, startCommit } from '../entry-harness.js';

const SEGMENT_BYTES = 256 * 1024;
const JOBS = 1000;
const PAYLOAD = JSON.stringify('p'.repeat(100));
const ERROR = { class: 'Error', message: 'no such address', stack: 's'.repeat(100) };
const ERROR_BYTES = Object.values(ERROR).join('').length;
/** Simulated costs, close to the real ones. Without them compaction takes no time and never falls behind. */
const READ_MS = 0.01;
const TURN_MS = 2;

/** The formula in docs/operations/log-store.md. */
function documentedBytes(attempts: number, errorBytes: number): number {
  const live = JOBS * (70 + PAYLOAD.length + Math.min(attempts, 50) * (150 + errorBytes));
  return 2 * live + 3 * SEGMENT_BYTES + 256 * JOBS;
}

function start(): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES });
  const { readRecord } = SegmentedLog.prototype;
  // Not a spy, which would keep the arguments and results of a million calls.
  SegmentedLog.prototype.readRecord = function (...given) {
    harness.clock.stall(READ_MS);
    return readRecord.apply(this, given);
  };
  onTestFinished(() => {
    SegmentedLog.prototype.readRecord = readRecord;
  });
  const job = { shape: { ...SHAPE, maxAttempts: null }, payload: PAYLOAD };
  harness.enqueue(...Array.from({ length: JOBS }, () => job));
  return harness;
}

/** The engine is never idle, so its timer runs only between turns, as it does on a saturated thread. */
function endTurn(harness: EngineHarness): void {
  harness.clock.stall(TURN_MS);
  harness.engine.catchUp();
  harness.settle();
}

function claimAll(harness: EngineHarness): readonly ClaimedJob[] {
  const jobs = harness.claim({ limit: JOBS, leaseMs: 3_600_000 });
  expect(jobs).toHaveLength(JOBS);
  endTurn(harness);
  return jobs;
}

type Settle = (harness: EngineHarness, jobs: readonly ClaimedJob[]) => unknown;

it.each<[string, number, number, Settle]>([
  ['released', 600, 0, (harness, jobs) => harness.release(...jobs.map((job) => ({ ...job, delayMs: 0 })))],
  ['snoozed', 200, 0, (harness, jobs) => harness.release(...jobs.map((job) => ({ ...job, delayMs: 1 })))],
  ['retried', 200, ERROR_BYTES, (harness, jobs) => harness.fail(jobs, { retryInMs: 0 }, ERROR)],
])('keeps the documented size when jobs are %s %i times', { timeout: 120_000 }, (_, rounds, errorBytes, settle) => {
  const harness = start();
  let most = 0;
  for (let round = 1; round <= rounds; round++) {
    settle(harness, claimAll(harness));
    endTurn(harness);
    most = Math.max(most, harness.engine.storage().bytes / documentedBytes(round, errorBytes));
  }
  expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThan(JOBS);
  expect(most).toBeLessThanOrEqual(1);
});

it('keeps the documented size when running jobs report progress and extend their leases', { timeout: 60_000 }, () => {
  const harness = start();
  const jobs = claimAll(harness);
  let most = 0;
  for (let round = 0; round < 200; round++) {
    harness.note(...jobs.map((job) => ({ ...job, note: { progress: String(round), lines: [], droppedLines: 0 } })));
    harness.extend(...jobs.map((job) => ({ ...job, leaseMs: 3_600_000 })));
    endTurn(harness);
    most = Math.max(most, harness.engine.storage().bytes / documentedBytes(1, 0));
  }
  expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThan(JOBS);
  expect(most).toBeLessThanOrEqual(1);
});

it('keeps the documented size when some entries are rewritten and the others never', { timeout: 60_000 }, () => {
  const harness = start();
  const writes = Array.from({ length: 2000 }, (_, index) => put(String(index).padStart(4, '0'), 'v'.repeat(400)));
  const liveBytes = writes.length * (34 + NAMESPACE.length + 4 + 400);
  let most = 0;
  for (let round = 0; round < 600; round++) {
    const from = 100 * (round < 20 ? round : round % 6);
    startCommit(harness, { writes: writes.slice(from, from + 100) });
    endTurn(harness);
    most = Math.max(most, harness.engine.storage().bytes / (documentedBytes(0, 0) + 2 * liveBytes));
  }
  expect(harness.engine.storage().compaction!.freedBytes).toBeGreaterThan(10 * liveBytes);
  expect(most).toBeLessThanOrEqual(1);
});
