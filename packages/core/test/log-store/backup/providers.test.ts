import { execFileSync } from 'node:child_process';
import { closeSync, openSync, renameSync } from 'node:fs';
import { open as openFile } from 'node:fs/promises';
import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { backupAddress } from '../../../src/log-store/backup/backup-address.js';
import { openBackup } from '../../../src/log-store/backup/open-backup.js';
import { add, backupFixture, copied, problemOf, WITHIN } from './backup-fixture.js';
import { mockBucket } from './mock-bucket.js';

async function onMock(host?: string) {
  const bucket = await mockBucket(host);
  return { bucket, ...backupFixture(bucket.to) };
}

const targetAt = (to: string) => openBackup('unused', backupAddress('to', to)).archive.target;
const isQuoted = ({ headers }) => headers['if-match']?.startsWith('"');

describe.each([
  ['Spaces and Ceph', (request) => (isQuoted(request) ? [412, 'PreconditionFailed'] : undefined)],
  ['R2', (request) => (isQuoted(request) === false ? [400, 'InvalidArgument'] : undefined)],
  [
    'Object Lock',
    ({ method, headers }) => (method === 'PUT' && !headers['content-md5'] ? [400, 'InvalidRequest'] : undefined),
  ],
])('with the rules of %s', (_, quirk) => {
  it('backs up and restores', async () => {
    const { bucket, open, backedUp } = await onMock();
    bucket.quirk = quirk;
    const store = await open('log');
    await add(store, 'send', 40_000).then(() => store.close());
    expect(await backedUp()).toEqual(['send']);
  });

  it('still rejects a write that is based on an old version', async () => {
    const { bucket, to } = await onMock();
    bucket.quirk = quirk;
    const [target, other] = [targetAt(to), targetAt(to)];
    const first = await target.put('head', Buffer.from('one'), null);
    await target.put('head', Buffer.from('two'), first);
    for (const writer of [target, other]) expect(await writer.put('head', Buffer.from('three'), first)).toBeUndefined();
    expect(String(bucket.objects.get('shop/head').body)).toBe('two');
  });
});

// The bucket is named 127, so that its own host is 127.0.0.1.
it.each([
  ['the host name', '/'],
  ['the path, although the host name starts with it', '/127/'],
])('finds a bucket whose name belongs in %s', async (_, root) => {
  const bucket = Object.assign(await mockBucket(), { root });
  const { open, backedUp } = backupFixture(bucket.to.replace('backups', '127'));
  const store = await open('log');
  await add(store, 'send').then(() => store.close());
  expect(await backedUp()).toEqual(['send']);
  expect([...bucket.objects.keys()]).toContain('shop/head');
});

it.each([
  ['https://storage.example', 'https://backups.storage.example/'],
  ['https://backups.storage.example/', 'https://backups.storage.example/'],
  ['http://127.0.0.1:9000', undefined],
])('derives from the endpoint %s the virtual-hosted URL %s', (endpoint, url) => {
  expect(backupAddress('to', `s3://backups/shop?endpoint=${endpoint}`).bucket.virtualHostedUrl).toBe(url);
});

describe('credentials of its own', () => {
  const credentials = { accessKeyId: 'backup-key', secretAccessKey: 'swordfish\n' };
  const stubOwn = () => {
    vi.stubEnv('HOLDFAST_BACKUP_ACCESS_KEY_ID', credentials.accessKeyId);
    vi.stubEnv('HOLDFAST_BACKUP_SECRET_ACCESS_KEY', credentials.secretAccessKey);
  };

  it("come from the option or from variables, and are not mixed with the application's", async () => {
    const { bucket, open, backedUp } = await onMock();
    vi.stubEnv('AWS_SESSION_TOKEN', 'application');
    vi.stubEnv('AWS_REGION', 'application');
    vi.stubEnv('AWS_ENDPOINT_URL', 'http://127.0.0.1:1');
    const store = await open('log', { credentials });
    expect(inspect(store.health())).not.toContain('swordfish');
    await add(store, 'send').then(() => store.close());
    stubOwn();
    expect(await backedUp()).toEqual(['send']);
    for (const { headers } of bucket.requests) {
      expect(headers.authorization).toContain('Credential=backup-key/');
      expect(inspect(headers)).not.toMatch(/application(?!\/octet)/);
    }
    expect(backupAddress('to', 's3://backups').bucket.url).toBe('https://backups.s3.us-east-1.amazonaws.com/');
  });

  it('are named when they are wrong or incomplete, but never quoted', async () => {
    const { bucket, open } = await onMock();
    const errorOf = async (backup) => inspect(await open('log', backup).catch((error) => error));
    bucket.quirk = () => [403, 'InvalidAccessKeyId'];
    const errors = [await errorOf({ credentials })];
    for (const wrong of [{ ...credentials, accessKeyId: undefined }, 'swordfish', null, () => credentials])
      errors.push(await errorOf({ credentials: wrong }));
    for (const error of errors) expect(error).toMatch(/Set backup.credentials to|backup.credentials must have/);
    expect(await errorOf({})).toMatch(/Set HOLDFAST_BACKUP_ACCESS_KEY_ID .* AWS_ACCESS_KEY_ID/);
    vi.stubEnv('HOLDFAST_BACKUP_SECRET_ACCESS_KEY', 'swordfish');
    const incomplete = await errorOf({});
    expect(incomplete).toContain('HOLDFAST_BACKUP_ACCESS_KEY_ID and HOLDFAST_BACKUP_SECRET_ACCESS_KEY must both');
    expect(errors.join() + incomplete).not.toContain('swordfish');
  });
});

