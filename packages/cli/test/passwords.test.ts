import { expect, it } from 'vitest';
import { holdfast } from './harness/cli.js';

it.for([
  ['postgres://app:secret@db/app'],
  ['verify', 'postgres://app:secret@db/app'],
  ['verify', 'postgres:/app:secret@db/app'],
  ['verify', 'data', 'postgres://app:secret@db/app'],
  ['dbname=app password=secret'],
  ['--password=secret', 'stats'],
  ['stats', 'data', '--password=secret'],
  ['stats', 'data', '-psecret'],
  ['jobs', 'data', '--limit', `postgres://app:${'secret'.repeat(50)}@db/app`],
  ['dump', 'mysql://app:secret@db/app'],
  ['repair', 'data', '--to', 'mysql://app:secret@db/app'],
  ['snapshot', 'postgres://app:secret@db/app', 'backup'],
  ['move', 'redis://:secret@db', 'data'],
  ['move', 'postgres:/app:secret@db/app', 'mysql://app@127.0.0.1:1/'],
  ['move', 'mysql://app@127.0.0.1:1/', 'postgres//app:secret@db/app'],
  ['import-bullmq', 'data', 'redis:/:secret@db'],
  ['import-bullmq', 'data', 'redis://app:1/secret@db'],
  ['import-bullmq', 'data', 'redis://:secret%@db'],
  ['import-bullmq', 'redis://:secret@db', 'data'],
  ['dashboard', 'redis://:secret@db'],
  ['dashboard', 'postgres:/app:secret@db/app'],
])('never prints the password in the invalid command line %s', async (words) => {
  const { code, out, err } = await holdfast(words);
  expect(out).toBe('');
  expect(err).not.toContain('secret');
  expect([2, 3]).toContain(code);
});
