import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CannotRunError } from '../scenario.js';
import { findProgram, runProgram } from './command.js';

const LIBRARY_PLACES = [
  '/usr/lib/x86_64-linux-gnu',
  '/usr/lib/aarch64-linux-gnu',
  '/usr/lib64',
  '/usr/lib',
  '/usr/local/lib',
];

/** Returns the path of a system library, or `undefined` if it is not installed. */
export function findLibrary(name: string): string | undefined {
  return LIBRARY_PLACES.map((place) => join(place, name)).find((path) => existsSync(path));
}

/** Returns the path of libeatmydata, which disables every sync and so simulates a store that forgets to sync. */
export function eatMyData(): string {
  const path = findLibrary('libeatmydata.so');
  if (path === undefined) throw new CannotRunError('libeatmydata is missing: apt-get install eatmydata');
  return path;
}

/** Compiles a C file from `native/` and returns the output path. */
export function compileNative(name: string, scratch: string, kind: 'program' | 'library'): string {
  if (findProgram('cc') === undefined)
    throw new CannotRunError('there is no C compiler: apt-get install gcc libc6-dev');
  const source = join(import.meta.dirname, '../native', `${name}.c`);
  const path = join(scratch, kind === 'library' ? `${name}.so` : name);
  const options = kind === 'library' ? ['-shared', '-fPIC', '-ldl', '-pthread'] : [];
  runProgram('cc', '-O2', '-Wall', '-Wextra', '-o', path, source, ...options);
  return path;
}
