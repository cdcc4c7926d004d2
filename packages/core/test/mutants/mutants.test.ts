import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { transformWithOxc } from 'vite';
import { expect, it } from 'vitest';
import { MUTANTS } from './all-mutants.js';
import { applyMutant } from './mutant.js';
import { cleanProblem, survival } from './verdict.js';

const ROOT = resolve(import.meta.dirname, '../../../..');
const read = (file: string): string => readFileSync(resolve(ROOT, file), 'utf8');

it('has at least 100 mutants, with unique names', () => {
  expect(MUTANTS.length).toBeGreaterThanOrEqual(100);
  expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length);
});

it.each(MUTANTS)('$name matches the source once, and the result parses', async (mutant) => {
  const source = read(mutant.file);
  const mutated = applyMutant(source, mutant);
  expect(mutated).not.toBe(source);
  await expect(transformWithOxc(mutated, mutant.file)).resolves.toBeDefined();
});

it.each(MUTANTS)('$name refers to an existing test', ({ caughtBy: { file, title, within, definedIn = file } }) => {
  expect(existsSync(resolve(ROOT, file))).toBe(true);
  const titles = literalsOf(read(definedIn));
  expect(titles.some((literal) => isTitle(literal, title))).toBe(true);
  if (within !== undefined) expect(titles.some((literal) => within.endsWith(literal))).toBe(true);
});

it('counts a mutant as caught only if an assertion fails', () => {
  const failedWith = (kind: string, message: string) => survival({ passed: 0, problems: [{ kind, message }] });
  expect(survival({ passed: 1, problems: [] })).toBe('survived');
  expect(failedWith('AssertionError', 'expected 1 to be 2')).toBeUndefined();
  expect(failedWith('Error', 'seed 7 fails')).toBeUndefined();
  expect(failedWith('Error', 'Test timed out in 20000ms.')).toMatch(/hung/);
  expect(failedWith('SyntaxError', 'Unexpected token')).toMatch(/crashed/);
  expect(failedWith('NotLoaded', 'its text occurs 0 times')).toMatch(/crashed/);
  expect(failedWith('TypeError', 'x is not a function')).toMatch(/crashed/);
});

it('requires the test to exist and to pass without the mutant', () => {
  expect(cleanProblem({ passed: 2, problems: [] })).toBeUndefined();
  expect(cleanProblem({ passed: 0, problems: [] })).toBe('there is no such test');
  expect(cleanProblem({ passed: 1, problems: [{ kind: 'AssertionError', message: 'no' }] })).toMatch(
    /without a mutant/,
  );
});

it('never counts a missing or failing database as catching a mutant', () => {
  const needs = { database: 'MySQL' } as const;
  for (const verdict of [cleanProblem, survival]) {
    expect(verdict({ passed: 0, problems: [] }, needs)).toContain('needs a MySQL server');
  }
  const failedWith = (kind: string) => survival({ passed: 0, problems: [{ kind, message: 'no' }] }, needs);
  expect(failedWith('StoreFailedError')).toMatch(/crashed/);
  expect(failedWith('AssertionError')).toBeUndefined();
});

/** Returns the contents of all string literals. */
function literalsOf(source: string): string[] {
  return [...source.matchAll(/(['"`])((?:(?!\1).)+)\1/g)].map(([, , text]) => text!);
}

/** Whether a title template, with placeholders such as %s, can produce the name. */
function isTitle(literal: string, name: string): boolean {
  if (literal.includes(name)) return true;
  if (!/%[sijo]/.test(literal)) return false;
  const pattern = literal.split(/%[sijo]/).map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${pattern.join('.*')}$`).test(name);
}
