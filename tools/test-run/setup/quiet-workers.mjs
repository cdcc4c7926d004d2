// A worker prints the failures that have no listener, and tests cause thousands of them on purpose. A test that checks
// these lines mocks `console.error`.
import { afterAll } from 'vitest';

const { error } = console;

console.error = (...values) => {
  if (typeof values[0] !== 'string' || !values[0].startsWith('[Holdfast] ')) error.apply(console, values);
};

// The worker runs this file again for its next test file.
afterAll(() => {
  console.error = error;
});
