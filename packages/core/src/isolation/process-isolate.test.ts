import { expect, it, onTestFinished } from 'vitest';
import { inheritedArguments, processIsolates } from './process-isolate.js';

it('reports why a spawn failed', async () => {
  const { execPath } = process;
  onTestFinished(() => {
    process.execPath = execPath;
  });
  process.execPath = '/nowhere/node';
  const isolate = processIsolates('/any-entry.js', 'file:///any.js')(() => {});
  isolate.post({ kind: 'end' });
  const end = await isolate.gone;
  expect(end).toMatchObject({ uncaught: { kind: 'error', error: { message: 'spawn /nowhere/node ENOENT' } } });
});

it('does not pass debugger or eval options to the child', () => {
  const given = [
    '--import',
    'tsx',
    '--inspect-brk=9229',
    '--input-type=module',
    '-e',
    'startWorker(…)',
    '--no-warnings',
  ];
  expect(inheritedArguments(given)).toEqual(['--import', 'tsx', '--no-warnings']);
});

it('drops the value of --inspect-port, which the child would run as its script', () => {
  expect(inheritedArguments(['--inspect-port', '9230', '--no-warnings'])).toEqual(['--no-warnings']);
});
