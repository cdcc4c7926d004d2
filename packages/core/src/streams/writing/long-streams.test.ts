import { Snooze, StoreFailedError } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { nextBatch, RETRIES, streamFixture, words } from '../../../test/streams/stream-fixture.js';
import { readHead, readLatestValues, readValues } from '../storage/read-stream.js';
import { STREAM_LIMITS, STREAMS_NAMESPACE } from '../storage/stream-records.js';
import { Backlog } from './backlog.js';

const MIB = 1024 * 1024;
const WHOLE = { end: 'completed', incomplete: false };
const TEXT = { codec: { encode: String, decode: String } };
const FILLER = ' '.repeat(100_000);

/** Lines of 100 kB. A failed assertion on their labels stays readable. */
const lines = (prefix: string, count: number) => words(prefix, count).map((word) => word + FILLER);
const labels = (values) => values.map((value) => value.slice(0, 20).trim());

/** Asserts that a reader has the last of these values, and knows how many it has missed. */
function expectEnd({ values, dropped, end, incomplete }, expected: string[]) {
  expect({ end, incomplete, labels: labels(values) }).toEqual({ ...WHOLE, labels: labels(expected.slice(dropped)) });
  expect(dropped).toBeGreaterThan(0);
  expect(values.join('').length).toBeGreaterThan(Math.min(4_000_000, STREAM_LIMITS.valuesMax));
}

async function storedBytes({ store }): Promise<number> {
  let bytes = 0;
  for (let after = '', more = true; more;) {
    const page = await store.entries({
      namespace: STREAMS_NAMESPACE,
      prefix: '',
      limit: 1000,
      ...(after && { after }),
    });
    for (const { value } of page.entries) bytes += Buffer.byteLength(value);
    [after, more] = [page.entries.at(-1)?.key, page.more];
  }
  return bytes;
}

/** Counts what the worker's calls read and write of streams. */
function measureTraffic({ faults }) {
  const traffic = { length: 0 };
  const add = (entries) => {
    for (const { value } of entries) traffic.length += value?.length ?? 0;
  };
  faults.override('commit', (proceed, change) => {
    add(change.writes.filter(({ namespace }) => namespace === STREAMS_NAMESPACE));
    return proceed(change);
  });
  faults.override('entries', async (proceed, query) => {
    const page = await proceed(query);
    if (query.namespace === STREAMS_NAMESPACE) add(page.entries);
    return page;
  });
  return traffic;
}

