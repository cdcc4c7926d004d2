import { expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../engine-harness.js';

const SEGMENT_BYTES = 256 * 1024;
const YEAR_MS = 365 * 86_400_000;
const DEAD_JOBS = 1000;
const MILLISECONDS = 600;
const PAYLOAD = JSON.stringify({ text: 'p'.repeat(150) });
const ERROR = { class: 'Error', message: 'no such address', stack: 's'.repeat(300) };

function many(count: number, queue: string) {
  return Array.from({ length: count }, () => ({ shape: { ...SHAPE, queue }, payload: PAYLOAD }));
}

/** Returns the live and total size of the log, in segments. */
function sizes(harness: EngineHarness): { readonly live: number; readonly all: number } {
  const { segments, bytes } = harness.engine.storage();
  const live = segments.reduce((sum, { liveBytes }) => sum + liveBytes!, 0);
  return { live: live / SEGMENT_BYTES, all: bytes / SEGMENT_BYTES };
}

/** Starts with one job scheduled for next year and a thousand dead jobs with errors. */
function startWithOldJobs(): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: SEGMENT_BYTES, completedKept: 100 });
  harness.enqueue({ shape: { ...SHAPE, queue: 'rare' }, delayMs: YEAR_MS, payload: '"rare"' });
  harness.enqueue(...many(DEAD_JOBS, 'dead'));
  for (let jobs = harness.claim({ queues: ['dead'] }); jobs.length > 0; jobs = harness.claim({ queues: ['dead'] })) {
    harness.fail(jobs, 'dead', ERROR);
  }
  return harness;
}

// A segment fills in 40, 20 or 13 ms, which corresponds to 1.6, 3.2 or 4.8 GB/s with 64 MiB segments.
it.each([
  [20, 2000],
  [40, 2000],
  [60, 3000],
  [20, 10_000],
])(
  'keeps the log under twice the live bytes plus two segments at %i jobs per ms with a backlog of %i',
  {
    timeout: 60_000,
  },
  (jobsPerMs, backlog) => {
    const harness = startWithOldJobs();
    harness.enqueue(...many(backlog, 'mail'));
    const first = harness.engine.storage().segments.at(-1)!.number;
    let most = 0;
    for (let ms = 0; ms < MILLISECONDS; ms++) {
      harness.enqueue(...many(jobsPerMs, 'mail'));
      harness.ack(...harness.claim({ limit: jobsPerMs }));
      harness.advance(1);
      const { live, all } = sizes(harness);
      most = Math.max(most, all - 2 * live);
    }
    const { compaction, segments } = harness.engine.storage();
    const written = segments.at(-1)!.number - first;
    const moved = compaction!.movedBytes / SEGMENT_BYTES;
    const { live, all } = sizes(harness);
    console.log(
      `${jobsPerMs} jobs per ms: ${written} segments in ${MILLISECONDS} ms, ` +
        `${moved.toFixed(1)} of them rewritten; at the end live ` +
        `${live.toFixed(2)} segments, on disk ${all.toFixed(2)}; at most 2 × live + ${most.toFixed(2)}`,
    );
    expect(written).toBeGreaterThan(10);
    expect(compaction!.movedJobs).toBeGreaterThan(DEAD_JOBS);
    expect(most).toBeLessThanOrEqual(2);
  },
);
