// Tests that run in a separate Jest or Vitest process, whose configuration installs fake timers before any import.
import 'reflect-metadata';
import {
  getFlowsToken,
  getQueueToken,
  HoldfastModule,
  Process,
  Processor,
  type Queue,
  type StreamContext,
} from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { type DynamicModule } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { describe, expect, it, vi } from 'vitest';

const stores: [name: string, from: string, factory: string, options: { shared?: boolean }][] = JSON.parse(
  process.env.STORES!,
);

@Processor('mail')
class Mailer {
  @Process('send')
  send(_job: unknown, { stream }: StreamContext<string>) {
    stream('sending');
    return 'sent';
  }
}

async function streamed(queue: Queue, id: string): Promise<unknown[]> {
  const all: unknown[] = [];
  for await (const { values } of queue.stream(id)) all.push(...values);
  return all;
}

describe.each(['in the configuration', 'before the boot', 'after the boot'])('fake timers installed %s', (when) => {
  async function start(root: DynamicModule) {
    if (when !== 'in the configuration') vi.useRealTimers();
    if (when === 'before the boot') vi.useFakeTimers();
    const imports = [root, HoldfastModule.registerQueue({ name: 'mail' })];
    const app = await (await Test.createTestingModule({ imports, providers: [Mailer] }).compile()).init();
    if (when === 'after the boot') vi.useFakeTimers();
    expect(setTimeout).toHaveProperty('clock');
    return { app, queue: app.get(getQueueToken('mail')) };
  }

  it.each([false, true])('runs jobs and flows with inline: %s', async (inline) => {
    const { app, queue } = await start(HoldfastTestingModule.forRoot({ inline }));
    const jobs = app.get(HoldfastTesting);
    const { id } = await queue.enqueue('send', null, { delayMs: 60_000 });
    const values = streamed(queue, id);
    await app.get(getFlowsToken()).enqueue({ a: queue.draft('send', 1), b: queue.draft('send', 2, { after: ['a'] }) });
    if (!inline) await jobs.drain();
    expect(jobs.runs).toHaveLength(2);
    expect(await jobs.advance(60_000)).toMatchObject({ completed: 1 });
    expect(await values).toEqual(['sending']);
    await app.close();
  });

  it.each(stores)('runs jobs on %s', async (_name, from, factory, options) => {
    const source = (await import(from))[factory];
    const first = await start(HoldfastModule.forRoot({ store: source(options) }));
    // The second application on a shared log connects through a socket.
    const second = options.shared && (await start(HoldfastModule.forRoot({ store: source(options) })));
    const { queue } = second || first;
    for (const delayMs of [0, 20]) {
      const { id } = await queue.enqueue('send', null, { delayMs });
      expect(await Promise.all([queue.waitFor(id), streamed(queue, id)])).toEqual(['sent', ['sending']]);
    }
    if (second) await second.app.close();
    await first.app.close();
  });
});
