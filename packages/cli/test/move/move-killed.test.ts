import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { NewJob } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { codeOf, pausedAt } from '../harness/child.js';
import { holdfast, scratchDirectory, segmentsOf, stateOf } from '../harness/cli.js';
import { DATABASES, move } from './move-harness.js';

/** A move copies 500 jobs at a time. */
const JOBS = 1200;
/** The start of the progress line at 900 to 999 jobs, when two of the three batches are written. */
const WHILE_COPYING = 'Copying: 9';

function jobs(): NewJob[] {
  return Array.from({ length: JOBS }, (_, index) => ({
    queue: `q${index % 3}`,
    name: 'n',
    payload: JSON.stringify({ index, text: 'x'.repeat(200) }),
    ...(index % 5 === 0 ? { delayMs: 3_600_000 } : {}),
  }));
}

async function makeLog(): Promise<string> {
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory });
  await store.enqueue(jobs());
  await store.close();
  return directory;
}

const WAYS = DATABASES.flatMap((database) => [
  { ...database, signal: 'SIGKILL', when: 'while jobs are written', progress: WHILE_COPYING },
  { ...database, signal: 'SIGINT', when: 'while jobs are verified', progress: 'Comparing' },
]);

it.for(WAYS)(
  'a move to $kind that gets $signal $when leaves nothing behind and can be repeated',
  async ({ schemaFor, progress, signal }, context) => {
    const schema = schemaFor(context);
    const directory = await makeLog();
    const before = stateOf(directory);
    const words = [directory, schema.url, '--schema', schema.name];
    const child = await pausedAt(progress, ['move', ...words]);
    child.kill(signal);
    expect(await codeOf(child)).toBeNull();
    await schema.isFree();
    expect(await schema.counts()).toEqual([0, 0, 0, 0, 0]);
    expect(stateOf(directory)).toEqual(before);
    const moved = await move([...words, '--json']);
    expect(JSON.parse(moved.out)).toMatchObject({ jobs: JOBS, wasThere: false });
    expect(await schema.counts()).toEqual([JOBS, JOBS * 0.8, JOBS * 0.2, 3, 0]);
  },
);

it.for(DATABASES)(
  'a move from $kind that is disturbed or killed leaves no usable log and can be repeated',
  async ({ schemaFor }, context) => {
    const schema = schemaFor(context);
    const store = await schema.open();
    await store.enqueue(jobs());
    await store.close();
    const directory = join(scratchDirectory(), 'moved');
    const words = [schema.url, directory, '--schema', schema.name];
    const disturbed = await pausedAt(WHILE_COPYING, ['move', ...words]);
    const code = await schema.disturb();
    disturbed.stdin.end();
    expect(await codeOf(disturbed)).toBe(code);
    expect(readdirSync(directory)).toEqual([]);
    const child = await pausedAt(WHILE_COPYING, ['move', ...words]);
    expect(segmentsOf(join(directory, 'unfinished-move'))).not.toEqual([]);
    child.kill('SIGKILL');
    expect(await codeOf(child)).toBeNull();
    expect(readdirSync(directory)).toEqual(['lock', 'unfinished-move']);
    expect(await holdfast(['verify', directory])).toMatchObject({ code: 3 });
    expect(JSON.parse((await move([...words, '--json'])).out)).toMatchObject({ jobs: JOBS, wasThere: false });
    expect(await holdfast(['verify', directory])).toMatchObject({ code: 0 });
    await expectEachStepRepeats(directory, words);
  },
);

/** Simulates a move that was interrupted between its final steps. */
async function expectEachStepRepeats(directory: string, words: readonly string[]): Promise<void> {
  const unfinished = join(directory, 'unfinished-move');
  mkdirSync(unfinished);
  expect(JSON.parse((await move([...words, '--json'])).out)).toMatchObject({ jobs: JOBS, wasThere: true });
  expect(existsSync(unfinished)).toBe(false);
  mkdirSync(unfinished);
  for (const segment of segmentsOf(directory)) renameSync(segment, join(unfinished, basename(segment)));
  expect(JSON.parse((await move([...words, '--json'])).out)).toMatchObject({ jobs: JOBS, wasThere: false });
  expect(existsSync(unfinished)).toBe(false);
}
