import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { flipByte, holdfast, jsonLines, scratchDirectory, segmentsOf } from './harness/cli.js';
import { createSampleLimits, expectSampleLimitsWork, TENANT, usageOf } from './harness/sample-limits.js';
import { using } from './harness/using-store.js';
import { MYSQL, move, POSTGRES, viewOf } from './move/move-harness.js';

function inLog<Result>(directory: string, work: (store: JobStore) => Promise<Result>): Promise<Result> {
  return using(openLogStore({ directory }), work);
}

async function sampleLog(): Promise<string> {
  const directory = scratchDirectory();
  await inLog(directory, createSampleLimits);
  return directory;
}

async function contentsOf(store: JobStore) {
  return { ...(await viewOf(store)), usage: await usageOf(store) };
}

async function dumped(directory: string) {
  return jsonLines((await holdfast(['dump', directory])).out);
}

async function featuresOf(directory: string): Promise<unknown> {
  return (await dumped(directory)).findLast(({ type }) => type === 'segment')?.incompatibleFeatures;
}

it('verify accepts groups and limits, and dump prints them', async () => {
  const directory = await sampleLog();
  const { code, out } = await holdfast(['verify', directory, '--json']);
  expect([code, JSON.parse(out).verdict.kind]).toEqual([0, 'clean']);
  const lines = await dumped(directory);
  const named = (wanted: string) => lines.filter(({ name }) => name === wanted);
  expect(named('ENQUEUE').at(0)).toMatchObject({ group: TENANT, cost: 7 });
  const follower = named('ENQUEUE').at(-1)!;
  expect(follower).toMatchObject({ suspended: true, debounce: { sinceMs: follower.enqueuedAtMs, isCapped: false } });
  expect(named('REDRIVE')).toMatchObject([{ groupPosition: 6 }]);
  expect(JSON.stringify(named('USAGE'))).toContain('"heldUntilMs"');
});

describe.each([
  ['snapshot', (from: string, to: string) => ['snapshot', from, to]],
  ['repair', (from: string, to: string) => ['repair', from, '--to', to]],
])('%s', (_, words) => {
  it('keeps groups, limits and debounced jobs, and their feature bits', async () => {
    const [directory, target] = [await sampleLog(), scratchDirectory()];
    expect(await holdfast(words(directory, target))).toMatchObject({ code: 0, err: '' });
    expect(await featuresOf(target)).toBe(await featuresOf(directory));
    expect(await inLog(target, contentsOf)).toEqual(await inLog(directory, contentsOf));
    await inLog(target, expectSampleLimitsWork);
  });
});

it('repair resumes a follower if the job that it followed is lost', async () => {
  const [directory, target] = [await sampleLog(), join(scratchDirectory(), 'copy')];
  const [followed, follower] = (await dumped(directory)).filter(({ name }) => name === 'ENQUEUE').slice(-2);
  const file = segmentsOf(directory).find((path) => path.endsWith(`0${followed!.segment}.segment`))!;
  flipByte(file, Number(followed!.offset) + 14);
  expect((await holdfast(['repair', directory, '--to', target])).code).toBe(1);
  expect(await inLog(target, (store) => store.job(String(follower!.job)))).toMatchObject({ state: 'ready' });
});

it('moves groups and limits from a log through PostgreSQL and MySQL to a log', async (context) => {
  const postgres = POSTGRES.schemaFor(context);
  const mysql = MYSQL.schemaAt(MYSQL.schemaFor(context).url, postgres);
  const [directory, back] = [await sampleLog(), scratchDirectory()];
  const expected = await inLog(directory, contentsOf);
  let from = directory;
  for (const schema of [postgres, mysql]) {
    expect(await move([from, schema.url, '--schema', schema.name])).toMatchObject({ code: 0, err: '' });
    expect(await using(schema.open(), contentsOf)).toEqual(expected);
    await schema.forgetWorkers();
    from = schema.url;
  }
  expect(await move([from, back, '--schema', mysql.name])).toMatchObject({ code: 0, err: '' });
  expect(await featuresOf(back)).toBe(await featuresOf(directory));
  expect(await inLog(back, contentsOf)).toEqual(expected);
  await inLog(back, expectSampleLimitsWork);
  for (const schema of [postgres, mysql]) {
    expect(await holdfast(['unseal', schema.url, '--schema', schema.name])).toMatchObject({ code: 0 });
    await using(schema.open(), expectSampleLimitsWork);
  }
});
