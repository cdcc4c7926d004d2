// Generates a golden log: `node make-golden.mjs v1`. Run it once per released format version,
// with that version built. Never regenerate the result.
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const { NodeFileSystem, SegmentedLog } = await import(
  new URL('../../../dist/log-store/internal.js', import.meta.url).href
);
const directory = join(import.meta.dirname, '..', '..', 'golden', process.argv[2] ?? '');
if (process.argv[2] === undefined || existsSync(directory)) throw new Error('Pass the name of a new directory.');

let state = 1;
function nextByte() {
  state = (state * 75 + 74) % 65537;
  return state & 255;
}

const random = {
  fraction: () => 0.5,
  bytes: (/** @type {number} */ count) => Uint8Array.from({ length: count }, nextByte),
};

function open() {
  return SegmentedLog.open(
    {
      directory,
      fileSystem: new NodeFileSystem(),
      random,
      now: () => 1_790_000_000_000,
      monotonicMs: () => 0,
      segmentBytes: 1000,
    },
    { record: () => {}, nextId: () => 1 },
  );
}

/** Writes records of kinds 1 to `count`, each filled with its kind number. The last one is flagged as skippable. */
function writeFrame(/** @type {any} */ log, /** @type {number} */ count) {
  for (let kind = 1; kind <= count; kind++) {
    const { buffer, offset, bodyBytes } = log.reserve(kind, kind * 30, kind === count ? 1 : 0);
    buffer.fill(kind, offset, offset + bodyBytes);
  }
  log.write(100 + count);
}

// A cleanly closed first run writes three segments with every frame type. The second run ends without closing.
const first = open();
for (const count of [1, 5, 6, 2, 7]) {
  writeFrame(first, count);
  first.syncNow();
}
first.writeIdle();
first.close();
const second = open();
writeFrame(second, 3);
second.syncNow();
writeFrame(second, 4);
second.abandon();
