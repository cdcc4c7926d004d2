// @vitest-environment node
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

const DIST = join(import.meta.dirname, '../dist');
const index = readFileSync(join(DIST, 'index.html'), 'utf8');
const isFirst = (name: string) => index.includes(name);
const readAsset = (name: string) => readFileSync(join(DIST, 'assets', name), 'utf8');

const assets = reachableAssets();

/** Restoring a build from the cache leaves the files of earlier builds in place, so the folder can hold more. */
function reachableAssets(): string[] {
  const all = readdirSync(join(DIST, 'assets'));
  const found = new Set(all.filter(isFirst));
  for (const name of found) {
    const text = readAsset(name);
    for (const other of all) if (text.includes(other)) found.add(other);
  }
  return [...found];
}

/** The total gzipped size in kilobytes. */
function kilobytes(names: readonly string[]): number {
  return (
    names.reduce((sum, name) => sum + gzipSync(readFileSync(join(DIST, 'assets', name)), { level: 9 }).length, 0) /
    1_000
  );
}

describe('the compressed bundle', () => {
  it('has at most 170 kB of initial JavaScript', () => {
    const names = assets.filter((name) => name.endsWith('.js') && isFirst(name));
    expect(names).not.toEqual([]);
    expect(kilobytes(names)).toBeLessThanOrEqual(170);
  });

  it('has at most 15 kB of initial CSS', () => {
    expect(kilobytes(assets.filter((name) => name.endsWith('.css') && isFirst(name)))).toBeLessThanOrEqual(15);
  });

  it.each(['storage-page', 'queue-page'])('adds at most 40 kB for the %s and its charts', (page) => {
    const names = assets.filter((name) => [page, 'chart-frame'].some((part) => name.startsWith(part)));
    expect(names.filter((name) => name.startsWith(page))).not.toEqual([]);
    expect(kilobytes(names)).toBeLessThanOrEqual(40);
  });

  it('loads the graph layout library only with the graph, in at most 25 kB', () => {
    const names = assets.filter((name) => name.endsWith('.js') && readAsset(name).includes('network-simplex'));
    expect(names).toEqual([expect.stringMatching(/^flow-graph/)]);
    expect(kilobytes(names)).toBeLessThanOrEqual(25);
  });
});

it("includes the font's licence", () => {
  expect(readFileSync(join(DIST, 'licences.txt'), 'utf8')).toMatch(/Inter Project Authors.*SIL OPEN FONT LICENSE/s);
});

it('loads nothing from other origins', () => {
  const texts = assets.filter((name) => /\.(js|css)$/.test(name)).map(readAsset);
  // Match only URLs that are fetched, not XML namespaces or links in library messages.
  const loads = [index, ...texts].flatMap(
    (text) => text.match(/(?:src|href|url\(|import\(|@import)\s*[="'(]+https?:[^"')]+/g) ?? [],
  );
  expect(loads).toEqual([]);
});
