import { expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 256 * 1024;
const YEAR_MS = 365 * 86_400_000;
const DEAD_JOBS = 1000;
const PER_SECOND = 20;
const BACKLOG_SECONDS = 60;
const PAYLOAD = JSON.stringify({ text: 'p'.repeat(180) });

/** Returns the live and total bytes of all segments. */
function sizes(harness: EngineHarness): { readonly live: number; readonly bytes: number } {
  const { segments, bytes } = harness.engine.storage();
  return { live: segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0), bytes };
}

it('keeps the log under twice the live bytes plus two segments during an hour of steady load', {
  timeout: 60_000,
}, () => {
  const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 100 });
  const [nextYear] = harness.enqueue({ shape: { ...SHAPE, queue: 'rare' }, delayMs: YEAR_MS, payload: '"rare"' });
  const deadShape = { ...SHAPE, queue: 'dead' };
  const dead = harness.enqueue(...Array.from({ length: DEAD_JOBS }, () => ({ shape: deadShape, payload: PAYLOAD })));
  const error = { class: 'Error', message: 'no such address', stack: 's'.repeat(500) };
  for (let jobs = harness.claim({ queues: ['dead'] }); jobs.length > 0; jobs = harness.claim({ queues: ['dead'] })) {
    harness.fail(jobs, 'dead', error);
  }
  let most = 0;
  let written = 0;
  for (let second = 0; second < 3600; second++) {
    harness.enqueue(...Array.from({ length: PER_SECOND }, () => ({ payload: PAYLOAD })));
    if (second >= BACKLOG_SECONDS) harness.ack(...harness.claim({ limit: PER_SECOND }));
    written += PER_SECOND * PAYLOAD.length;
    for (let part = 0; part < 4; part++) harness.advance(250);
    const { live, bytes } = sizes(harness);
    most = Math.max(most, (bytes - 2 * live) / SEGMENT_BYTES);
  }
  // Far more was written than remains on disk, so compaction must have run.
  const { live, bytes } = sizes(harness);
  expect(written).toBeGreaterThan(4 * bytes);
  expect(live).toBeGreaterThan(2 * SEGMENT_BYTES);
  expect(most).toBeLessThanOrEqual(2);
  const { compaction, segments } = harness.engine.storage();
  expect(compaction!.movedJobs).toBeGreaterThan(DEAD_JOBS);
  expect(segments[0]!.number).toBeGreaterThan(10);
  console.log(
    `an hour: ${(written / 2 ** 20).toFixed(1)} MiB of payloads; ` +
      `at the end live ${(live / 2 ** 20).toFixed(2)} MiB, on disk ` +
      `${(bytes / 2 ** 20).toFixed(2)} MiB; at most 2 × live + ${most.toFixed(2)} segments; ` +
      `${compaction!.movedJobs} jobs (${(compaction!.movedBytes / 2 ** 20).toFixed(1)} MiB) rewritten`,
  );

  harness.reopen('closed');
  expect(harness.state(nextYear!)).toBe('scheduled');
  for (const id of dead) {
    const { state, attemptLog } = harness.job(id)!;
    expect([state, attemptLog]).toMatchObject(['dead', [{ attempt: 1, outcome: 'failed', error }]]);
  }
  harness.advance(1000);
  harness.advance(1000);
  expect(harness.clock.timers).toBeLessThanOrEqual(1);
  expect(harness.engine.storage().compaction!.running).toBe(false);
});
