import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { RETRIES, streamFixture } from '../../../test/streams/stream-fixture.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { eraseDeletedData } from '../../producer/erase-deleted-data.js';
import { Queue } from '../../producer/queue.js';
import { ReaderTurns } from './reader-turns.js';
import { FOR_RESPONSE } from './stream-update.js';
import { takeValuesAsJson } from './value-chunk.js';

const RESPONSE = { [FOR_RESPONSE]: { isPoll: false } };
/** Three updates. */
const lines = (prefix: string) => Array.from({ length: 60 }, (_, line) => `${prefix}${line}`.padEnd(10_000));

function open(queue, id, options?) {
  const updates = queue.stream(id, options);
  onTestFinished(() => updates.return());
  return updates;
}

async function stalled(queue, id, options?) {
  const updates = open(queue, id, options);
  await updates.next();
  return updates;
}

const valuesOf = async (updates) => (await Array.fromAsync(updates)).flatMap(({ values }) => values);

function countPageReads(store) {
  const reads = vi.spyOn(store, 'entries');
  return () => reads.mock.calls.splice(0).filter(([query]) => query.prefix?.startsWith('p/')).length;
}

describe('the readers of one job', () => {
  it('share their reads, but only while one of them remains', async () => {
    const f = streamFixture(({ stream }) => lines('line').forEach(stream));
    const id = await f.start();
    const pageReads = countPageReads(f.store);
    const readTogether = async (length) => {
      const all = await Promise.all(Array.from({ length }, () => valuesOf(open(f.queue, id))));
      expect(all.at(-1)).toEqual(lines('line'));
      return pageReads();
    };
    const ofOne = await readTogether(1);
    expect([await readTogether(20), await readTogether(20)]).toEqual([ofOne, ofOne]);
    const jobReads = vi.spyOn(f.store, 'job');
    await Promise.all(Array.from({ length: 20 }, () => stalled(f.queue, id)));
    expect(jobReads).toHaveBeenCalledOnce();
  });

  it('share one wait for its end, which outlasts the reader that began it', async () => {
    const f = streamFixture(() => f.slowly(1000)());
    const id = await f.start();
    const waits = vi.spyOn(f.store, 'waitForEnd');
    const [first, second] = [await stalled(f.queue, id), await stalled(f.queue, id)];
    await first.return();
    expect(waits.mock.calls).toEqual([['work', id, expect.objectContaining({ aborted: false })]]);
    await second.return();
    expect(waits.mock.calls[0][2].aborted).toBe(true);
  });

  it('each get values and progress of their own', async () => {
    const f = streamFixture(({ stream, progress }) => [stream({ list: [] }), progress({ list: [] })]);
    const id = await f.start();
    const [[one], [other]] = await Promise.all(
      [1, 2].map(() => Array.fromAsync(open(f.queue, id, { progress: true }))),
    );
    for (const { list } of [one.values[0], one.progress]) list.push('changed');
    expect([other.values, other.progress]).toEqual([[{ list: [] }], { list: [] }]);
  });

  it('share the JSON for responses, except with one whose values were changed or have another codec', async () => {
    const f = streamFixture(({ stream }) => stream({ text: 'secret' }));
    const id = await f.start();
    const codec = { encode: defaultCodec.encode, decode: () => 'other' };
    const queues = [f.queue, f.queue, f.queue, new Queue('work', { store: f.store, codec })];
    const updates = await Promise.all(queues.map(async (queue) => (await open(queue, id, RESPONSE).next()).value));
    updates[0].values[0].text = 'hidden';
    const json = updates.map((update) => takeValuesAsJson(update, JSON.stringify));
    expect(json.map(String)).toEqual([
      '[{"text":"hidden"}]',
      '[{"text":"secret"}]',
      '[{"text":"secret"}]',
      '["other"]',
    ]);
    expect(json[1]).toBe(json[2]);
  });

  it('get no cached values after an erasure', async () => {
    const f = streamFixture(({ stream }) => lines('line').forEach(stream));
    const id = await f.start();
    const readers = [await stalled(f.queue, id), await stalled(f.queue, id)];
    await valuesOf(open(f.queue, id));
    await f.queue.remove([id]);
    await eraseDeletedData(f.store);
    for (const updates of [...readers, open(f.queue, id)])
      expect(await Array.fromAsync(updates)).toMatchObject([{ values: [], end: 'missing' }]);
  });

  it('get no cached values that a retry has replaced', async () => {
    const f = streamFixture(({ stream }, run) => [lines(`run ${run} `).forEach(stream), run === 1 && fail()]);
    const id = await f.start(RETRIES);
    const [updates] = [await stalled(f.queue, id), await stalled(f.queue, id), await stalled(f.queue, id)];
    expect((await f.finish(id)).values).toEqual(lines('run 2 '));
    expect(await valuesOf(updates)).toEqual(lines('run 2 '));
  });
});

it('ends a poll although the stream grows faster than it is read', async () => {
  let write: () => void;
  const f = streamFixture(({ stream }) => {
    write = () => lines('line').forEach(stream);
    write();
    return f.slowly(60_000)();
  });
  const id = await f.start();
  const live = f.follow(id);
  await live.has(60);
  const [waits, listeners] = [vi.spyOn(f.store, 'waitForEnd'), vi.spyOn(f.store, 'onEntriesChanged')];
  let [count, written] = [0, 60];
  for await (const { values, status } of open(f.queue, id, { [FOR_RESPONSE]: { isPoll: true } })) {
    expect(status).toBe('running');
    count += values.length;
    write();
    written += 60;
    await live.has(written);
  }
  expect(count).toBeGreaterThanOrEqual(60);
  expect(count).toBeLessThan(120);
  expect([waits.mock.calls, listeners.mock.calls]).toEqual([[], []]);
});

describe('turns', () => {
  /** Each reader's work takes 2 ms. Returns the readers of each turn of the event loop. */
  async function serve(readers: [job: object, isLive: boolean, name: string][]) {
    let nowMs = 0;
    const turns = new ReaderTurns({ monotonicMs: () => nowMs });
    const served: string[][] = [];
    const count = () => {
      if (nowMs === 2 * readers.length) return;
      served.push([]);
      setImmediate(count);
    };
    setImmediate(count);
    await Promise.all(
      readers.map(async ([job, isLive, name]) => {
        await turns.take(job, isLive);
        nowMs += 2;
        served.at(-1).push(name);
      }),
    );
    return served;
  }

  it('let a live reader and a new one pass the many readers of other jobs', async () => {
    const [popular, live, opened] = [{}, {}, {}];
    const served = await serve([
      ...Array(100).fill([popular, false, 'behind']),
      ...Array(100).fill([popular, true, 'crowd']),
      [opened, false, 'new'],
      [live, true, 'live'],
    ]);
    expect(served[0]).toEqual(['crowd', 'live', 'crowd', 'behind', 'new', 'behind']);
    expect(Math.max(...served.map(({ length }) => length))).toBe(6);
  });

  it('limit the concurrent reads of pages, and continue after one has failed', async () => {
    const turns = new ReaderTurns({ monotonicMs: () => 0 });
    let [running, most] = [0, 0];
    const read = async () => {
      most = Math.max(most, ++running);
      await new Promise(setImmediate);
      running--;
      fail();
    };
    await Promise.allSettled(Array.from({ length: 20 }, () => turns.readPages({}, read)));
    expect([running, most]).toEqual([0, 4]);
  });
});
