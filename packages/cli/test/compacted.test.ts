import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { holdfast, jsonLines } from './harness/cli.js';

let parent: string;
let directory: string;

/** A log whose first segments were compacted away. They held a dead job, a scheduled job and two completed jobs. */
beforeAll(async () => {
  parent = mkdtempSync(join(tmpdir(), 'holdfast-compacted-'));
  directory = join(parent, 'log');
  const store = await openLogStore({ directory, segmentBytes: 64 * 1024, retention: { completed: { count: 20 } } });
  const claim = { limit: 100, leaseMs: 60_000, worker: 'w' };
  await store.enqueue([{ queue: 'rare', name: 'n', payload: '"rare"', delayMs: 3_600_000_000 }]);
  await store.enqueue([{ queue: 'dies', name: 'n', payload: '"dies"', maxAttempts: 1 }]);
  const error = { class: 'Error', message: 'failed' };
  for (const job of await store.claim({ ...claim, queues: ['dies'] })) {
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    await store.fail([{ ...job, error, then: 'dead' }]);
  }
  await store.enqueue(['lost', 'kept'].map((name) => ({ queue: 'done', name, payload: '1' })));
  const [lost, kept] = await store.claim({ ...claim, queues: ['done'] });
  await store.ack([
    { ...lost!, resultLost: true },
    { ...kept!, result: '1' },
  ]);
  const written = (await store.storage()).segments.at(-1).number;
  for (let round = 0; (await store.storage()).segments[0].number <= written; round++) {
    expect(round).toBeLessThan(5000);
    await store.enqueue([{ queue: 'noise', name: 'n', payload: 'x'.repeat(20_000) }]);
    await store.ack(await store.claim({ ...claim, queues: ['noise'] }));
  }
  await store.close();
}, 60_000);

afterAll(() => rmSync(parent, { recursive: true, force: true }));

it('verify accepts a compacted log', async () => {
  const { code, out, err } = await holdfast(['verify', directory]);
  expect([code, err]).toEqual([0, '']);
  expect(out).toMatch(/dead/);
});

it('dump shows the jobs that compaction moved', async () => {
  const lines = jsonLines((await holdfast(['dump', directory])).out);
  expect(lines[0]).toMatchObject({ type: 'segment' });
  expect(Number(lines[0]!.segment)).toBeGreaterThan(1);
  const moves = lines.filter(({ name }) => name === 'MOVE');
  const facts = moves.map(({ queue, state, attempts }) => ({ queue, state, attempts }));
  expect(facts).toContainEqual({ queue: 'rare', state: 'scheduled', attempts: 0 });
  expect(facts).toContainEqual({ queue: 'dies', state: 'dead', attempts: 1 });
});

it('dump still marks a lost result after compaction', async () => {
  const moves = jsonLines((await holdfast(['dump', directory])).out).filter(({ queue }) => queue === 'done');
  const marks = Object.fromEntries(moves.map(({ name, jobName, resultLost }) => [`${name} ${jobName}`, resultLost]));
  expect(marks).toStrictEqual({ 'MOVE lost': true, 'MOVE kept': undefined });
});

it('repair copies a compacted log without loss', async () => {
  const target = join(parent, 'new');
  const { code, out, err } = await holdfast(['repair', directory, '--to', target, '--json']);
  expect([code, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({ nothingLost: true });
  const states = jsonLines((await holdfast(['dump', target])).out).filter(({ name }) => name === 'MOVE');
  expect(states.map(({ queue }) => queue)).toEqual(expect.arrayContaining(['rare', 'dies']));
  expect((await holdfast(['verify', target])).code).toBe(0);
});
