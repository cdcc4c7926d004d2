import 'reflect-metadata';
import { type JobStore } from '@holdfast/contract';
import { type Queue } from '@holdfast/core';
import { settled } from '@holdfast/testing/internal';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished } from 'vitest';
import { getQueueToken, getStoreToken, HoldfastModule, logStore, OnJobEvent, Process, Processor } from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from './index.js';

/** Starts an application with one job that dies before its handler runs. */
async function start(onDead: (mail: Queue) => Promise<unknown>, inline = false) {
  @Processor('mail')
  class Mailer {
    @Process()
    send() {}

    @OnJobEvent('dead')
    onDeadJob(): Promise<unknown> {
      return onDead(module.get(getQueueToken('mail')));
    }
  }
  const module = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: 'unused' }) }),
      HoldfastModule.registerQueue({ name: 'mail' }),
      HoldfastTestingModule.forRoot({ inline }),
    ],
    providers: [Mailer],
  }).compile();
  module.useLogger(false);
  onTestFinished(() => module.close());
  await module.init();
  await module.get<JobStore>(getStoreToken()).enqueue([{ queue: 'mail', name: 'send', payload: 'no JSON' }]);
  return module.get(HoldfastTesting);
}

async function apologize(mail: Queue): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await settled();
  await mail.enqueue('apologize', null);
}

it.each([false, true])('drain waits for a hook and runs the jobs that it enqueues (inline: %s)', async (inline) => {
  const jobs = await start(apologize, inline);
  expect(await jobs.drain()).toMatchObject({ dead: 1, completed: 1 });
});

it('advance waits for a hook', async () => {
  const jobs = await start(apologize);
  expect(await jobs.advance(1, { patienceMs: 60_000 })).toMatchObject({ dead: 1, completed: 1 });
});

it('drain names a hook that hangs, and advance continues without it', async () => {
  let end = () => {};
  const jobs = await start(() => new Promise<void>((resolve) => (end = resolve)));
  onTestFinished(() => end());
  await expect(jobs.drain({ timeoutMs: 0 })).rejects.toThrow('the hook Mailer.onDeadJob');
  await jobs.advance(1, { patienceMs: Number.POSITIVE_INFINITY });
});
