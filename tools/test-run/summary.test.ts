import { describe, expect, it } from 'vitest';
import type { StepResult } from './plan.mjs';
import { failures, formatSlowest, formatSummary } from './summary.mjs';
import { failed, skipped } from './test-results.mjs';

const passed = { name: 'core › heap', outcome: 'passed' } as const;
const repeat = ({ name }) => `npm test -- ${name}`;

describe('formatSummary', () => {
  it('shows each step, lists skips, and ends with the failures and their commands', () => {
    const results: StepResult[] = [
      { name: 'build', status: 'passed', seconds: 12.34 },
      {
        name: 'unit',
        status: 'failed',
        seconds: 3,
        output: 'AssertionError\n',
        tests: [passed, failed('core › log › cuts a torn tail'), skipped('core › lock', 'needs two users')],
      },
      { name: 'browser', status: 'not run', seconds: 0, note: 'build failed' },
    ];
    expect(formatSummary(results, repeat)).toBe(`
Output of the step unit:
AssertionError

Step     Status   Seconds  Result
build    passed      12.3
unit     failed       3.0  1 passed, 1 failed, 1 skipped
browser  not run           build failed

Skipped:
  core › lock: needs two users

1 passed, 1 failed, 1 skipped

Failed:
  core › log › cuts a torn tail

To repeat:
  npm test -- unit`);
  });

  it('shows only the table and the counts when everything passes', () => {
    expect(formatSummary([{ name: 'unit', status: 'passed', seconds: 1, tests: [passed] }], repeat)).toBe(`
Step  Status  Seconds  Result
unit  passed      1.0  1 passed, 0 failed, 0 skipped

1 passed, 0 failed, 0 skipped`);
  });

  it('groups the skips of all steps by reason', () => {
    const summary = formatSummary(
      [
        {
          name: 'unit',
          status: 'passed',
          seconds: 1,
          tests: [skipped('claim', 'no MySQL'), skipped('lock', 'no musl')],
        },
        { name: 'crash', status: 'passed', seconds: 1, tests: [skipped('upgrade', 'no MySQL')] },
      ],
      repeat,
    );
    expect(summary).toContain('Skipped:\n  2 tests: no MySQL\n  lock: no musl\n\n0 passed, 0 failed, 3 skipped');
  });

  it('omits the counts when no tests ran and nothing failed', () => {
    expect(formatSummary([{ name: 'build', status: 'passed', seconds: 1 }], repeat)).toBe(`
Step   Status  Seconds  Result
build  passed      1.0`);
    const failing = formatSummary(
      [
        { name: 'build', status: 'failed', seconds: 1 },
        { name: 'unit', status: 'not run', seconds: 0, note: 'build failed' },
      ],
      repeat,
    );
    expect(failing).toMatch(/^0 passed, 1 failed, 0 skipped$/m);
  });
});

describe('formatSlowest', () => {
  it('lists the ten slowest files of all steps', () => {
    const files = Array.from({ length: 12 }, (_, index) => ({ name: `${index}.test.ts`, seconds: index }));
    const summary = formatSlowest(
      [
        { name: 'unit', status: 'passed', seconds: 66, tests: [passed], files },
        { name: 'browser', status: 'passed', seconds: 11, tests: [], files: [{ name: 'jobs.spec.ts', seconds: 10.5 }] },
      ],
      10,
      () => false,
    );
    expect(summary).toContain(`
Slowest files:
    11.0 s  unit › 11.test.ts
    10.5 s  browser › jobs.spec.ts
    10.0 s  unit › 10.test.ts
`);
    expect(summary).toMatch(/unit › 3\.test\.ts$/);
  });

  it('gives advice on each file over the CPU budget, which the summary does not mention', () => {
    const files = [
      { name: 'waiting.test.ts', seconds: 30, cpuSeconds: 5 },
      { name: 'busy.test.ts', seconds: 4, cpuSeconds: 7 },
    ];
    const results: StepResult[] = [{ name: 'unit', status: 'passed', seconds: 30, tests: [passed], files }];
    expect(formatSlowest(results, 10, ({ cpuSeconds }) => cpuSeconds > 5)).toMatch(
      /Make them cheaper.*\n +7\.0 s +busy\.test\.ts$/,
    );
    expect(formatSummary(results, repeat)).not.toContain('busy');
  });
});

describe('failures', () => {
  it('is empty when everything passes', () => {
    const tests = [passed, skipped('core › lock', 'needs two users')];
    expect(failures([{ name: 'unit', status: 'passed', seconds: 1, tests }])).toEqual([]);
  });

  it('counts a skip without a reason', () => {
    const tests = [passed, skipped('core › lock', '  ')];
    expect(failures([{ name: 'unit', status: 'passed', seconds: 1, tests }])).toEqual([
      'core › lock (skipped without a reason)',
    ]);
  });

  it('counts a step that failed without a failing test', () => {
    expect(
      failures([
        { name: 'build', status: 'failed', seconds: 1, note: 'exit code 2' },
        { name: 'unit', status: 'failed', seconds: 1, tests: [passed] },
      ]),
    ).toEqual(['the step build: exit code 2', 'the step unit']);
  });

  it('does not count a step in addition to its failing tests', () => {
    expect(failures([{ name: 'unit', status: 'failed', seconds: 1, tests: [failed('core › heap')] }])).toEqual([
      'core › heap',
    ]);
  });
});
