import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { allEntries } from '../model/entry-harness.js';
import { openFiles } from './golden-scenario.js';

/**
 * A log whose first segment predates its first entry. It has replaced and deleted entries, and a commit that enqueued
 * jobs 2 and 3 and cancelled job 1. Its process was killed.
 */
const GOLDEN = new URL('../../golden/entries-v1/', import.meta.url);
const FILES = new Map(
  readdirSync(GOLDEN)
    .sort()
    .map((name) => [name, readFileSync(new URL(name, GOLDEN))]),
);

it('has unmodified golden files', () => {
  expect([...FILES].map(([name, bytes]) => `${name} ${crc32c(bytes).toString(16)}`)).toEqual([
    '0000000001.segment 8262435a',
    '0000000002.segment acd2f070',
    '0000000003.segment 6c631a12',
  ]);
});

it('shows the original entries and jobs', () => {
  const harness = openFiles(FILES, 0);
  const ids = [1, 2, 3].map((id) => harness.text(id));
  expect(allEntries(harness)).toEqual([
    { key: 'empty', value: '', version: '000001.00000003', dueAtMs: 0, jobIds: [] },
    { key: 'replaced', value: 'new', version: '000002.00000001', dueAtMs: 1_800_000_000_000, jobIds: ids.slice(1) },
  ]);
  expect(allEntries(harness, 'größe')).toEqual([
    { key: '😀', value: '{"€":1}', version: '000001.00000004', jobIds: [] },
  ]);
  expect(harness.engine.jobStates(ids)).toEqual(['cancelled', 'ready', 'ready']);
});
