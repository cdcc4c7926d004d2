import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CommandContext } from './command-context.js';
import { createProgram } from './commands/program.js';
import { Runner } from './commands/runner.js';
import { EXIT } from './exit-code.js';
import { VERDICT_CODES } from './verify/verify.js';

const PAGE = readFileSync(new URL('../../../docs/reference/cli.md', import.meta.url), 'utf8');
const COMMANDS = createProgram(new Runner({} as CommandContext)).commands;

/** Returns the cells of the first table under a heading, without its header. */
function tableOf(heading: string): string[][] {
  const [table] = /(^\|.*\n)+/m.exec(PAGE.slice(PAGE.indexOf(`\n## ${heading}\n`)))!;
  const rows = table.replaceAll('`', '').trim().split('\n').slice(2);
  return rows.map((row) => row.slice(2, -2).split(' | '));
}

it('--help describes every command, argument and flag', () => {
  const descriptions = COMMANDS.flatMap((command) => [
    [`the summary of ${command.name()}`, command.summary()],
    [command.name(), command.description()],
    ...command.registeredArguments.map((argument) => [`${command.name()} <${argument.name()}>`, argument.description]),
    ...command.options.map((option) => [`${command.name()} ${option.flags}`, option.description]),
  ]);
  expect(descriptions.filter(([, text]) => !text?.trim()).map(([subject]) => subject)).toEqual([]);
});

describe('docs/reference/cli.md', () => {
  it('describes the JSON output of every command that has --json', () => {
    const commands = COMMANDS.filter(({ options }) => options.some(({ long }) => long === '--json'));
    const described = tableOf('JSON output').flatMap(([names]) => names!.split(', '));
    expect(described).toEqual(commands.map((command) => command.name()));
  });

  it('lists exactly the exit codes', () => {
    expect(tableOf('Exit codes').map(([code]) => Number(code))).toEqual(Object.values(EXIT));
  });

  it('gives the exit code of each verdict', () => {
    expect(Object.fromEntries(tableOf('verify').map(([kind, code]) => [kind, Number(code)]))).toEqual(VERDICT_CODES);
  });
});
