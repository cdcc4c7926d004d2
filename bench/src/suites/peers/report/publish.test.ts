import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { publish, replaceSection } from './publish.js';
import { resultsFixture } from './results-fixture.js';

it("replaces the page's table with the oldest Node version's main run, and charts all versions", () => {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-publish-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['images', 'internals']) mkdirSync(join(root, folder));
  const page = join(root, 'internals', 'benchmarks.md');
  const chart = join(root, 'images', 'peers.svg');
  writeFileSync(page, 'before\n<!-- peers begin -->\nold\n<!-- peers end -->\nafter\n');
  const save = (name: string, results: object) => writeFileSync(join(root, `${name}.json`), JSON.stringify(results));
  save('peers-node104', resultsFixture('v104.1.0', 1000));
  save('peers-node20-idle', { ...resultsFixture('v20.1.0', 1000), command: 'partial', workloads: [] });
  save('peers-node20', resultsFixture('v20.1.0', 1000));

  expect(publish(root, root)).toEqual([page, chart]);

  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(/^before\n<!-- peers begin -->\n\n- `npm run bench -- peers`: Node v20\.1\.0/);
  expect(text).toMatch(/\|\n\n<!-- peers end -->\nafter\n$/);
  expect(readFileSync(chart, 'utf8')).toContain('dots: Node 20, rings: Node 104');
  publish(root, root);
  expect(readFileSync(page, 'utf8')).toBe(text);
});

it('rejects a page without markers', () => {
  expect(() => replaceSection('nothing here', 'figures')).toThrow('<!-- peers begin -->');
});
