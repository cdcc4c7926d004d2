import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { loadCrc32c, loadTryLock } from './native-addons.js';

const requireNothing = Object.assign(
  () => {
    throw new Error('No binary\nCandidates: many');
  },
  createRequire(import.meta.url),
);

it('loads the checksum addon, and returns undefined when it is missing', () => {
  expect(loadCrc32c()?.(new TextEncoder().encode('123456789'), 0)).toBe(0xe3069283);
  expect(loadCrc32c(requireNothing)).toBeUndefined();
});

it('names the platform, the reason and the alternatives when the lock addon cannot be loaded', () => {
  expect(() => loadTryLock(requireNothing)).toThrow(
    new RegExp(`on ${process.platform}-${process.arch} \\(No binary\\)\\. .* PostgreSQL or MySQL store`),
  );
});
