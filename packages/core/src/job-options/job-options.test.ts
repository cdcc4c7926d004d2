import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { defaultCodec } from '../codecs/default-codec.js';
import { newRow } from '../outbox/new-row.js';
import { Queue } from '../producer/queue.js';

const NULLS = { priority: null, backoff: null };
const DEFAULTS = { priority: 9, backoff: { kind: 'fixed', baseMs: 5, maxMs: 5, jitter: 'none' } } as const;

function newQueue(defaults) {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  return new Queue('mail', { store, defaults });
}

describe('a priority or backoff of null', () => {
  it("gives a job its queue's default", async () => {
    const queue = newQueue(DEFAULTS);
    const { id } = await queue.enqueue('send', 1, NULLS);
    expect(await queue.store.job(id)).toMatchObject(DEFAULTS);
  });

  it('repeats a request that omitted the option', async () => {
    const queue = newQueue(DEFAULTS);
    const { id } = await queue.enqueue('send', 1, { requestId: 'r' });
    expect(await queue.enqueue('send', 1, { ...NULLS, requestId: 'r' })).toMatchObject({ id });
  });

  it('is not stored in a schedule or an outbox row', async () => {
    const queue = newQueue(undefined);
    await queue.schedule('send', { everyMs: 1000, ...NULLS });
    const [{ value }] = (await queue.store.entries({ namespace: 'holdfast.schedules', prefix: '', limit: 1 })).entries;
    expect(value).toContain('"everyMs":1000');
    expect(value).not.toMatch(/priority|backoff/);
    expect(newRow(defaultCodec, 'send', 1, NULLS)).toEqual(['send', '1', null]);
  });

  it("counts as omitted in a queue's defaults too", async () => {
    const queue = newQueue(NULLS);
    const { id } = await queue.enqueue('send', 1);
    expect(await queue.store.job(id)).toMatchObject({ priority: 0 });
  });
});
