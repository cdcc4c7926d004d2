import { expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { checkNodeVersion } from './node-version.js';

const oldest = manifest.engines.node.replace('>=', '');

it.each(['22.22.3', '26.9.0'])('rejects Node %s, and names the version in package.json', (node) => {
  expect(() => checkNodeVersion({ node })).toThrow(`Node ${oldest} or newer, but this is Node ${node}.`);
});

it.each([
  { node: `${oldest}.0` },
  { node: '27.0.0' },
  { node: '26.5.1', deno: '2.9.10' },
  { node: '26.12.1', bun: '1.5.0' },
])('accepts %j', (versions) => {
  expect(() => checkNodeVersion(versions)).not.toThrow();
});
