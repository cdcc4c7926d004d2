import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { ERROR, expectedFacts, factsOf } from '../model/fact-harness.js';
import { openFiles } from './golden-scenario.js';

/**
 * Three queues with the jobs of `addJobsWithFacts`. Those of `beside` were written before the log had feature bit 6.
 * Compaction has rewritten them and those of `moved`, but not those of `recent`. The process was killed.
 */
const GOLDEN = new URL('../../golden/facts-v1/', import.meta.url);
const FILES = new Map(
  readdirSync(GOLDEN)
    .sort()
    .map((name) => [name, readFileSync(new URL(name, GOLDEN))]),
);
const { origin: _, ...WITHOUT_ORIGIN } = ERROR;

it('has unmodified golden files', () => {
  expect([...FILES].map(([name, bytes]) => `${name} ${crc32c(bytes).toString(16)}`)).toEqual([
    '0000000004.segment 63a91965',
    '0000000005.segment b8dfc38e',
    '0000000006.segment 48674bc7',
  ]);
});

it.each([
  { queue: 'beside', firstId: 1, error: WITHOUT_ORIGIN },
  { queue: 'moved', firstId: 5, error: ERROR },
  { queue: 'recent', firstId: 9, error: ERROR },
])('shows the levels, metas and errors of the queue $queue', ({ firstId, error }) => {
  const harness = openFiles(FILES, 1_700_000_100_000);
  const ids = [0, 1, 2, 3].map((index) => firstId + index);
  expect(factsOf(harness, ids)).toEqual(expectedFacts(error));
});
