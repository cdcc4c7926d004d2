import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from './project-files.js';

const TIMEOUT_MS = 120_000;

function writeReference(...words: string[]) {
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'site/write-reference.mjs'), ...words], {
    encoding: 'utf8',
  });
  return { status, problems: stderr.split('\n').filter((line) => line !== '') };
}

it("the manual's reference tables are up to date", { timeout: TIMEOUT_MS }, () => {
  expect(writeReference('--check')).toEqual({ status: 0, problems: [] });
});

it('reports a stale table and incomplete comments, and rewrites only the table', { timeout: TIMEOUT_MS }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-reference-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [source, page] = [join(folder, 'options.ts'), join(folder, 'page.md')];
  writeFileSync(
    source,
    `export interface Options {
      /**
       * The wait, as \`a | b\`.
       *
       * A rare case.
       * @defaultValue 1 s
       * @range 0 to 1 h
       */
      waitMs?: number;
      /** The store. */
      store: object;
      size?: number;
      /** @deprecated Use \`waitMs\`. */
      wait?: number;
    }`,
  );
  const marker = `<!-- generated: options ${source} Options -->`;
  const stale = `Before.\n\n${marker}\n\n| Old |\n| --- |\n\nAfter.\n`;
  writeFileSync(page, stale);

  expect(writeReference('--check', page)).toEqual({
    status: 1,
    problems: [
      /size has no @defaultValue/,
      /size has no @range/,
      /size has no doc comment/,
      /page.md is out of date/,
    ].map((problem) => expect.stringMatching(problem)),
  });
  expect(readFileSync(page, 'utf8')).toBe(stale);

  writeReference(page);
  expect(readFileSync(page, 'utf8')).toBe(`Before.

${marker}

| Option | Default | Range | Meaning |
| --- | --- | --- | --- |
| \`store\` | Required | | The store. |
| \`waitMs\` | 1 s | 0 to 1 h | The wait, as \`a \\| b\`. |
| \`size\` | | | |

After.
`);
});
