import { AsyncResource } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { Snooze } from '@holdfast/contract';
import { STEPS_NAMESPACE } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { nextBatch, RETRIES, streamFixture, words } from '../../../test/streams/stream-fixture.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { afterMicrotasks } from '../../runtime/delays.js';

/** Calls a function as a connection does that was opened before the job. */
const connection = new AsyncResource('Connection');

describe('a handler that runs again', () => {
  it.each([
    ['different', words('new', 400), 1],
    ['the same', words('old', 400), 0],
    ['fewer', words('old', 100), 1],
    ['no', [], 1],
  ])('with %s values leaves only those', async (_, expected, resets) => {
    const f = streamFixture(({ stream }, run) => {
      for (const word of run === 1 ? words('old', 250) : expected) stream(word);
      if (run === 1) fail();
    });
    const id = await f.start(RETRIES);
    const live = f.follow(id);
    await live.has(250);
    expect(await f.finish(id)).toMatchObject({ values: expected, resets: 0, incomplete: false });
    expect(await live.ended).toMatchObject({ values: expected, resets, end: 'completed', incomplete: false });
    expect(await f.follow(id, live.cursor).ended).toMatchObject({ values: [], resets: 0 });
  });

  it('after the retry of its dead job, and streams nothing, leaves no values', async () => {
    const f = streamFixture(({ stream }, run) => run === 1 && [stream('half'), fail()]);
    const id = await f.start();
    await f.redrive(id);
    expect(await f.finish(id)).toMatchObject({ values: [], end: 'completed', incomplete: false });
  });

  it('compares decoded values, because a codec can encrypt', async () => {
    const codec = {
      encode: (value) => JSON.stringify([randomUUID(), value]),
      decode: (payload) => JSON.parse(String(payload))[1],
    };
    const f = streamFixture(({ stream }, run) => [stream({ a: 1 }), run === 1 ? fail() : stream('b')], { codec });
    const id = await f.start(RETRIES);
    const live = f.follow(id);
    await live.has(1);
    await f.finish(id);
    expect(await live.ended).toMatchObject({ values: [{ a: 1 }, 'b'], resets: 0 });
  });

  it.each([
    ['2027-01-31', 0],
    ['2027-02-01', 1],
  ])('compares the contents of Temporal values, such as %s', async (day, resets) => {
    const dayOf = (run: number) => ({ day: Temporal.PlainDate.from(run === 1 ? '2027-01-31' : day) });
    const f = streamFixture(({ stream }, run) => [stream(dayOf(run)), run === 1 && fail()], { codec: richCodec });
    const id = await f.start(RETRIES);
    const live = f.follow(id);
    await live.has(1);
    await f.finish(id);
    const ended = await live.ended;
    expect([JSON.stringify(ended.values), ended.resets]).toEqual([JSON.stringify([{ day }]), resets]);
  });

  it('appends every value with keep, and replaces only the others', async () => {
    const f = streamFixture(({ stream }, run) => {
      stream('.', { keep: true });
      stream(`status ${run}`);
      if (run === 2) fail();
      if (run < 4) throw new Snooze(1000);
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['.', '.', '.', '.', 'status 4']);
  });

  it('causes no reset by writing a value with keep before it repeats the others', async () => {
    const f = streamFixture(({ stream }, run) => [stream(run, { keep: true }), stream('a'), run === 1 && fail()]);
    const id = await f.start(RETRIES);
    const live = f.follow(id);
    await live.has(2);
    await f.finish(id);
    expect(await live.ended).toMatchObject({ values: [1, 'a', 2], resets: 0 });
  });

  it('keeps one set of pages, however often it is retried', async () => {
    const f = streamFixture(({ stream }, run) => [words(`run${run}-`, 3000).forEach(stream), run < 20 && fail()]);
    const id = await f.start({ ...RETRIES, maxAttempts: 20 });
    expect((await f.finish(id)).values).toEqual(words('run20-', 3000));
    expect(new Set((await f.streamKeys()).map((key) => key.split('/')[3]).filter(Boolean)).size).toBe(1);
  });
});

describe('the values of steps', () => {
  it('appear once through replays, checkpoints and retries', async () => {
    const calls = { rows: 0, answer: 0 };
    const f = streamFixture(async ({ step, stream }) => {
      stream('start');
      await step.run('search', () => stream('found'));
      await step.sleep('pause', 1000);
      stream('between');
      await step.run('rows', async ({ cursor = 0, checkpoint }) => {
        calls.rows++;
        for (let row = cursor as number; row < 30; row++) {
          stream(`row${row} `);
          if (row % 10 === 9) await checkpoint(row + 1);
          if (row === 14 && calls.rows === 1) fail();
        }
      });
      await step.run('answer', () => [stream(`call ${++calls.answer}`), calls.answer === 1 && fail()]);
      await step.sleep('rest', 1000);
    });
    const id = await f.start(RETRIES);
    const values = ['start', 'found', 'between', ...words('row', 30), 'call 2'];
    expect(await f.finish(id)).toMatchObject({ values, incomplete: false });
    expect((await f.queue.steps(id))?.[0]).not.toHaveProperty('streamed');
  });

  it('before a checkpoint stay when a dead job is retried', async () => {
    const f = streamFixture(({ step, stream }, run) =>
      step.run('rows', async ({ cursor, checkpoint }) => {
        if (cursor === undefined) await Promise.all([stream('saved'), checkpoint(1)]);
        stream(`unsaved ${run}`);
        if (run === 1) fail();
      }),
    );
    const id = await f.start();
    expect(await f.finish(id)).toMatchObject({ values: ['saved', 'unsaved 1'], end: 'dead' });
    await f.redrive(id);
    expect(await f.finish(id)).toMatchObject({ values: ['saved', 'unsaved 2'], end: 'completed' });
  });

  it('are stored if the retry of a dead job resets their step while the stream reads its record', async () => {
    const [read, streamed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const f = streamFixture(async ({ step, stream }, run) => {
      stream('start');
      if (run === 2) await read.promise;
      await step.run('answer', () => (run === 1 ? fail() : [stream('answer'), streamed.resolve()]));
    });
    const id = await f.start();
    await f.finish(id);
    let reads = 0;
    f.faults.override('entries', async (proceed, query) => {
      const page = await proceed(query);
      if (query.namespace === STEPS_NAMESPACE && reads++ === 0) await Promise.all([read.resolve(), streamed.promise]);
      return page;
    });
    await f.redrive(id);
    expect(await f.finish(id)).toMatchObject({ values: ['start', 'answer'], end: 'completed', incomplete: false });
  });

  it('that follow a checkpoint are replaced, even if they are saved with it', async () => {
    const f = streamFixture(({ step, stream }, run) =>
      step.run('rows', async ({ cursor, checkpoint }) => {
        if (cursor === undefined) stream('saved');
        const saving = checkpoint(1);
        await afterMicrotasks();
        stream(`unsaved ${run}`);
        await saving;
        if (run === 1) fail();
      }),
    );
    f.faults.delay('entries', 10, f.clock);
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['saved', 'unsaved 2']);
  });

  it.each(['rethrows', 'returns'])('stay if the step fails for good and the handler %s', async (ending) => {
    const f = streamFixture(async ({ step, stream }) => {
      try {
        await step.run('compile', () => [stream('a.ts:1 error'), fail()]);
      } catch (error) {
        await step.sleep('pause', 1000);
        stream('Build failed.');
        if (ending === 'rethrows') throw error;
      }
    });
    expect((await f.finish(await f.start())).values).toEqual(['a.ts:1 error', 'Build failed.']);
  });

  it('stay during the backoff of their step, while another runs again', async () => {
    const calls = { fast: 0, slow: 0 };
    const f = streamFixture(({ step, stream }) => {
      const build = (name: keyof typeof calls, baseMs: number) =>
        step.run(name, () => [stream(`${name} ${++calls[name]}`), calls[name] === 1 && fail()], {
          backoff: { ...RETRIES.backoff, baseMs },
        });
      return Promise.all([build('fast', 1000), build('slow', 50_000)]);
    });
    const id = await f.start(RETRIES);
    await f.advance(1000);
    const live = f.follow(id);
    await live.has(2);
    expect(live.values).toEqual(['slow 1', 'fast 2']);
    expect((await f.finish(id)).values).toEqual(['fast 2', 'slow 2']);
  });

  it('are replaced by a retry within the run, after they have left memory', async () => {
    let calls = 0;
    const f = streamFixture(async ({ step, stream }) => {
      await step.run('plan', () => words('plan', 3000).forEach(stream));
      const answer = () => [words(`call${++calls}-`, 3000).forEach(stream), calls === 1 && fail()];
      await Promise.all([step.run('answer', answer), step.run('other', f.slowly(5000))]);
    });
    const { values } = await f.finish(await f.start(RETRIES));
    expect(values).toEqual([...words('plan', 3000), ...words('call2-', 3000)]);
  });

  it('are taken back if the step succeeds without streaming', async () => {
    const f = streamFixture(({ step, stream }, run) => step.run('answer', () => run === 1 && [stream('half'), fail()]));
    expect(await f.finish(await f.start(RETRIES))).toMatchObject({ values: [], incomplete: false });
  });

  it('include those from a connection that is older than the job', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      await step.run('answer', () => [connection.runInAsyncScope(() => stream(`token ${run}`)), run === 1 && fail()]);
      if (run === 2) fail();
      stream('sent');
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['token 2', 'sent']);
  });

  it('from such a connection are not lost when a parallel step is retried', async () => {
    const f = streamFixture(({ step, stream }, run) => {
      const receive = (value: string) => connection.runInAsyncScope(() => stream(value));
      const first = step.run('a', () =>
        f
          .slowly(100)()
          .then(() => ['a', 'same'].forEach(receive)),
      );
      const second = () =>
        f
          .slowly(200)()
          .then(() => (run === 1 ? fail() : ['b', 'a'].forEach(receive)));
      return Promise.all([first, step.run('b', second)]);
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['a', 'same', 'b', 'a']);
  });

  it('exclude those of a callback that has timed out, unless they have keep', async () => {
    const f = streamFixture(async ({ step, stream }) => {
      const late = () => [stream('late'), stream('late log', { keep: true })];
      await step.run('model', () => f.slowly(3000)().then(late), { timeoutMs: 1000 }).catch(() => {});
      await step.run('fallback', () =>
        f
          .slowly(5000)()
          .then(() => stream('answer')),
      );
    });
    expect((await f.finish(await f.start())).values).toEqual(['late log', 'answer']);
  });

  it('stay if they arrive after their callback has returned', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      await step.run(
        'build',
        () =>
          void f
            .slowly(1000)()
            .then(() => stream('last line')),
      );
      await f.slowly(2000)();
      stream(`run ${run}`);
      if (run === 1) fail();
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['last line', 'run 2']);
  });
});

