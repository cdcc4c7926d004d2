import type { Finding } from '../finding.js';
import { isTest, type SourceFile } from '../source-file.js';

const core = 'packages/core/src/';
const state = `${core}state/`;
/** The adapters that provide the real clock, random source and file system. */
const adapters = new Set(
  ['system-clock.ts', 'system-random.ts', 'log/node-file-system.ts', 'log/sync-thread.js'].map((name) => core + name),
);
const forbiddenInCore = new Set(['Date.now', 'new Date()', 'performance.now', 'Math.random']);

/**
 * Core receives its clock and random source as arguments, so that the simulator can replay a run from a seed. `state/`
 * may not use dates or timers at all.
 */
export function nondeterminismFindings(file: SourceFile): Finding[] {
  if (!file.path.startsWith(core) || adapters.has(file.path) || isTest(file.path)) return [];
  return file.globalUses
    .filter(({ name }) => forbiddenInCore.has(name) || (file.path.startsWith(state) && forbiddenInState(name)))
    .map(({ name, line }) => ({ path: file.path, line, message: `uses ${name}; pass it in as an argument` }));
}

function forbiddenInState(name: string): boolean {
  return !name.startsWith('Math');
}
