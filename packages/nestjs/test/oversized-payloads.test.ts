import { describe, expect, it } from 'vitest';
import { getFlowsToken } from '../src/index.js';
import { storeIn } from './start-app.js';
import { PLATFORMS, startStreamApp } from './streams/stream-app.js';
import { temporaryDirectory } from './temporary-directory.js';

const MIB = 2 ** 20;
const text = (length) => 'private '.repeat(length / 8);
const times = (length, item) => Array.from({ length }, () => item);
const flowOf = (drafts) => Object.fromEntries(drafts.map((draft, index) => [`private${index}`, draft]));

const CALLS = {
  enqueue: ({ queue }) => queue.enqueue('answer', text(MIB)),
  farBeyond: ({ queue }) => queue.enqueue('answer', text(3 * MIB)),
  multiByte: ({ queue }) => queue.enqueue('answer', 'ä'.repeat(MIB / 2)),
  oneOfMany: ({ queue }) => queue.enqueueMany([1, text(MIB)].map((payload) => ({ name: 'answer', payload }))),
  total: ({ queue }) => queue.enqueueMany(times(17, { name: 'answer', payload: text(MIB - 8) })),
  count: ({ queue }) => queue.enqueueMany(times(10_001, { name: 'answer', payload: 1 })),
  message: ({ queue }) => queue.send({ key: 'private' }, 'reply', text(MIB / 4)),
  messageFarBeyond: ({ queue }) => queue.send({ key: 'private' }, 'reply', text(MIB)),
  schedule: ({ queue }) => queue.schedule('private', { everyMs: 60_000, payload: text(MIB / 8) }),
  scheduleMultiByte: ({ queue }) => queue.schedule('private', { everyMs: 60_000, payload: 'ä'.repeat(MIB / 2) }),
  flow: ({ queue, flows }) => flows.enqueue(flowOf([queue.draft('answer', text(MIB))])),
  flowTotal: ({ queue, flows }) => flows.enqueue(flowOf(times(17, queue.draft('answer', text(MIB - 8))))),
  flowCount: ({ queue, flows }) => flows.enqueue(flowOf(times(10_001, queue.draft('answer', 1)))),
  callback: ({ queue, flows }) => flows.openBatch({ callback: queue.draft('answer', text(MIB)) }),
  batch: ({ queue, flows }) => flows.batch('any').add([queue.draft('answer', text(MIB))]),
  batchCount: ({ queue, flows }) => flows.batch('any').add(times(10_001, queue.draft('answer', 1))),
};

describe.each(PLATFORMS)('a route on %s', (platform) => {
  it('responds with 413 to whatever is too large, without quoting it, and with 500 to other mistakes', async () => {
    const calls = { ...CALLS, mistake: ({ queue }) => queue.enqueue('answer', 1, { priority: -1 }) };
    const { app } = await startStreamApp(platform, {
      options: { store: storeIn(temporaryDirectory()) },
      route: (_, queue, name) => calls[name]({ queue, flows: app.get(getFlowsToken()) }),
    });
    const request = async (name) => fetch(`${await app.getUrl()}/${name}`);
    for (const name of Object.keys(CALLS)) {
      const response = await request(name);
      const { message } = await response.json();
      expect(response.status, name).toBe(413);
      expect(message).toMatch(/at most|exceed|from 1 to/);
      expect(message).not.toContain('private');
    }
    expect((await request('mistake')).status).toBe(500);
  });
});