describe('a large value', () => {
  it.each([
    ['text', () => 'é€😀'.repeat(466_000), TEXT],
    ['quotes', () => '"'.repeat(4 * MIB), TEXT],
    ['control characters', () => '\u0000'.repeat(200_000), TEXT],
    ['bytes', () => new Uint8Array(4 * MIB).fill(7), { codec: { encode: (value) => value, decode: (value) => value } }],
  ])('of %s arrives whole, and is revived by a retry', async (_, create, options) => {
    const large = create();
    const f = streamFixture(({ stream }, run) => [['a', large, 'b'].forEach(stream), run === 1 && fail()], options);
    const id = await f.start(RETRIES, 'payload');
    const live = f.follow(id);
    await live.has(3);
    const late = await f.finish(id);
    expect(await live.ended).toMatchObject({ ...WHOLE, resets: 0 });
    expect(late.values.map((value, index) => Buffer.from(value).equals(Buffer.from(['a', large, 'b'][index])))).toEqual(
      [true, true, true],
    );
    expect(await readLatestValues(f.store, (await f.store.job(id))!, 1)).toMatchObject({ count: 3, incomplete: false });
  });

  it.each([
    ['its generation', []],
    ['its page', words('early', 10_000)],
  ])('is deleted with %s', async (_, early) => {
    const f = streamFixture(async ({ step, stream }, run) => {
      await step.run('early', () => early.forEach(stream));
      stream(run === 1 ? 'x'.repeat(MIB) : 'small');
      if (run === 1) fail();
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual([...early, 'small']);
    expect((await f.streamKeys()).filter((key) => key.includes('!'))).toEqual([]);
  });

  it('is deleted by an erasure', async () => {
    const f = streamFixture(({ stream }) => stream('x'.repeat(MIB)));
    const id = await f.start();
    await f.finish(id);
    await f.queue.erase([id]);
    expect(await f.streamKeys()).toEqual([`j/${id}`]);
  });

  it('at the limit displaces nothing that a reader a few commits behind still needs', async () => {
    const large = 'large'.padEnd(4 * MIB - 2);
    const f = streamFixture(async ({ step, stream }) => {
      for (const [index, batch] of [lines('old', 83), ['unread', large], ['next'], lines('new', 3)].entries())
        await step.run(`batch ${index}`, () =>
          f
            .slowly(1000)()
            .then(() => batch.forEach(stream)),
        );
    });
    const id = await f.start();
    await f.advance(1000);
    const early = f.follow(id);
    await early.has(83);
    const { cursor } = early;
    expect((await f.finish(id)).dropped).toBeGreaterThan(0);
    const behind = await f.follow(id, cursor).ended;
    expect(labels(behind.values)).toEqual(['unread', 'large', 'next', 'new0', 'new1', 'new2']);
    expect([behind.resets, behind.dropped]).toEqual([0, 0]);
  });
});

describe('a stream at its limit', () => {
  it('stays level, and a reader that keeps up has all of it', async () => {
    const all = lines('line', 300);
    const sizes: number[] = [];
    const f = streamFixture(async ({ stream }) => {
      await f.slowly(1000)();
      for (const [index, line] of all.entries()) {
        stream(line, { keep: index % 2 === 0 });
        if (index % 30 < 29) continue;
        await vi.waitUntil(() => live.values.length === index + 1, { interval: 5 });
        sizes.push(await storedBytes(f));
      }
    });
    const id = await f.start();
    const live = f.follow(id);
    await f.advance(1000);
    expect(labels((await live.ended).values)).toEqual(labels(all));
    expect([live.resets, live.dropped, live.incomplete, f.errors]).toEqual([0, 0, false, []]);
    expectEnd(await f.finish(id), all);
    expect(Math.max(...sizes)).toBeLessThan(1.05 * STREAM_LIMITS.jobBytesMax);
    const noted = (await f.store.job(id))!.runMeta!.streamBytes!;
    expect(noted / (await storedBytes(f))).toBeCloseTo(1, 0.5);
  });

  it.each([
    ['bytes', () => lines('line', 400)],
    ['values', () => words('', 2 * STREAM_LIMITS.valuesMax + 100)],
  ])('keeps the end of a burst of %s, which a replay does not restore', async (_, create) => {
    const all = create();
    const f = streamFixture(async ({ step, stream }) => {
      all.forEach(stream);
      await step.sleep('pause', 1000);
      stream('end');
    });
    const id = await f.start();
    const live = f.follow(id);
    await vi.waitUntil(async () => (await f.queue.job(id))!.state === 'scheduled' && live.values.at(-1) === all.at(-1));
    await f.advance(1000);
    expectEnd(await live.ended, [...all, 'end']);
    expect(live.resets).toBe(0);
  });

  it('keeps the end of what was written during an outage', async () => {
    const all = lines('line', 400);
    const f = streamFixture(async ({ step, stream }) => {
      await step.run('build', async () => {
        stream(all[0]);
        await f.slowly(1000)();
        all.slice(1).forEach(stream);
      });
      await step.sleep('pause', 1000);
    });
    f.faults.fail('commit', new StoreFailedError('unknown', 'Connection lost.'));
    const id = await f.start();
    await nextBatch();
    await f.advance(2000);
    f.faults.clear();
    expectEnd(await f.finish(id), all);
  });

  it.each([
    ['different', lines('new', 5)],
    ['fewer', lines('old', 5)],
  ])('shows only the %s values of a retry, while it runs', async (_, expected) => {
    const f = streamFixture(async ({ stream }, run) => {
      (run === 1 ? lines('old', 120) : expected).forEach(stream);
      await (run === 1 ? fail() : f.slowly(5000)());
    });
    const id = await f.start(RETRIES);
    const live = f.follow(id);
    await vi.waitUntil(() => live.values.at(-1)?.startsWith('old119'));
    await f.advance(1000);
    await live.has(5);
    for (const view of [await f.finish(id), await live.ended])
      expect({ ...view, values: labels(view.values) }).toMatchObject({
        ...WHOLE,
        values: labels(expected),
        dropped: 0,
      });
    expect(await storedBytes(f)).toBeLessThan(MIB);
  });

  it.each(['a later run', 'the same run'])('takes back the dropped values of a step that %s retries', async (when) => {
    let calls = 0;
    const f = streamFixture(async ({ step, stream }) => {
      await step.run('plan', () => stream('plan'));
      const build = async ({ cursor, checkpoint }) => {
        if (cursor === undefined) await Promise.all([stream('saved'), checkpoint(1)]);
        (++calls === 1 ? lines('old', 120) : ['new']).forEach(stream);
        if (calls === 1) fail();
      };
      await Promise.all([step.run('build', build), when === 'the same run' && step.run('other', f.slowly(5000))]);
      await step.sleep('pause', 1000);
      stream('end');
    });
    expect(await f.finish(await f.start(RETRIES))).toMatchObject({ ...WHOLE, values: ['new', 'end'], dropped: 2 });
  });

  it('is left out by readers if a run completes its job without streaming', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      await step.run('plan', () => stream('plan'));
      if (run === 2) return;
      lines('old', 120).forEach(stream);
      stream('log', { keep: true });
      fail();
    });
    const id = await f.start(RETRIES);
    expect(await f.finish(id)).toMatchObject({ ...WHOLE, values: ['log'], dropped: 1 });
    expect(await readLatestValues(f.store, (await f.store.job(id))!, MIB)).toMatchObject({ values: ['"log"'] });
  });

  it.each(['same', 'renamed'])('has a small head, and is not changed by a replay of the %s steps', async (names) => {
    const f = streamFixture(async ({ step, stream }, run) => {
      for (const word of words('turn', 100)) {
        [word, '.'].forEach(stream);
        await step.run(run > 1 && names === 'renamed' ? `new ${word}` : word, () => run === 1 && stream(word + FILLER));
      }
      await step.sleep('pause', 1000);
      if (run === 2) throw new Snooze(1000);
      stream('end');
    });
    const id = await f.start();
    expectEnd(await f.finish(id), [...words('turn', 100).flatMap((word) => [word, '.', word + FILLER]), 'end']);
    expect((await readHead(f.store, id)).entry!.value.length).toBeLessThan(1000);
  });
});

