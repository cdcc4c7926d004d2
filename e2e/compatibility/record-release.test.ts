import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, it } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { outputOf, run } from '../packages/command.js';
import { whyNotRecordable } from './record-files.js';
import { RELEASES } from './release.js';

const E2E = join(import.meta.dirname, '..');
const PROGRAM = join(import.meta.dirname, 'record-release.mjs');
const VITEST = join(E2E, 'node_modules', 'vitest', 'vitest.mjs');
const TIMEOUT_MS = 600_000;

let releases: string;
let folder: string;

beforeEach(async () => {
  const { path, remove } = await temporaryDirectory();
  [releases, folder] = [path, join(path, 'draft')];
  return remove;
});

it('records the current build, and the compatibility tests pass on it', { timeout: TIMEOUT_MS }, async ({ skip }) => {
  const problem = await whyNotRecordable();
  skip(problem !== undefined, problem);
  outputOf(await run(PROGRAM, [folder], { cwd: E2E }));

  const read = (file: string) => {
    const bytes = readFileSync(join(folder, file));
    return String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes);
  };
  const files = readdirSync(folder);
  expect(files).toHaveLength(7);
  const paths = [join(E2E, '..'), join(tmpdir(), 'holdfast-')];
  expect(files.filter((file) => paths.some((path) => read(file).includes(path)))).toEqual([]);
  const previous = RELEASES.at(-1)!;
  expect(JSON.parse(read('log.expected.json')).writtenAtMs).toBeGreaterThan(previous.writtenAtMs);

  const options = { cwd: E2E, env: { HOLDFAST_TEST_RELEASES: releases }, timeoutMs: TIMEOUT_MS };
  outputOf(await run(VITEST, ['run', 'compatibility/', '--exclude', '**/record-release.test.ts'], options));
});

it('does not overwrite a folder', async () => {
  const output = expect.stringContaining('already exists');
  expect(await run(PROGRAM, [releases], { cwd: E2E })).toEqual({ code: 1, output });
  expect(readdirSync(releases)).toEqual([]);
});

it('writes nothing if a program is missing', async () => {
  const output = expect.stringContaining('needs pg_dump');
  expect(await run(PROGRAM, [folder], { cwd: E2E, env: { PATH: releases } })).toEqual({ code: 1, output });
  expect(existsSync(folder)).toBe(false);
});
