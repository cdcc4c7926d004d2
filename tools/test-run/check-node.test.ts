import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

function runOn(version: string, command: string) {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const env = { ...process.env, NODE_OPTIONS: `--import "data:text/javascript,${encodeURIComponent(pretend)}"` };
  const { status, stdout, stderr } = spawnSync(command, { shell: true, cwd: root, env, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

it.each([
  ['demo', '20.19.0'],
  ['test', '24.24.0'],
  ['install-into', '26.9.0'],
  ['prepare', '26.13.1'],
])('the script %s stops with one sentence on Node %s', (script, version) => {
  const output = `Holdfast needs Node 26.14 or newer, but this is Node ${version}.\n`;
  expect(runOn(version, scripts[script])).toEqual({ status: 1, output });
});

it.each(['26.14.0', '26.100.0', '27.0.0'])('accepts Node %s', (version) => {
  expect(runOn(version, 'node scripts/check-node.mjs')).toEqual({ status: 0, output: '' });
});