describe('the cost of a stream', () => {
  it('is linear if each of many steps is retried within the run', async () => {
    const failed = new Set<string>();
    const done = Promise.withResolvers<void>();
    const turn = (name: string) => words(`${name}${failed.has(name) ? 'new' : 'old'}`.padEnd(100), 100);
    const f = streamFixture(({ step, stream }) => {
      const turns = async () => {
        for (const name of words('turn', 100)) {
          const work = () => [turn(name).forEach(stream), failed.has(name) || (failed.add(name) && fail())];
          await step.run(name, work, { backoff: { kind: 'fixed', baseMs: 10, jitter: 'none' } });
        }
      };
      return Promise.all([turns().then(done.resolve), step.run('other', () => done.promise)]);
    });
    const traffic = measureTraffic(f);
    const { values, incomplete } = await f.finish(await f.start(RETRIES));
    expect([values, incomplete]).toEqual([words('turn', 100).flatMap(turn), false]);
    await f.worker.close();
    expect(traffic.length).toBeLessThan(8 * (await storedBytes(f)));
  });

  it('includes no write for a replay', async () => {
    const f = streamFixture(async ({ step, stream }) => {
      for (const name of words('turn', 100)) await step.run(name, () => {}, void words(name, 100).forEach(stream));
      await step.sleep('pause', 1000);
    });
    const id = await f.start();
    const traffic = measureTraffic(f);
    expect((await f.finish(id)).values).toHaveLength(10_000);
    expect(traffic.length).toBeLessThan(1.5 * (await storedBytes(f)));
  });

  it.each([
    ['small', words('', 600).map((word) => word.padEnd(1100)), 1],
    ['large', lines('', 40), 2],
  ])('is bounded for each read of %s pages', async (_, all, callsMax) => {
    const f = streamFixture(async ({ step, stream }) => {
      for (const [index, value] of all.entries()) await step.run(String(index), () => stream(value));
    });
    const id = await f.start();
    await f.finish(id);
    const head = JSON.parse((await readHead(f.store, id)).entry!.value);
    const traffic = measureTraffic(f);
    f.faults.calls.length = 0;
    expect((await readValues(f.faults.store, head, 0)).length).toBeGreaterThan(1);
    expect(traffic.length).toBeLessThanOrEqual(256 * 1024);
    expect(f.faults.calls.length).toBeLessThanOrEqual(callsMax + 1);
  });
});

it('gives a reader with an old head nothing from pages that have been replaced since', async () => {
  const f = streamFixture(async ({ step, stream }, run) => {
    await step.run('plan', () => lines('plan', 2).forEach(stream));
    lines(`run${run}-`, 2).forEach(stream);
    if (run === 1) fail();
  });
  const id = await f.start(RETRIES);
  const head = JSON.parse((await readHead(f.store, id)).entry!.value);
  await f.finish(id);
  expect([(await readValues(f.store, head, 1)).length, await readValues(f.store, head, 2)]).toEqual([1, []]);
});

it('has a backlog that counts its oldest values by owner, and keeps the events between them', () => {
  const backlog = new Backlog<string, number, { kind: 'event' }>(() => MIB);
  for (let value = 0; value < 1000; value++) {
    backlog.push({ kind: 'write', owner: value % 2 === 0 ? 'even' : 'odd', value });
    if (value === 10) backlog.push({ kind: 'event' });
  }
  const items = backlog.take();
  expect(items.slice(0, 6)).toEqual([
    { kind: 'skip', owner: 'even', count: 6 },
    { kind: 'skip', owner: 'odd', count: 5 },
    { kind: 'event' },
    { kind: 'skip', owner: 'odd', count: 488 },
    { kind: 'skip', owner: 'even', count: 487 },
    { kind: 'write', owner: 'even', value: 986 },
  ]);
  expect([items.length, backlog.isEmpty]).toEqual([19, true]);
});
