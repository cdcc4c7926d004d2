import { decodeSegmentHeader } from '../../../src/log-store/log/format/segment-header.js';
import { LOG_FEATURE } from '../../../src/log-store/log/log-record.js';
import { type EngineHarness, SHAPE } from './engine-harness.js';

/** Runs unrelated jobs until all current segments are retired. */
export function retireSegments(harness: EngineHarness): void {
  const before = harness.engine.storage().segments.at(-1)!.file;
  for (let round = 0; round < 200; round++) {
    harness.enqueue({ payload: 'x'.repeat(20_000), shape: { ...SHAPE, queue: 'other' } });
    harness.ack(...harness.claim({ queues: ['other'] }));
    harness.act('remove', { all: { state: 'completed', queue: 'other' } });
    harness.advance(100);
    const { segments } = harness.engine.storage();
    if (!segments.some(({ file }) => file === before)) return;
  }
  throw new Error('no segment was retired');
}

/** The feature bits of each segment that are set on first use, oldest first. */
export function featuresOf(files: ReadonlyMap<string, Uint8Array>): number[] {
  return allFeaturesOf(files).map((features) => features & ~LOG_FEATURE.errorDetails);
}

/** Includes the bit that is set in advance. */
export function allFeaturesOf(files: ReadonlyMap<string, Uint8Array>): number[] {
  return [...files.keys()].sort().map((name) => decodeSegmentHeader(files.get(name)!, name).incompatibleFeatures);
}
