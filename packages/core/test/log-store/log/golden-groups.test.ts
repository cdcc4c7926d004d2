import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { SHAPE } from '../model/engine-harness.js';
import { openFiles } from './golden-scenario.js';

/**
 * Two queues with ordered groups, a rate and the same jobs. Compaction has rewritten those of `moved`, but not those of
 * `recent`. Each has a held group whose first job was redriven to the back, a debounced job that waits, and one that
 * waits for a retry and has a follower. The process was killed.
 */
const GOLDEN = new URL('../../golden/groups-v1/', import.meta.url);
const FILES = new Map(
  readdirSync(GOLDEN)
    .sort()
    .map((name) => [name, readFileSync(new URL(name, GOLDEN))]),
);
const OPENED_AT_MS = 1_700_000_001_000;
const HOUR_MS = 3_600_000;
const GROUP = 'größe';

it('has unmodified golden files', () => {
  expect([...FILES].map(([name, bytes]) => `${name} ${crc32c(bytes).toString(16)}`)).toEqual([
    '0000000004.segment 373de159',
    '0000000005.segment dec130c2',
    '0000000006.segment 4588d7b1',
    '0000000007.segment 1813abf2',
  ]);
});

describe.each([
  { queue: 'moved', firstId: 1, atMs: 1_700_000_000_000 },
  { queue: 'recent', firstId: 7, atMs: 1_700_000_000_030 },
])('the queue $queue', ({ queue, firstId, atMs }) => {
  it('has its group, with the order, starts and hold', () => {
    const harness = openFiles(FILES, OPENED_AT_MS);
    expect(harness.job(firstId)).toMatchObject({ queue, state: 'ready', group: GROUP, cost: 7 });
    expect(harness.engine.limitUsage([{ kind: 'group', queue, group: GROUP }]).usage).toMatchObject([
      { starts: [atMs, 8], heldUntilMs: atMs + 60_000, head: { id: harness.text(firstId + 1) } },
    ]);
  });

  it('has its debounced jobs', () => {
    const harness = openFiles(FILES, OPENED_AT_MS);
    expect(harness.job(firstId + 5)).toMatchObject({ suspended: true, follows: harness.text(firstId + 4) });
    const dedupe = { key: 'waits', onConflict: 'debounce', forMs: 0, delayMsMax: 2 * HOUR_MS } as const;
    harness.enqueue({ shape: { ...SHAPE, queue }, delayMs: 5 * HOUR_MS, dedupe });
    expect(harness.job(firstId + 3)?.runAtMs).toBe(atMs + 2 * HOUR_MS);
  });
});
