import { join } from 'node:path';
import * as current from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';
import { keepingFormat } from './deployment.js';

const JOB = { queue: 'mail', name: 'send', payload: 'wrong', dedupe: { key: 'k', onConflict: 'replace' } } as const;
const CLAIM = { queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'worker' };

it('the previous release can make a correction, and skips one in a log that it takes over', async ({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const options = { directory: join(path, 'log'), shared: true };
  const openPrevious = () => loadRelease<typeof current>(release, 'core').openLogStore(options);
  // A process of the previous release is always connected, or the owner would change the log's format.
  const creator = await openPrevious();
  const owner = await current.openLogStore(options);
  onTestFinished(() => owner.close());
  await using _ = await keepingFormat(options.directory);
  await creator.close();
  await owner.queues();
  const previous = await openPrevious();
  onTestFinished(() => previous.close());
  const [{ id }] = await previous.enqueue([JOB]);
  const first = await previous.claim(CLAIM);
  await previous.enqueue([{ ...JOB, payload: 'right' }]);
  await previous.release(first.map(({ token }) => ({ id, token })));
  const second = await previous.claim({ ...CLAIM, waitMs: 10_000 });
  expect(second).toMatchObject([{ id, payload: 'right' }]);

  await owner.enqueue([{ ...JOB, payload: 'too late' }]);
  await owner.close();
  expect(await previous.ack(second.map(({ token }) => ({ id, token })))).toEqual(['ok']);
  expect((await previous.browse({ queue: 'mail' }, { limit: 10 })).rows).toMatchObject([{ id, state: 'completed' }]);
});