it("takes the age of an object from the bucket's clock", async () => {
  const { bucket, to } = await onMock();
  bucket.skewMs = -600_000;
  await targetAt(to).put('head', Buffer.from('one'));
  bucket.skewMs += 3_600_000;
  const ageMs = await targetAt(to).ageMs('head');
  expect(ageMs).toBeGreaterThanOrEqual(3_599_000);
  expect(ageMs).toBeLessThan(3_660_000);
  expect(await targetAt(to).ageMs('absent')).toBe(0);
});

it('replaces archived extents, and reports the archived points that it cannot replace', async () => {
  const { bucket, open, backedUp, warnings } = await onMock();
  const before = await open('log');
  await add(before, 'send', 70_000).then(() => before.close());
  for (const [key, object] of bucket.objects) if (key !== 'shop/head') object.storageClass = 'GLACIER';
  await expect(backedUp()).rejects.toThrow('lifecycle rules');
  const store = await open('log');
  await expect.poll(() => problemOf(store), WITHIN).toContain('holdfast restore --list');
  expect(warnings.join()).toContain('uploaded again');
  expect(await backedUp()).toEqual(['send']);
});

// On a slow connection, an upload of this size is allowed several minutes.
it('soon repeats a large upload that gets no response', async () => {
  const { bucket, to } = await onMock();
  bucket.quirk = () => (bucket.requests.length === 1 ? 'hang' : undefined);
  await targetAt(to).put('data/large', Buffer.alloc(4_000_000));
  expect(bucket.requests.map(({ method }) => method)).toEqual(['PUT', 'PUT']);
  expect(bucket.objects.get('shop/data/large').body).toHaveLength(4_000_000);
});

// The operating system buffers an upload, so a slow one shows no progress.
it('does not repeat an upload that is as slow as the previous one predicts', async () => {
  const { bucket, to } = await onMock();
  const target = targetAt(to);
  bucket.delayMs = 500;
  await target.put('data/small', Buffer.alloc(40_000));
  bucket.delayMs = 2500;
  await target.put('data/large', Buffer.alloc(800_000));
  expect(bucket.requests).toHaveLength(2);
});

// Opening a named pipe blocks a thread until the other end is opened.
describe('with blocked threads', () => {
  it.each(['a bucket', 'a directory'])('copies to %s while the thread pool is full', async (kind) => {
    const { open, path } = await onMock('localhost');
    const store = await open('log', kind === 'a bucket' ? {} : { to: path('target') });
    execFileSync('mkfifo', [path('pipe')]);
    const readers = Array.from({ length: 64 }, () => openFile(path('pipe'), 'r'));
    try {
      for (const name of ['one', 'two']) await add(store, name, 40_000).then(() => copied(store));
    } finally {
      const writer = openSync(path('pipe'), 'r+');
      for (const reader of await Promise.all(readers)) await reader.close();
      closeSync(writer);
    }
    expect(problemOf(store)).toBe('');
  });

  it('opens while a mounted directory hangs', async () => {
    const { open, path, warnings } = backupFixture();
    await (await open('log')).close();
    renameSync(path('target/head'), path('head'));
    execFileSync('mkfifo', [path('target/head')]);
    try {
      await open('log');
    } finally {
      const writer = openSync(path('target/head'), 'r+');
      renameSync(path('head'), path('target/head'));
      closeSync(writer);
    }
    expect(warnings).toEqual([expect.stringContaining('did not respond')]);
  });
});