describe('the values between steps', () => {
  it.each([
    ['cause no reset if a replay repeats them', () => 1, 0],
    ['are replaced in their places if a replay changes them', (run: number) => run, 1],
  ])('%s', async (_, version, resets) => {
    const f = streamFixture(async ({ step, stream }, run) => {
      stream(`started ${version(run)}`);
      await step.run('think', () => stream('text'));
      stream(`call ${version(run)}`);
      await step.run('tool', () => stream('result'));
      await step.sleep('approval', 1000);
      await step.run('send', () => stream('sent'));
    });
    const id = await f.start();
    const live = f.follow(id);
    await live.has(4);
    await f.finish(id);
    const values = [`started ${version(2)}`, 'text', `call ${version(2)}`, 'result', 'sent'];
    expect(await live.ended).toMatchObject({ values, resets });
  });

  it('keep their place before an unfinished step whose inner step is recorded', async () => {
    const f = streamFixture(({ step, stream }, run) => {
      stream(`run ${run}`);
      return step.run('outer', async () => {
        stream('outer');
        await step.run('inner', () => stream('inner'));
        if (run === 1) throw new Snooze(1000);
      });
    });
    expect((await f.finish(await f.start())).values).toEqual(['run 2', 'outer', 'inner']);
  });

  it('are one answer if a model is called outside a step, with a single reset', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      for (const word of words(`run${run}-`, run === 1 ? 5 : 3)) await Promise.all([stream(word), nextBatch()]);
      await step.run('save', () => stream('saved'));
      await step.sleep('pause', 1000);
    });
    const id = await f.start();
    const live = f.follow(id);
    await live.has(6);
    await f.advance(1000);
    expect(await live.ended).toMatchObject({ values: [...words('run2-', 3), 'saved'], resets: 1 });
  });

  it('include an announcement that only a replay writes, and one that only the first run wrote', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      if (run > 1) stream('retrying');
      await step.run('plan', () => stream('plan'));
      if (run === 1) stream('planned');
      await step.run('answer', () => (run === 1 ? fail() : stream('answer')));
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['plan', 'planned', 'retrying', 'answer']);
  });

  it('appear once if they are written beside parallel steps that are retried and replayed', async () => {
    let calls = 0;
    const f = streamFixture(async ({ step, stream }) => {
      const work = {
        a: f.slowly(100),
        b: () =>
          f
            .slowly(200)()
            .then(() => ++calls === 1 && fail()),
        c: f.slowly(5000),
      };
      const all = Object.entries(work).map(([name, callback]) => step.run(name, callback).then(() => stream(name)));
      await Promise.all(all);
      await step.sleep('pause', 1000);
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['a', 'b', 'c']);
  });

  it('appear once if a parallel step is retried in a later run', async () => {
    const f = streamFixture(({ step, stream }, run) => {
      const work = {
        a: f.slowly(100),
        b: () =>
          f
            .slowly(200)()
            .then(() => run === 1 && fail()),
        c: f.slowly(300),
      };
      return Promise.all(Object.entries(work).map(([name, one]) => step.run(name, one).then(() => stream(name))));
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['a', 'c', 'b']);
  });

  it('after parallel steps are taken back, whichever of those was recorded first', async () => {
    const f = streamFixture(async ({ step, stream }, run) => {
      const snoozeOnce = () =>
        f
          .slowly(100)()
          .then(() => run === 1 && Promise.reject(new Snooze(1000)));
      await Promise.all([step.run('left', snoozeOnce), step.run('right', () => {})]);
      stream('kept', { keep: true });
      return run === 2 && [stream('half'), fail()];
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['kept', 'kept']);
  });

  it('are not lost if the parallel step that was running beside them is retried', async () => {
    let calls = 0;
    const f = streamFixture(async ({ step, stream }) => {
      const flaky = () =>
        f
          .slowly(200)()
          .then(() => [stream(`call ${++calls}`), calls === 1 && fail()]);
      const first = step.run('first', f.slowly(100)).then(() => stream('first is done'));
      await Promise.all([first, step.run('long', f.slowly(5000)), step.run('flaky', flaky)]);
    });
    expect((await f.finish(await f.start(RETRIES))).values).toEqual(['first is done', 'call 2']);
  });
});
