import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

/**
 * Returns the `ts` code blocks of a Markdown page, keyed by the `// src/…` path on their first line. Fails if a block
 * has no path or repeats one. Fragments that should not be compiled use the language `typescript` instead.
 *
 * @param page path relative to this folder
 */
export function sourcesOf(page: string): Map<string, string> {
  const text = readFileSync(new URL(page, import.meta.url), 'utf8');
  const blocks = [...text.matchAll(/^```ts\n\/\/ (src\/\S+)\n([\s\S]*?)^```$/gm)];
  expect(blocks).toHaveLength(text.match(/^```ts$/gm)?.length ?? -1);
  const sources = new Map(blocks.map(([, path, source]) => [path!, source!]));
  expect(sources.size).toBe(blocks.length);
  return sources;
}
