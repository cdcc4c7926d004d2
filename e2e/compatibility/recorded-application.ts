/** Code that ran when 0.5.0 was recorded, and that the tests run again on its data. */
import 'reflect-metadata';
import { type JobStore, StepFailedError } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { Flows, type Queue, type Step } from '@holdfast/core';
import { HoldfastModule } from '@holdfast/nestjs';
import type { INestApplicationContext } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

const WEEK_MS = 7 * 86_400_000;

/**
 * A workflow with a fallback. The jobs named `waiting` and `caught` wait for a message before they ship.
 * @param call The work of each step.
 */
export async function fulfilOrder(job: string, step: Step, call: (job: string, step: string) => void): Promise<void> {
  await step.run('reserve', () => call(job, 'reserve'));
  try {
    await step.run('charge', () => call(job, 'charge'));
  } catch (error) {
    // In 0.5.0 without the `steps` option, a step threw its callback's error itself.
    const { code } = (error instanceof StepFailedError ? error.cause : error) as { code?: string };
    if (code !== 'DECLINED') throw error;
    await step.run('invoice', () => call(job, 'invoice'));
  }
  if (job === 'waiting' || job === 'caught') await step.receive('pack', { messages: ['packed'], timeoutMs: WEEK_MS });
  await step.run('ship', () => call(job, 'ship'));
}

/**
 * Makes each kind of call that takes a request id. None sets `maxAttempts`.
 * @returns the ids of the jobs or the flow, by kind of call
 */
export async function repeatableRequests(queue: Queue, store: JobStore): Promise<Record<string, string[]>> {
  const request = (kind: string) => ({ requestId: `${queue.name} ${kind}` });
  const limits = { retryForMs: 600_000, headers: { tenant: 'acme' } };
  const many = [3, 4].map((order) => ({ name: 'charge', payload: { order } }));
  const drafts = { charge: queue.draft('charge', 5), ship: queue.draft('ship', 5, { after: ['charge'] }) };
  return {
    plain: [(await queue.enqueue('charge', { order: 1 }, request('plain'))).id],
    limited: [(await queue.enqueue('charge', { order: 2 }, { ...request('limited'), ...limits })).id],
    many: (await queue.enqueueMany(many, request('many'))).map(({ id }) => id),
    flow: [(await new Flows({ store }).enqueue(drafts, request('flow'))).id],
  };
}

/** A Nest application without processors, whose background services see no due entries but those of its queue. */
export function startProducer(store: JobStore, name: string): Promise<INestApplicationContext> {
  const view = storeView(store, {
    close: async () => {},
    async entries(query, ...rest) {
      const page = await store.entries!(query, ...rest);
      return 'due' in query ? { ...page, entries: page.entries.filter(({ key }) => key.includes(name)) } : page;
    },
  });
  const imports = [
    HoldfastModule.forRoot({ store: { open: async () => view }, history: false }),
    HoldfastModule.registerQueue({ name }),
  ];
  return NestFactory.createApplicationContext({ module: class Producer {}, imports }, { logger: ['error'] });
}
