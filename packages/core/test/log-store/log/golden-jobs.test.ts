import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import type { FileSystem } from '../../../src/log-store/log/disk/file-system.js';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { NodeFileSystem } from '../../../src/log-store/log/node-file-system.js';
import { examineLog } from '../../../src/log-store/log/recovery/log-examination.js';
import { RECORD } from '../../../src/log-store/state/records/record-kinds.js';
import { allJobs } from '../model/compaction/staged-store.js';
import { captureIn, eachOf, newCapture, SHAPE } from '../model/engine-harness.js';
import { GOLDEN_REQUEST, type GoldenView, openFiles, runGoldenScenario } from './golden-scenario.js';

interface LogPlace {
  readonly fileSystem: FileSystem;
  readonly directory: string;
}

const GOLDEN = fileURLToPath(new URL('../../golden/jobs-v1', import.meta.url));
const NAMES = readdirSync(GOLDEN).sort();
const VIEW = JSON.parse(readFileSync(`${GOLDEN}.json`, 'utf8')) as GoldenView;

/** Every record kind that existed when the golden data was written. */
const KINDS = Array.from({ length: 22 }, (_, before) => before + 1);

const SUMS = [
  '0000000015.segment 9aabf2b5',
  '0000000016.segment dfddeec7',
  '0000000017.segment bcea6551',
  '0000000018.segment 71fde542',
  '0000000019.segment d0746da6',
  '0000000020.segment 740b9626',
  '0000000021.segment 8bef73f7',
  '0000000022.segment b87033b0',
  '0000000023.segment a78a696a',
  '0000000024.segment a8fae64c',
  '0000000025.segment 93a4f440',
];

function files(): Map<string, Uint8Array> {
  return new Map(NAMES.map((name) => [name, readFileSync(join(GOLDEN, name))]));
}

it('has unmodified golden files', () => {
  expect([...files()].map(([name, bytes]) => `${name} ${crc32c(bytes).toString(16)}`)).toEqual(SUMS);
});

it.each([
  ['it', (): LogPlace => ({ fileSystem: new NodeFileSystem(), directory: GOLDEN })],
  [
    'the scenario that generated the golden log',
    (): LogPlace => ({ fileSystem: runGoldenScenario().files, directory: '/store' }),
  ],
])('%s contains every record kind of version 1', (_, log) => {
  const { fileSystem, directory } = log();
  const kinds = new Set<number>();
  const remembered = new Set<number>();
  examineLog(fileSystem, directory, {
    record: ({ kind, buffer, offset }) => {
      kinds.add(kind);
      if (kind === RECORD.remembered) remembered.add(buffer[offset]!);
    },
  });
  expect(KINDS.filter((kind) => !kinds.has(kind))).toEqual([]);
  // Request IDs and dedupe windows.
  expect([...remembered].sort()).toEqual([1, 2]);
});

it('shows the original jobs, including after a reopen, a power failure and compaction', () => {
  const harness = openFiles(files(), VIEW.wallMs);
  const shown = () => JSON.parse(JSON.stringify(allJobs(harness))) as unknown;
  expect(shown()).toMatchObject(VIEW.jobs);
  harness.reopen('closed');
  harness.reopen('crashed');
  const first = harness.engine.storage().segments[0]!.number;
  for (let tick = 0; tick < 400; tick++) harness.advance(2);
  expect(harness.engine.storage().segments[0]!.number).toBeGreaterThan(first);
  expect(shown()).toMatchObject(VIEW.jobs);
});

it('still knows the original request IDs and dedupe keys', () => {
  const harness = openFiles(files(), VIEW.wallMs);
  const again = newCapture<Parameters<typeof eachOf>[0]>();
  const before = harness.engine.queues().length;
  harness.engine.enqueue(inColumns([{ shape: SHAPE, payload: '"asked for once"' }], GOLDEN_REQUEST), captureIn(again));
  harness.settle();
  expect(again.error).toBeUndefined();
  const [job] = eachOf(again.value!);
  expect(harness.job(job!.id)).toMatchObject({ payload: '"asked for once"', state: 'scheduled' });
  const dedupe = { onConflict: 'keep', forMs: 1 } as const;
  const work = (queue: string, key: string) => ({ shape: { ...SHAPE, queue }, dedupe: { ...dedupe, key } });
  const outcomes = harness.tryEnqueue(work('windows', 'report-1'), work('keys', 'cart-7'), work('keys', 'free'));
  expect(outcomes.map(({ outcome }) => outcome)).toEqual(['duplicate', 'duplicate', 'created']);
  expect(harness.engine.queues()).toHaveLength(before);
});
