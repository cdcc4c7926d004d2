import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/command.mjs';
import { packedPage, writeManual } from '../../scripts/pack-manual.mjs';

const filesIn = (folder) => readdirSync(folder, { recursive: true }).filter((path) => /\.\w+$/.test(path));

it('writes every page, an index and the changelog, no picture, and no link that leads nowhere', () => {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-manual-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeManual(folder);

  const pages = filesIn(join(root, 'docs')).filter((path) => path.endsWith('.md'));
  const written = filesIn(join(folder, 'docs'));
  expect(written.sort()).toEqual(['README.md', 'CHANGELOG.md', ...pages].sort());
  const targets = written.flatMap((page) => {
    const file = join(folder, 'docs', page);
    const prose = readFileSync(file, 'utf8').replace(/^```.*?^```/gms, '');
    return [...prose.matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, link]) => join(dirname(file), link));
  });
  expect(targets.length).toBeGreaterThan(pages.length);
  expect(targets.filter((target) => !existsSync(target))).toEqual([]);
});

it.each([
  ['a picture', 'Before.\n\n![The Jobs page](../images/jobs.png)\n\nAfter.', 'Before.\n\nAfter.'],
  ['a link to the index', 'See the [README](../../README.md#limits).', 'See the [README](../README.md#limits).'],
  ['a link to the changelog', 'See the [changes](../../CHANGELOG.md).', 'See the [changes](../CHANGELOG.md).'],
  [
    'a link out of the manual',
    'See the [design\nnote](../../packages/core/src/flows/README.md#retention).',
    'See the design\nnote (`packages/core/src/flows/README.md#retention` in the repository).',
  ],
])('rewrites %s', (_, text, packed) => {
  expect(packedPage('docs/guides/flows.md', text)).toBe(packed);
});

it.each([
  '[Retries](retries.md#precedence), [options](../reference/options.md) and [batches](#batches)',
  '[NestJS](https://docs.nestjs.com/modules)',
  '```ts\nhandlers[name](job);\n```',
  'Call `handlers[name](job)`.',
])('keeps %j', (text) => {
  expect(packedPage('docs/guides/flows.md', text)).toBe(text);
});
