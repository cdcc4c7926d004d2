import { createHook } from 'node:async_hooks';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { type Job } from '@holdfast/core';
import { Injectable, Scope } from '@nestjs/common';
import { ContextIdFactory } from '@nestjs/core';
import { expect, it, onTestFinished } from 'vitest';
import { InjectJob } from '../src/decorators/inject.decorators.js';
import { OnJobEvent } from '../src/decorators/on-job-event.decorator.js';
import { Process } from '../src/decorators/process.decorator.js';
import { Processor } from '../src/decorators/processor.decorator.js';
import { HoldfastModule } from '../src/holdfast.module.js';
import { getQueueToken } from '../src/holdfast.tokens.js';
import { JobScope } from '../src/processor/job-scope.js';
import { EventLog } from './event-log.js';
import { startApp } from './start-app.js';

const JOBS = 500;

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

let made = 0;
let collected = 0;
const instances = new FinalizationRegistry(() => collected++);

@Injectable({ scope: Scope.REQUEST })
class Ballast {
  readonly bytes = Buffer.alloc(16_384);

  constructor(@InjectJob() readonly job: Job) {
    made++;
    instances.register(this, undefined);
  }
}

@Processor('mail', { concurrency: 50 })
class Mailer {
  constructor(
    private readonly ballast: Ballast,
    private readonly log: EventLog,
  ) {}

  @Process('send')
  send() {
    return this.ballast.bytes.length;
  }

  @OnJobEvent('completed')
  onCompleted() {
    if (this.ballast.job.payload === JOBS - 1) this.log.add('last');
  }
}

it('request-scoped instances are garbage collected after their jobs', async () => {
  const { app, log } = await startApp({
    imports: [HoldfastModule.registerQueue({ name: 'mail' })],
    providers: [Mailer, Ballast],
  });
  // An earlier test may have set a strategy, which Nest keeps for the whole process.
  ContextIdFactory.apply({ attach: () => undefined });
  const mail = app.get(getQueueToken('mail'));
  await mail.enqueueMany(Array.from({ length: JOBS }, (_, payload) => ({ name: 'send', payload })));
  await log.seen('last');
  await expect.poll(() => mail.counts(), { timeout: 60_000 }).toMatchObject({ ready: 0, leased: 0 });
  await expect
    .poll(
      () => {
        collectGarbage();
        return made - collected;
      },
      { timeout: 30_000, interval: 100 },
    )
    .toBeLessThanOrEqual(10);
  expect(made).toBe(JOBS);
}, 120_000);

it("emits the async_hooks destroy event for each job's async resource", async () => {
  const kept = new Set<number>();
  const tool = createHook({
    init: (id, type) => type === 'HoldfastJob' && kept.add(id),
    destroy: (id) => kept.delete(id),
  }).enable();
  onTestFinished(() => void tool.disable());
  new JobScope().enter();
  expect(kept.size).toBe(1);
  const keptAfterCollection = () => {
    collectGarbage();
    return kept.size;
  };
  await expect.poll(keptAfterCollection, { timeout: 10_000 }).toBe(0);
});
