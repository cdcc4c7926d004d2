import { existsSync, mkdirSync, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connectToLogStore, openLogStore } from '@holdfast/core';
import { migrateMysqlStore, mysqlStore } from '@holdfast/store-mysql';
import { migratePostgresStore, postgresStore } from '@holdfast/store-postgres';
import { memoryStore } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

/** A URL is always taken literally. */
async function createLog(directory: string, queue = 'mail'): Promise<string> {
  const store = await openLogStore({ directory: pathToFileURL(directory), diskReserveBytes: 0 });
  await store.enqueue([{ queue, name: 'send', payload: '{}' }]);
  await store.close();
  return directory;
}

it('corrects the directories of a command, and warns once of each', async () => {
  const root = realpathSync(scratchDirectory());
  await createLog(join(root, 'queue'));
  const { code, err } = await holdfast(['snapshot', `${root}/queue\r`, `"${root}/copy"`]);
  expect([code, existsSync(join(root, 'copy'))]).toEqual([0, true]);
  expect(err.split('\n')).toEqual([expect.stringContaining('a line break'), expect.stringContaining('quotes'), '']);
});

it('chooses the same directories as the store, its backup and a connection to it', async () => {
  const root = realpathSync(scratchDirectory());
  const [directory, to] = [join(root, 'queue'), join(root, 'backup')];
  mkdirSync(to);
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const options = { directory: `${directory}\r`, backup: { to: `'${to}'` }, shared: true, diskReserveBytes: 0 };
  const store = await openLogStore(options);
  onTestFinished(() => store.close());
  const connected = await connectToLogStore({ directory: `${directory} ` });
  expect((await connected?.storage())?.location).toBe(directory);
  await connected?.close();
  await store.close();
  expect(warn.mock.calls).toMatchObject(Array(3).fill([expect.any(String), { code: 'DIRECTORY_PATH' }]));
  expect((await holdfast(['restore', `"${to}"`, `${root}/restored `])).code).toBe(0);
  expect(readdirSync(root).sort()).toEqual(['backup', 'queue', 'restored']);
});

it('finds the log that an application keeps in a folder named ~', async () => {
  const before = process.cwd();
  process.chdir(scratchDirectory());
  vi.stubEnv('HOME', scratchDirectory());
  onTestFinished(() => {
    process.chdir(before);
    vi.unstubAllEnvs();
  });
  await createLog('~/literal');
  const { code, err } = await holdfast(['pause', '~/literal', 'mail']);
  expect([code, err]).toEqual([0, expect.stringMatching(/^.*because it already holds a log.*\n$/)]);
});

it('warns that a directory ignores --schema', async () => {
  const { code, err } = await holdfast(['stats', await createLog(scratchDirectory()), '--schema', 'jobs']);
  expect([code, err]).toEqual([0, '--schema is ignored, because it applies only to a database URL.\n']);
});

it('names a decomposed accent in the queue of an imported job', async () => {
  const input = JSON.stringify({ queue: 'cafe\u0301', name: 'send', payload: {} });
  const { code, out, err } = await holdfast(['import', await createLog(scratchDirectory(), 'café'), '-'], { input });
  expect([code, out + err]).toEqual([2, expect.stringContaining('Unicode form: "e\\u0301" instead of "\\u00e9"')]);
});

const FACTORIES: Record<string, (options: never) => unknown> = {
  openLogStore,
  memoryStore,
  migrateMysqlStore,
  migratePostgresStore,
  mysqlStore: (options) => mysqlStore(options).open(),
  postgresStore: (options) => postgresStore(options).open(),
};

it.each(Object.keys(FACTORIES))('%s says that it takes an object, without repeating a URL', async (name) => {
  for (const given of ['postgres://app:hunter2@127.0.0.1/app', undefined, null]) {
    const message = expect.stringMatching(
      /must be an object such as \{.*\}, but received (a string|undefined|null)\.$/,
    );
    await expect(async () => FACTORIES[name]!(given as never)).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
      message,
    });
  }
});
