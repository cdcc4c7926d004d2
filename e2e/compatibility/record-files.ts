import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { recordDatabase, recordLog } from './record-data.js';
import { RELEASES, RELEASES_FOLDER } from './release.js';
import { MARIADB, POSTGRES, urlOf } from './restore-database.js';

/**
 * Records the current build. Nothing is written until all files are complete.
 * @param draft A folder to write instead of the release's own. It allows uncommitted changes.
 * @returns the new folder
 */
export async function recordRelease(draft: string | undefined, signal: AbortSignal): Promise<string> {
  const folder = draft === undefined ? join(RELEASES_FOLDER, cleanCommit()) : resolve(draft);
  if (existsSync(folder)) throw new Error(`${folder} already exists, and a recording is never overwritten.`);
  const problem = await whyNotRecordable();
  if (problem !== undefined) throw new Error(problem);

  const previous = RELEASES.at(-1)!;
  const files: Record<string, unknown> = {};
  for (const record of [recordLog, recordDatabase.bind(null, POSTGRES), recordDatabase.bind(null, MARIADB)]) {
    Object.assign(files, await record(previous));
    signal.throwIfAborted();
  }
  mkdirSync(dirname(folder), { recursive: true });
  mkdirSync(folder);
  try {
    for (const [name, contents] of Object.entries(files)) {
      const bytes = name.endsWith('.gz')
        ? gzipSync(contents as string | Uint8Array)
        : `${JSON.stringify(contents, null, 1)}\n`;
      writeFileSync(join(folder, name), bytes);
    }
  } catch (error) {
    rmSync(folder, { recursive: true });
    throw error;
  }
  return folder;
}

/** What this machine lacks for a recording, if anything. */
export async function whyNotRecordable(): Promise<string | undefined> {
  for (const database of [POSTGRES, MARIADB]) {
    const { name, dumpProgram, urlVariable } = database;
    if (spawnSync(dumpProgram, ['--version']).status !== 0) {
      return `A recording needs ${dumpProgram}. Install it, or add it to the PATH.`;
    }
    try {
      await database.run(urlOf(database), 'select 1');
    } catch (error) {
      return `A recording needs a ${name} server: ${(error as Error).message}. Start one, or set ${urlVariable}.`;
    }
  }
  return undefined;
}

function cleanCommit(): string {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8' });
  const changes = git('status', '--porcelain', '--untracked-files=normal');
  if (changes !== '') throw new Error(`A recording must match its commit. Commit or remove these changes:\n${changes}`);
  return git('rev-parse', '--short=8', 'HEAD').trim();
}
