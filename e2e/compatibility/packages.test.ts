import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { holdfast } from '../../packages/cli/test/harness/cli.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { run } from '../packages/command.js';
import { hasOwner, missingMembers } from './owners.js';
import { entryPointsOf, RELEASES, type Release, type ReleasedError } from './release.js';

const require = createRequire(import.meta.url);
const HERE = fileURLToPath(new URL('.', import.meta.url));

describe.each(RELEASES)('the packages of $name', (release) => {
  const errors = release.json<ReleasedError[]>('errors.json');

  it.each(release.names('package'))('%s keeps its entry points', (name, entries) => {
    expect(entryPointsOf(manifestOf(name))).toEqual(expect.arrayContaining(entries));
  });

  it.each(release.names('exports'))('%s keeps its exports', async (specifier, names) => {
    const exported = await import(specifier);
    expect(names.filter((name) => exported[name] === undefined)).toEqual([]);
  });

  it('keep the code of each error class', async () => {
    for (const { code, from, name, args } of errors) {
      const ErrorClass = (await import(from))[name];
      expect(new ErrorClass(...args).code, name).toBe(code);
    }
  });
});

const memberLists = RELEASES.flatMap((release) => release.names('members')).filter(([name]) => hasOwner(name));

it.each([...Map.groupBy(memberLists, ([name]) => name)])(
  '%s keeps the members of every release',
  async (name, lists) => {
    expect(await missingMembers(name, [...new Set(lists.flatMap(([, members]) => members))])).toEqual([]);
  },
);

it('the packages keep the types of every release', async () => {
  const programs = Object.fromEntries(RELEASES.map((release) => [`${release.name}.mts`, programUsingTypesOf(release)]));
  expect(await typeCheck(programs)).toEqual({ code: 0, output: '' });
});

it('the CLI keeps the commands and flags of every release', async () => {
  const lines = RELEASES.flatMap((release) => release.names('cli')).flatMap(([, names]) => names);
  const usages = [...new Set(lines)].map((line) => line.split(' '));
  for (const command of new Set(usages.map(([first]) => first!))) {
    // The parser rejects an unknown flag even with --help. The 1 is for the flags that take a value.
    const flags = usages.flatMap(([first, flag]) => (first === command && flag !== undefined ? [flag, '1'] : []));
    const args = command.startsWith('--') ? [command] : [command, ...flags, '--help'];
    expect(await holdfast(args), command).toMatchObject({ code: 0 });
  }
  expect(await holdfast(['verify', '--unknown', '1', '--help'])).toMatchObject({ code: 2 });
});

function programUsingTypesOf(release: Release): string {
  const imports = release
    .names('types')
    .map(
      ([from, names], index) => `import type { ${names.map((name) => `${name} as ${name}${index}`)} } from '${from}';`,
    );
  const members = release
    .names('members')
    .filter(([name]) => !hasOwner(name))
    .map(([name, keys]) => {
      const [from] = release.names('types').find(([, names]) => names.includes(name))!;
      return `${JSON.stringify(keys)} satisfies (keyof import('${from}').${name})[];`;
    });
  const codes = JSON.stringify(release.json<ReleasedError[]>('errors.json').map(({ code }) => code));
  return [...imports, ...members, `${codes} satisfies import('@holdfast/contract').HoldfastErrorCode[];`].join('\n');
}

/** @param programs The source of each file, by its name. */
async function typeCheck(programs: Readonly<Record<string, string>>) {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  symlinkSync(join(HERE, '..', 'node_modules'), join(path, 'node_modules'), 'junction');
  for (const [file, source] of Object.entries(programs)) writeFileSync(join(path, file), source);
  const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
  return run(binOf('typescript', 'tsc'), [...options, ...Object.keys(programs)], { cwd: path });
}

function manifestPath(name: string): string {
  // The dashboard is installed as a dependency of the Nest package.
  return require.resolve(`${name}/package.json`, { paths: [HERE, require.resolve('@holdfast/nestjs/package.json')] });
}

function manifestOf(name: string): { readonly exports?: object; readonly bin?: Readonly<Record<string, string>> } {
  return JSON.parse(readFileSync(manifestPath(name), 'utf8'));
}

function binOf(name: string, command: string): string {
  return join(dirname(manifestPath(name)), manifestOf(name).bin![command]!);
}
