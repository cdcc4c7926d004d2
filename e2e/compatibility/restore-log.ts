import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeFileSystem, openInThreadStore } from '@holdfast/core/internal/log';
import { SeededRandom } from '@holdfast/testing';
import { parseTar } from 'nanotar';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { outputOf, run } from '../packages/command.js';
import { type ExpectedData, retentionOf } from './expected-data.js';
import type { Release } from './release.js';
import { clockFor, type RestoredStore } from './restored-store.js';

const CLI = join(import.meta.dirname, '..', 'node_modules', 'holdfast', 'dist/bin.js');

type RestoredLog = RestoredStore & { readonly directory: string };

/** A copy of the recorded log directory. */
export function restoreLog(release: Release, ageMs?: number): Promise<RestoredLog> {
  return createCopy(release, (parent) => unpack(release, 'log', parent), ageMs);
}

/**
 * The log that `holdfast restore` creates from a backup.
 * @param options.from Default: a copy of the recorded backup.
 */
export function restoreBackup(
  release: Release,
  { from, atMs }: { from?: string; atMs?: number } = {},
): Promise<RestoredLog> {
  return createCopy(release, async (parent) => {
    const directory = join(parent, 'log');
    const at = atMs === undefined ? [] : ['--at', new Date(atMs).toISOString()];
    outputOf(await run(CLI, ['restore', from ?? unpack(release, 'backup', parent), directory, ...at], { cwd: parent }));
    return directory;
  });
}

/** @returns the unpacked folder */
export function unpack(release: Release, folder: 'log' | 'backup', parent: string): string {
  for (const { name, type, data = '' } of parseTar(release.bytes(`${folder}.tar.gz`))) {
    if (type === 'directory') mkdirSync(join(parent, name));
    else writeFileSync(join(parent, name), data);
  }
  return join(parent, folder);
}

/** The copy opens in this thread, because only that entry point accepts a clock. */
async function createCopy(
  release: Release,
  createLog: (parent: string) => string | Promise<string>,
  ageMs?: number,
): Promise<RestoredLog> {
  const expected = release.json<ExpectedData>('log.expected.json');
  const { path, remove } = await temporaryDirectory();
  try {
    const directory = await createLog(path);
    const clock = clockFor(expected, ageMs);
    // A recording continues the previous one, so a constant seed would repeat the random values that it has stored.
    const options = { directory, ...retentionOf(expected), clock, random: new SeededRandom(expected.writtenAtMs) };
    const open = () => openInThreadStore({ ...options, fileSystem: new NodeFileSystem() });
    return { expected, directory, clock, open, remove };
  } catch (error) {
    await remove();
    throw error;
  }
}
