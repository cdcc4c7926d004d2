import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { scratchDirectory } from '../../../../test/log-store/thread/scratch-directory.js';
import { snapshotLog } from '../snapshot.js';
import { LogDirectory } from './log-directory.js';

const OPTIONS = { progress: { report() {} }, now: Date.now };

/** A fresh snapshot. It has never been opened, so it has no lock file. */
async function neverOpened(): Promise<string> {
  const [live, copy] = [join(scratchDirectory(), 'live'), join(scratchDirectory(), 'copy')];
  const store = await openLogStore({ directory: live });
  await store.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
  await store.close();
  snapshotLog({ ...OPTIONS, directory: live, target: copy });
  return copy;
}

it.for([false, true])('keeps stores and other moves out during the read (opened before: %s)', async (wasOpened) => {
  const directory = await neverOpened();
  if (wasOpened) await (await openLogStore({ directory })).close();
  const source = new LogDirectory({ ...OPTIONS, directory });
  await source.readWhole(async () => {
    await expect(openLogStore({ directory })).rejects.toMatchObject({ code: 'STORE_LOCKED' });
    await expect(source.readWhole(async () => {})).rejects.toMatchObject({ code: 'STORE_LOCKED' });
    await expect(source.unseal()).rejects.toMatchObject({ code: 'STORE_LOCKED' });
  });
});

it('seals and unseals a log despite the temporary files of a killed move', async () => {
  const directory = await neverOpened();
  const source = new LogDirectory({ ...OPTIONS, directory });
  const last = readdirSync(directory).sort().at(-1);
  const litter = () => {
    for (const name of [`${last}.tmp`, 'moved-to.json.tmp']) writeFileSync(join(directory, name), '');
  };
  litter();
  writeFileSync(join(directory, 'moved-to.json'), '{"target":"earlier","atMs":1}');
  expect(await source.readSeal()).toBeUndefined();
  await source.readWhole((_, seal) => seal({ target: 'there', atMs: 2 }));
  expect(await source.readSeal()).toEqual({ target: 'there', atMs: 2 });
  litter();
  expect(await source.unseal()).toBe(true);
  expect(readdirSync(directory).filter((name) => !name.endsWith('.segment'))).toEqual(['lock']);
});

it('keeps a log sealed without the file that names the target, and in a snapshot', async () => {
  const [directory, copy] = [await neverOpened(), join(scratchDirectory(), 'copy')];
  await new LogDirectory({ ...OPTIONS, directory }).readWhole((_, seal) => seal({ target: 'there', atMs: 2 }));
  snapshotLog({ ...OPTIONS, directory, target: copy });
  rmSync(join(directory, 'moved-to.json'));
  for (const each of [directory, copy]) {
    await expect(openLogStore({ directory: each })).rejects.toMatchObject({ code: 'STORE_SEALED', target: undefined });
  }
});
