import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { loadTryLock, runtimeProblem } from './native-addons.js';

const requireNothing = Object.assign(
  () => {
    throw new Error('No binary\nCandidates: many');
  },
  createRequire(import.meta.url),
);

it('names the platform, the reason and the alternatives when the lock addon cannot be loaded', () => {
  expect(() => loadTryLock(requireNothing)).toThrow(
    new RegExp(`on ${process.platform}-${process.arch} \\(No binary\\)\\. .* PostgreSQL or MySQL store`),
  );
});

it.each([
  ['linux', '1.3.11', false, false],
  ['linux', '1.4.4', false, true],
  ['linux', '1.4.5', true, false],
  ['linux', '1.5.0', true, true],
  ['linux', '1.10.0', true, true],
  ['win32', '1.3.11', true, true],
] as const)('decides whether locks work on %s with Bun %s and shared: %s', (platform, bun, shared, works) => {
  const problem = runtimeProblem({ shared }, { platform, versions: { ...process.versions, bun } });
  expect(problem).toEqual(works ? undefined : expect.stringContaining(`do not work on Bun ${bun}.`));
});
