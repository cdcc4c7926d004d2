import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from './project-files.js';

it.each([
  ['shop: minor', 0, /^$/],
  ['shoop: minor', 1, /shoop/],
  ['shop: small', 1, /small/],
])('the check of a changeset with "%s" exits with %i', (header, status, message) => {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-changesets-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, '.changeset'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'shop', version: '1.0.0' }));
  writeFileSync(join(folder, '.changeset/config.json'), '{}');
  writeFileSync(join(folder, '.changeset/orders.md'), `---\n${header}\n---\n\nOrders can be cancelled.\n`);

  const args = [join(root, 'tools/tidy/check-changesets.mjs'), folder];
  const result = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(result).toMatchObject({ status, stderr: expect.stringMatching(message) });
});
