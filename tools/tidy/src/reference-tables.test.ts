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

/** Writes a source file, and returns its path and the path for a page beside it. */
function sourceAndPage(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-reference-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [source, page] = [join(folder, 'options.ts'), join(folder, 'page.md')];
  writeFileSync(source, text);
  return { source, page };
}

it("the manual's reference tables are up to date", { timeout: TIMEOUT_MS }, () => {
  expect(writeReference('--check')).toEqual({ status: 0, problems: [] });
});

it('reports a stale table and incomplete comments, and rewrites only the table', { timeout: TIMEOUT_MS }, () => {
  const { source, page } = sourceAndPage(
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
      /** The label. */
      label?: string;
      /** The hook. @defaultValue Nothing is called */
      hook?: string;
      /** The limit. @defaultValue No limit @range 1 to 60 s */
      limitMs?: number;
      /** The age. @defaultValue None @range Any number */
      ageMsMax?: number;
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
      /hook has the default "Nothing is called". Write "None"/,
      /limitMs has the range "1 to 60 s". Give each bound a unit/,
      /ageMsMax has the range "Any number". Give each bound a unit/,
      /page.md is out of date/,
    ].map((problem) => expect.stringMatching(problem)),
  });
  expect(readFileSync(page, 'utf8')).toBe(stale);

  writeReference(page);
  expect(readFileSync(page, 'utf8')).toBe(`Before.

${marker}

| Option | Type | Default | Range | Meaning |
| --- | --- | --- | --- | --- |
| \`store\` | \`object\` | Required | | The store. |
| \`waitMs\` | \`number\` | 1 s | 0 to 1 h | The wait, as \`a \\| b\`. |
| \`size\` | \`number\` | None | | |
| \`label\` | \`string\` | None | | The label. |
| \`hook\` | \`string\` | Nothing is called | | The hook. |
| \`limitMs\` | \`number\` | No limit | 1 to 60 s | The limit. |
| \`ageMsMax\` | \`number\` | None | Any number | The age. |

After.
`);
});

it('shows types as users write them, with links to their tables', { timeout: TIMEOUT_MS }, () => {
  const types = {
    'Label | URL | undefined': '`string` or `URL`',
    'readonly Name[]': '`string[]`',
    'readonly Mode[]': "`('a' | 'b' | 'c')[]`",
    "Exclude<Mode, 'b'> | null": "`'a'`, `'c'` or `null`",
    "NonNullable<Pool['mode']>": "`'a'`, `'b'` or `'c'`",
    'Client<Name>': '`Client`',
    ReaderStore: '`JobStore`',
    '{ readonly user: string; token?: string; warn(): void }': '`{ user, token?, warn() }`',
    '(mode: Mode) => Promise<void>': '`(mode: Mode) => Promise<void>`',
    '(mode: Mode, pool?: Pool) => void': '`(mode, pool?) => void`',
    "'*' | Partial<Pool>": "`'*'` or [`Pool`](#the-pool)",
    'Readonly<Record<string, Pool>>': '[`Record<string, Pool>`](#the-pool)',
    '{ readonly [Each in Name]?: Label }': '`Record<string, string>`',
  };
  const { source, page } = sourceAndPage(
    `type Label = string;
    type Mode = 'a' | 'b' | 'c';
    type Pool = {
      /** The mode. */
      mode?: Mode;
    };
    interface Client<Name> { name: Name }
    interface JobStore { read(): void; write(): void }
    type ReaderStore = Pick<JobStore, 'read'>;
    export interface Options<Name extends string> {
      ${Object.keys(types)
        .map((type, index) => `/** An option. */\noption${index}: ${type};`)
        .join('\n')}
    }`,
  );
  const markerOf = (name: string) => `<!-- generated: options ${source} ${name} -->\n`;
  writeFileSync(page, `# Options\n\n${markerOf('Options')}\n## The pool\n\n${markerOf('Pool')}`);

  expect(writeReference(page)).toEqual({ status: 0, problems: [] });
  const cells = readFileSync(page, 'utf8').match(/(?<=^\| `option\d+` \| ).*?(?= \| )/gm);
  expect(cells?.map((cell) => cell.replaceAll('\\|', '|'))).toEqual(Object.values(types));
});
