import { describe, expect, it } from 'vitest';
import { parseCommandLine, repeatCommand } from '../../scripts/test-command-line.mjs';
import { SUITES } from '../../scripts/test-suites.mjs';

const parse = (line: string) => parseCommandLine(line.split(' '), SUITES.long.steps);

describe('parseCommandLine', () => {
  it.each([
    ['quick', SUITES.quick.steps, []],
    ['quick browser', ['install', 'servers', 'build', 'browser'], []],
    ['quick steps -t sleep', ['install', 'servers', 'build', 'unit'], ['steps', '-t', 'sleep']],
    ['build unit steps', ['build', 'unit'], ['steps']],
  ])('reads "%s"', (line, names, testArguments) => {
    expect(parse(line)).toMatchObject({ names, testArguments });
  });

  it.each([
    ['fast', 'Unknown suite or step "fast"'],
    ['long lint typechek', 'The long suite has no step "typechek"'],
    ['quick lint', 'The quick suite has no step "lint"'],
  ])('rejects "%s"', (line, message) => {
    expect(parse(line).error).toContain(message);
  });
});

describe('repeatCommand', () => {
  const SEED = { HOLDFAST_SEED: '7' };
  const failedIn = (...files) => ({
    name: 'unit',
    tests: [{ outcome: 'passed' }, ...files.map((file) => ({ outcome: 'failed', file }))],
  });

  it.each([
    ['quick', {}, 'npm test -- unit'],
    ['long unit --shard=1/3', {}, 'npm run test:long -- unit'],
    ['long', { HOLDFAST_TEST_COMMAND: '.ci/run' }, '.ci/run long unit'],
    ['build lint unit steps', { HOLDFAST_RUNS: '9' }, 'HOLDFAST_RUNS=9 node scripts/test.mjs build unit'],
  ])('names the seed and each failed file of "%s"', (line, env, command) => {
    const result = failedIn('a.test.ts', 'a.test.ts', 'b.test.ts');
    expect(repeatCommand(parse(line), result, { ...SEED, ...env })).toBe(
      `HOLDFAST_SEED=7 ${command} a.test.ts b.test.ts`,
    );
  });

  it.each([
    ['many files failed', failedIn(...'abcdef')],
    ['an error belongs to no file', failedIn('a', undefined)],
    ['no test failed', failedIn()],
  ])('repeats the step with its arguments if %s', (_, result) => {
    expect(repeatCommand(parse("quick -t job's"), result, SEED)).toBe(
      `HOLDFAST_SEED=7 npm test -- unit -t 'job'\\''s'`,
    );
  });

  it('names no seed or filter for a step without tests', () => {
    expect(repeatCommand(parse('long lint unit heap'), { name: 'lint' }, SEED)).toBe('npm run test:long -- lint');
  });
});
