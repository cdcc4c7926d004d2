// Finds the PostgreSQL server programs.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

/** Debian and Ubuntu install them outside PATH, in one folder per version. */
const DEBIAN = '/usr/lib/postgresql';
/** A client-only package may have the first two without the third. */
const PROGRAMS = ['initdb', 'pg_ctl', 'postgres'];
const INSTALL =
  '`apt-get install postgresql`, `brew install postgresql` or `micromamba install -c conda-forge postgresql`';

/**
 * Returns the first folder that has all the programs, or installation advice.
 *
 * @returns {{ readonly folder: string } | { readonly missing: string }}
 */
export function installedPrograms({ path = process.env.PATH ?? '', debian = DEBIAN } = {}) {
  const folder = [...path.split(delimiter), configuredFolder(path), ...newestFirst(debian)].find(hasPrograms);
  if (folder !== undefined) return { folder: resolve(folder) };
  const places = `the PATH, \`pg_config --bindir\` or ${debian}/*/bin`;
  return { missing: `its programs (${PROGRAMS.join(', ')}) are not in ${places}. Install them with ${INSTALL}` };
}

/** @param {string} folder */
function hasPrograms(folder) {
  const ending = process.platform === 'win32' ? '.exe' : '';
  return folder !== '' && PROGRAMS.every((program) => existsSync(join(folder, program + ending)));
}

/** @param {string} path */
function configuredFolder(path) {
  const { status, stdout } = spawnSync('pg_config', ['--bindir'], {
    env: { ...process.env, PATH: path },
    encoding: 'utf8',
  });
  return status === 0 ? stdout.trim() : '';
}

/** @param {string} debian */
function newestFirst(debian) {
  const versions = existsSync(debian) ? readdirSync(debian) : [];
  return versions.sort((one, other) => Number(other) - Number(one)).map((version) => join(debian, version, 'bin'));
}
