import { Limits } from '@holdfast/core';
import { describe, expect, it, vi } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { CLAIM, countsOf, EVENTUALLY, JOB, join, Member } from './members.js';
import { RawClient } from './raw-client.js';

const WAITING = { ...CLAIM, waitMs: 60_000 };
const SHORT = { ...WAITING, leaseMs: 200 };
const ONCE = { ...JOB, maxAttempts: 1 };

async function twoProcesses(role: string) {
  const directory = scratchDirectory();
  const owner = role === 'owner' ? undefined : await join(directory);
  const stuck = await Member.start(directory);
  return { stuck, healthy: owner ?? (await join(directory)) };
}

describe.each(['owner', 'connected process'])('a blocked %s', (role) => {
  it('gives up the jobs that it has not received, and goes on waiting when it resumes', async () => {
    const { stuck, healthy } = await twoProcesses(role);
    await new Limits(healthy).declare({ queues: { mail: { limits: { concurrency: 1 }, groups: { ordered: true } } } });
    const late = stuck.store.claim(SHORT);
    const unblock = await stuck.blockAfter('workers');
    await healthy.enqueue(['first', 'second'].map((payload) => ({ ...ONCE, payload, group: 'g' })));

    const jobs = await healthy.claim(WAITING);
    expect(jobs).toMatchObject([{ payload: 'first', attempt: 1 }]);
    unblock();
    await vi.waitUntil(async () => (await healthy.workers()).some(({ waiting }) => waiting), EVENTUALLY);
    expect(await healthy.ack(jobs)).toEqual(['ok']);
    expect(await late).toMatchObject([{ payload: 'second', attempt: 1 }]);
  });

  it('keeps the job that it was running', async () => {
    const { stuck, healthy } = await twoProcesses(role);
    const [running] = await healthy.enqueue([ONCE]);
    void stuck.store.claim({ ...WAITING, queues: ['other'] });
    await stuck.blockAfter('claim', role === 'owner' ? SHORT : WAITING);
    await healthy.enqueue([{ ...ONCE, queue: 'other' }]);

    expect(await healthy.claim({ ...WAITING, queues: ['mail', 'other'] })).toMatchObject([{ queue: 'other' }]);
    expect(await healthy.job(running!.id)).toMatchObject({ state: 'leased' });
  });
});

it('gives an unresponsive client whose claim is not recallable neither jobs nor its turn in a limiter', async () => {
  const directory = scratchDirectory();
  const healthy = await join(directory);
  const limited = { limits: { limiters: ['api'] } };
  await new Limits(healthy).declare({
    limiters: { api: { concurrency: 1 } },
    queues: { mail: limited, other: limited },
  });
  const other = { ...ONCE, queue: 'other' };
  await healthy.enqueue([ONCE, other, other]);
  const first = await healthy.claim({ ...CLAIM, queues: ['other'] });
  const stuck = await RawClient.greeted(directory);
  stuck.respondsToPings = false;
  const late = stuck.call('claim', WAITING);
  await vi.waitUntil(() => stuck.messages.some((each) => each.kind === 'ping' && each.ping === 2), EVENTUALLY);

  await healthy.ack(first);
  expect(await healthy.ack(await healthy.claim({ ...WAITING, queues: ['other'] }))).toEqual(['ok']);
  expect(await countsOf(healthy)).toMatchObject({ ready: 1, leased: 0 });
  stuck.send({ pong: 2 });
  expect((await late).result).not.toHaveProperty('isRecallable');
  expect(await countsOf(healthy)).toMatchObject({ ready: 0, leased: 1 });
});
