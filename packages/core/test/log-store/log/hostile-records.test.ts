import { LogCorruptError } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import {
  encodeFrameHeader,
  FRAME_HEADER_BYTES,
  type FrameHeader,
} from '../../../src/log-store/log/format/frame-codec.js';
import { finishRecord, RECORD_HEADER_BYTES } from '../../../src/log-store/log/format/record-codec.js';
import { locationOffset, locationSegment, segmentName } from '../../../src/log-store/log/format/segment-name.js';
import { examineLog } from '../../../src/log-store/log/recovery/log-examination.js';
import type { EngineHarness } from '../model/engine-harness.js';
import { filesOf, openFiles, runGoldenScenario } from './golden-scenario.js';

const seed = Number(process.env.HOLDFAST_SEED ?? Math.floor(Math.random() * 2 ** 31));
const TRIES_PER_KIND = Number(process.env.HOLDFAST_RUNS ?? 20);
/** Lengths, counts, IDs and links are at the start of a record body; strings follow them. */
const HEAD_BYTES = 140;
const VALUES = [0, 1, 127, 128, 255];
const WIDTHS = [1, 1, 2, 4, 8];

interface Place {
  readonly name: string;
  readonly frame: FrameHeader;
  readonly offset: number;
  readonly recordBytes: number;
}

it(`rejects or safely serves a log with altered records and valid checksums (seed ${seed})`, {
  timeout: 120_000,
}, () => {
  const random = new SeededRandom(seed);
  const harness = runGoldenScenario();
  const files = filesOf(harness);
  const results = { rejected: 0, served: 0 };
  for (const places of placesByKind(harness).values()) {
    for (let tries = 0; tries < TRIES_PER_KIND; tries++) {
      const place = oneOf(random, places);
      const changed = new Map(files).set(place.name, forged(files.get(place.name)!, place, random));
      const opened = unlessDamaged(() => openFiles(changed, harness.clock.now()));
      if (opened !== undefined) readAndCompact(opened);
      results[opened === undefined ? 'rejected' : 'served']++;
    }
  }
  expect(Math.min(results.rejected, results.served)).toBeGreaterThan(0);
});

function placesByKind(harness: EngineHarness): Map<number, Place[]> {
  const places = new Map<number, Place[]>();
  const frames: FrameHeader[] = [];
  examineLog(harness.files, '/store', {
    frame: (_, header) => frames.push(header),
    record: ({ kind, location, recordBytes }) => {
      const name = segmentName(locationSegment(location));
      const place = { name, frame: frames.at(-1)!, offset: locationOffset(location), recordBytes };
      places.set(kind, [...(places.get(kind) ?? []), place]);
    },
  });
  return places;
}

/** Overwrites some bytes of one record's body and recomputes all checksums. */
function forged(file: Uint8Array, { frame, offset, recordBytes }: Place, random: SeededRandom): Uint8Array {
  const bytes = file.slice();
  const view = new DataView(bytes.buffer);
  const end = offset + recordBytes;
  const reach = Math.min(recordBytes - RECORD_HEADER_BYTES, oneOf(random, [HEAD_BYTES, recordBytes]));
  const from = offset + RECORD_HEADER_BYTES + Math.floor(random.fraction() * reach);
  bytes.fill(oneOf(random, VALUES), from, Math.min(from + oneOf(random, WIDTHS), end));
  finishRecord(bytes, view, offset, end);
  const recordsAt = frame.offset + FRAME_HEADER_BYTES;
  const recordsCrc = crc32c(bytes, recordsAt, recordsAt + frame.recordsBytes);
  encodeFrameHeader(bytes, view, frame.offset, { ...frame, recordsCrc });
  return bytes;
}

function readAndCompact(harness: EngineHarness): void {
  const page = unlessDamaged(() => harness.engine.browse({}, { limit: 200 }));
  for (const { id } of page?.rows ?? []) unlessDamaged(() => harness.engine.job(id));
  for (let turn = 0; turn < 30; turn++) harness.advance(3);
  expect(harness.fatal).toEqual([]);
}

function unlessDamaged<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof LogCorruptError) return undefined;
    throw error;
  }
}

function oneOf<Value>(random: SeededRandom, values: readonly Value[]): Value {
  return values[Math.floor(random.fraction() * values.length)]!;
}
