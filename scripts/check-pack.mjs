// The `prepack` script of the root and of every published package. It prevents tarballs that cannot work.
import { existsSync } from 'node:fs';
import { root, startedByNpm } from './command.mjs';

/** @returns {string | undefined} */
function packProblem() {
  if (process.cwd() === root) return startedByNpm ? undefined : 'only npm builds the root package';
  if (startedByNpm) return 'npm does not resolve "workspace:" versions, so it must be packed with pnpm';
  return existsSync('dist') ? undefined : 'it must first be built with `npm run build`';
}

const problem = packProblem();
if (problem !== undefined) {
  console.error(`Cannot pack ${process.cwd()}: ${problem}.`);
  console.error('To install Holdfast, run `npm run install-into -- ../my-app` in the root of a clone.');
  process.exitCode = 1;
}
