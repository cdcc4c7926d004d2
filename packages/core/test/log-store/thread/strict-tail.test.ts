import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { scratchDirectory } from './scratch-directory.js';

const PAYLOAD = '"the last one"';

/**
 * Simulates a kill right after an enqueue was confirmed, followed by corruption of that job. Returns the segment's
 * path.
 */
async function leaveDamagedLastCommit(directory: string): Promise<string> {
  const store = await openLogStore({ directory });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: PAYLOAD }]);
  await store.close();
  const file = join(directory, readdirSync(directory).find((name) => name.endsWith('.segment'))!);
  const bytes = readFileSync(file);
  const at = bytes.indexOf(PAYLOAD);
  bytes[at + 1]! ^= 1;
  writeFileSync(file, bytes.subarray(0, at + PAYLOAD.length));
  return file;
}

it('rejects an ambiguous tail unchanged with strictTail, and truncates and reports it otherwise', async () => {
  const directory = scratchDirectory();
  const file = await leaveDamagedLastCommit(directory);
  const before = readFileSync(file);
  await expect(openLogStore({ directory, strictTail: true })).rejects.toMatchObject({
    code: 'LOG_CORRUPT',
    file,
    message: expect.stringContaining('strictTail'),
  });
  expect(readFileSync(file)).toEqual(before);

  const lenient = await openLogStore({ directory });
  expect((await lenient.storage()).recovery).toMatchObject({ tornTail: { file }, ambiguousTail: true });
  await lenient.close();

  const strict = await openLogStore({ directory, strictTail: true });
  expect((await strict.storage()).recovery).not.toHaveProperty('ambiguousTail');
  await strict.close();
});
