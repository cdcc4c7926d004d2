import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { decodeSegmentHeader } from '@holdfast/core/internal/log';
import { expect, it } from 'vitest';
import { holdfast, jsonLines, scratchDirectory } from './harness/cli.js';
import { using } from './harness/using-store.js';

const WITH_FACTS = '../../core/test/golden/facts-v1';
const EARLIER = 'golden/jobs-v1';
const ERROR_DETAILS = 64;

function copyOf(golden: string): string {
  const directory = scratchDirectory();
  cpSync(fileURLToPath(new URL(golden, import.meta.url)), directory, { recursive: true });
  return directory;
}

function hasBit(directory: string): boolean {
  const segments = readdirSync(directory).filter((name) => name.endsWith('.segment'));
  const headers = segments.map((name) => decodeSegmentHeader(readFileSync(join(directory, name)), name));
  return headers.some(({ incompatibleFeatures }) => incompatibleFeatures & ERROR_DETAILS);
}

async function factsIn(directory: string) {
  const read = async (store: JobStore) => {
    const { rows } = await store.browse({}, { limit: 100 });
    const jobs = await Promise.all(rows.map(({ id }) => store.job(id)));
    return jobs.map((job) => [job?.id, job?.levels, job?.meta, job?.runMeta, job?.attemptLog.at(-1)?.error]);
  };
  const kept = { ageMs: null };
  return using(openLogStore({ directory, retention: { dead: kept, cancelled: kept } }), read);
}

it('dump prints levels, meta, runMeta and the details of errors', async () => {
  const lines = jsonLines((await holdfast(['dump', copyOf(WITH_FACTS)])).out);
  const last = (wanted: string) => lines.findLast(({ name }) => name === wanted);
  expect(last('ENQUEUE')).toMatchObject({ levels: 0b11_10_01_00, meta: { retryForMs: 5000 } });
  expect(last('RUN_META')).toMatchObject({ skippable: true, runMeta: { progressAttempt: 1 } });
  expect(last('DEAD')).toMatchObject({ cause: 1, error: { origin: 'handler', steps: ['charge'] } });
  expect(last('DECIDE')).toMatchObject({ outcome: 'dead', error: { endedBy: 'retryForMs' } });
});

it.each(['repair', 'snapshot'])('%s keeps them, and the feature bit', async (command) => {
  const [directory, target] = [copyOf(WITH_FACTS), scratchDirectory()];
  const words = command === 'repair' ? [directory, '--to', target] : [directory, target];
  expect(await holdfast([command, ...words])).toMatchObject({ code: 0 });
  expect(await holdfast(['verify', target])).toMatchObject({ code: 0, err: '' });
  expect(hasBit(target)).toBe(true);
  const facts = await factsIn(directory);
  expect(facts).toHaveLength(12);
  expect(await factsIn(target)).toEqual(facts);
});

it('commands leave an earlier log in a format that the previous release opens, unlike the application', async () => {
  const [directory, repaired] = [copyOf(EARLIER), scratchDirectory()];
  for (const words of [
    ['pause', directory, 'mail'],
    ['compact', directory],
    ['repair', directory, '--to', repaired],
  ]) {
    expect(await holdfast(words)).toMatchObject({ code: 0 });
  }
  expect([hasBit(directory), hasBit(repaired)]).toEqual([false, false]);
  await (await openLogStore({ directory })).close();
  expect(hasBit(directory)).toBe(true);
});
