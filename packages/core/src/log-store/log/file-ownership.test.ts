import { chownSync, linkSync, lstatSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scratchDirectory } from '../../../test/log-store/thread/scratch-directory.js';
import { inheritOwner, isRoot } from './file-ownership.js';

const USER = 65_534;

it('gives nothing away through a link', (context) => {
  context.skip(!isRoot(), 'not running as root');
  const [directory, outside] = [scratchDirectory(), scratchDirectory()];
  chownSync(directory, USER, USER);
  for (const name of ['one', 'two']) writeFileSync(join(outside, name), '');
  symlinkSync(join(outside, 'one'), join(directory, 'symbolic'));
  symlinkSync(outside, join(directory, 'folder'));
  linkSync(join(outside, 'two'), join(directory, 'hard'));
  for (const name of ['symbolic', 'folder', 'folder/one', 'hard']) inheritOwner(join(directory, name));
  expect(['.', 'one', 'two'].map((name) => lstatSync(join(outside, name)).uid)).toEqual([0, 0, 0]);
});
