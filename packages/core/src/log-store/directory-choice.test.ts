import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { chooseBackupDirectory, chooseLogDirectory } from './directory-choice.js';

const warn = vi.fn<(message: string) => void>();
let root: string;

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'holdfast-directory-')));
  warn.mockClear();
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true, force: true });
});

function createLog(directory: string): void {
  mkdirSync(directory);
  writeFileSync(join(directory, '0000000001.segment'), '');
}

it.each([
  ['ROOT/queue ', '"ROOT/queue " has a space'],
  [' ROOT/queue', '" ROOT/queue" has a space'],
  ['ROOT/queue\r', '"ROOT/queue\\r" has a line break'],
  ['ROOT\r/queue', '"ROOT\\r/queue" has a line break'],
  ['ROOT/queue\u00a0', '"ROOT/queue\\u00a0" has a space or an invisible character'],
  ['\ufeffROOT/queue', '"\\ufeffROOT/queue" has a space or an invisible character'],
  ['"ROOT/queue"\r', 'has a line break and quotes around it'],
  ["'ROOT/queue'", 'has quotes around it'],
  ['file://ROOT/queue', 'has the form of a URL'],
])('corrects %j, and warns once', (pattern, problem) => {
  const given = pattern.replace('ROOT', root);
  for (let time = 0; time < 2; time++) expect(chooseLogDirectory(given, warn)).toBe(`${root}/queue`);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(problem.replace('ROOT', root)));
  expect(warn.mock.lastCall?.[0]).toContain(`Using "${root}/queue" instead.`);
});

it.each(['~', '$HOME'])('expands %s', (home) => {
  vi.stubEnv('HOME', root);
  expect(chooseLogDirectory(`${home}/queue`, warn)).toBe(`${root}/queue`);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('no shell has expanded'));
});

it.each(['data/queue', '/srv/my queue', './~/queue', '~queue', "/srv/ada's", '/srv/größe'])('accepts %j', (given) => {
  expect(chooseLogDirectory(given, warn)).toBe(given);
  expect(warn).not.toHaveBeenCalled();
});

it('keeps the literal directory if it holds a log, and names a second log', () => {
  for (const name of ['one ', 'two ', 'two']) createLog(join(root, name));
  for (const name of ['one ', 'two ']) expect(chooseLogDirectory(join(root, name), warn)).toBe(join(root, name));
  expect(warn.mock.calls.flat()).toEqual([
    expect.stringContaining(`Using "${root}/one ", because it already holds a log. Stop the application`),
    expect.stringContaining(`Another one is in "${root}/two", and is not used.`),
  ]);
});

it('keeps an empty literal directory, unless the corrected one holds a log', () => {
  mkdirSync(join(root, 'queue '));
  expect(chooseLogDirectory(join(root, 'queue '), warn)).toBe(join(root, 'queue '));
  createLog(join(root, 'queue'));
  expect(chooseLogDirectory(join(root, 'queue '), warn)).toBe(join(root, 'queue'));
});

it("corrects a backup's directory, but not its URL", () => {
  expect(chooseBackupDirectory(`"${root}"`, warn)).toBe(root);
  expect(chooseBackupDirectory('s3://bucket/prefix\r', warn)).toBe('s3://bucket/prefix\r');
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('The backup directory'));
});
