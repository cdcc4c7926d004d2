import type { JobStore } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { rawCodec, richCodec, type StreamContext } from '../../index.js';
import type { RedactionOptions } from '../redaction/redaction.js';
import { Operator } from '../start-operator.js';

const SHOWN_BYTES = 16 * 1024;
const never = () => new Promise(() => {});

interface Setup extends RedactionOptions {
  readonly codec?: PayloadCodec;
  readonly payload?: unknown;
  /** What the handler does after it has streamed the values. */
  readonly after?: () => unknown;
}

async function run(values: Iterable<unknown>, { codec, payload, after, ...redaction }: Setup = {}) {
  const isStillWriting = after === never;
  const fixture = stepFixture((_step, _job, context) => {
    for (const value of values) (context as StreamContext).stream(value);
    return after?.();
  }, codec && { codec });
  const id = await fixture.start({}, payload ?? (codec === rawCodec ? '' : null));
  const show = (store: JobStore = fixture.store) =>
    new Operator({ store, clock: fixture.clock, redaction, warn: expect.fail }).views.jobs.show(id);
  // The values of a running job are stored in real time.
  await vi.waitUntil(
    async () => {
      const { job, stream } = await show();
      return isStillWriting ? stream !== undefined : job.state !== 'leased';
    },
    { interval: 5, timeout: 10_000 },
  );
  return { ...fixture, id, show };
}

async function shown(values: Iterable<unknown>, setup?: Setup) {
  return (await (await run(values, setup)).show()).stream;
}

describe('the text', () => {
  it('is absent from a job that has streamed nothing', async () => {
    expect(await (await run([])).show()).not.toHaveProperty('stream');
  });

  it('joins strings, and gives any other value a line of JSON', async () => {
    expect(await shown(['Hel', 'lo', { tool: 'a\nb' }, 7, 'Bye\n', new Date(0), 42n, null])).toEqual({
      count: 8,
      text: 'Hello\n{"tool":"a\\nb"}\n7\nBye\n"1970-01-01T00:00:00.000Z"\n"42"\nnull\n',
    });
  });

  it.each([
    ['single characters', [...'0123456789'.repeat(5000)]],
    ['one large value', ['0123456789'.repeat(20_000)]],
    ['a short value after a large one', ['0123456789'.repeat(20_000), 'end']],
    ['a short value after one of 4 MB', ['start', '0123456789'.repeat(400_000), 'end']],
    ['a stream whose start was dropped', Array.from({ length: 120 }, (_, index) => `${index} `.padStart(100_000))],
  ])('has the last 16 KiB of %s', async (_, values) => {
    const text = values.join('').slice(-SHOWN_BYTES);
    expect(await shown(values)).toEqual({ count: values.length, text, truncated: true });
  });

  it.each([
    ['an object', { url: 'x'.repeat(4_000_000) }, '4,000,010'],
    ['bytes', Buffer.alloc(2_400_000), '3,200,014'],
  ])('names the size of %s too large to show, and reads it once', async (_, large, bytes) => {
    const { store, show } = await run(['before', large, 'after']);
    const entries = vi.spyOn(store, 'entries');
    const text = `(A value of ${bytes} bytes is not shown.)\nafter`;
    expect((await show()).stream).toEqual({ count: 3, text, truncated: true });
    const pages = await Promise.all(entries.mock.results.map(({ value }) => value));
    const read = pages.flatMap((page) => page.entries).reduce((sum, { value }) => sum + value.length, 0);
    expect(read).toBeLessThan(6_000_000);
  });

  it("joins and redacts the text of a chat's answer", async () => {
    const deltas = ['Use pass', 'word=hun', 'ter2 now'].map((delta) => ({ type: 'text-delta', id: '0', delta }));
    expect((await shown([{ type: 'start' }, ...deltas, { type: 'finish' }]))?.text).toBe(
      '{"type":"start"}\nUse password=[redacted] now\n{"type":"finish"}\n',
    );
  });

  it('never starts inside a character', async () => {
    expect((await shown(['€'.repeat(6000)]))?.text).toBe('€'.repeat(Math.floor(SHOWN_BYTES / 3)));
  });

  it('is incomplete but not truncated if a value was left out', async () => {
    const { incomplete, ...rest } = (await shown(['a', Number.NaN, 'b']))!;
    expect([incomplete, rest]).toEqual([true, { count: 2, text: 'ab' }]);
  });

  it('is replaced by the output of a retry', async () => {
    const values = ['first'];
    const { id, show, redrive } = await run(values, { after: fail });
    expect(await show()).toMatchObject({ job: { state: 'dead' }, stream: { text: 'first' } });
    values[0] = 'second';
    await redrive(id);
    await expect.poll(async () => (await show()).stream).toEqual({ count: 1, text: 'second' });
  });

  it('is reported as incomplete, and not quoted, if it is damaged', async () => {
    const { store, show } = await run(['a']);
    const namespace = 'holdfast.streams';
    const { entries } = await store.entries({ namespace, prefix: '', limit: 10 });
    await store.commit({ writes: entries.map(({ key }) => ({ namespace, key, value: 'swordfish' })) });
    expect((await show()).stream).toEqual({ count: 0, text: '', incomplete: true });
  });
});

describe('codecs', () => {
  it('shows the values of richCodec as JSON where that is possible, and redacts them', async () => {
    const values = ['a', 'b', { password: 'swordfish' }, new Map([['token', 'swordfish']])];
    expect((await shown(values, { codec: richCodec }))?.text).toBe(
      'ab\n{"password":"[redacted]"}\n[["Map",1,2],"token","[redacted]"]\n',
    );
  });

  it('does not expand the repeated references of richCodec', async () => {
    let value: unknown = 'leaf';
    for (let level = 0; level < 60; level++) value = [value, value];
    expect((await shown([value], { codec: richCodec }))?.text).toBe(`${richCodec.encode(value, 'value')}\n`);
  });

  it('joins the text and bytes of rawCodec, also within a character', async () => {
    const bytes = Buffer.from('5 €');
    const values = ['"Price" ', bytes.subarray(0, 3), bytes.subarray(3)];
    expect((await shown(values, { codec: rawCodec }))?.text).toBe('"Price" 5 €');
  });

  it('shows the values of a custom codec as stored, like the payload, whether or not the process has it', async () => {
    const codec: PayloadCodec = {
      encode: (value) => Buffer.from(JSON.stringify(value)).reverse(),
      decode: (stored) => JSON.parse(Buffer.from(stored).reverse().toString()),
    };
    const { store, show } = await run(['private', 'private'], { codec, payload: 'private' });
    const { job, stream } = await show();
    expect(stream).toEqual({ count: 2, text: `${job.payload.text}\n`.repeat(2) });
    // Without the symbol that leads to the underlying store, a view shares none of this process's rules.
    const otherProcess = new Proxy(storeView(store, {}), {
      get: (view, name) => (typeof name === 'symbol' ? undefined : Reflect.get(view, name)),
    });
    expect((await show(otherProcess)).stream).toEqual(stream);
  });
});

describe('redaction', () => {
  it.each<RedactionOptions>([
    { redactPaths: ['user.email'] },
    { redact: (job) => (job.name === 'payroll' ? { ...job, payload: '"hidden"' } : job) },
  ])('shows only the count with %o', async (rules) => {
    expect(await shown(['a', 'b'], rules)).toEqual({ count: 2 });
    expect(await shown(['a', Number.NaN], rules)).toEqual({ count: 1, incomplete: true });
    expect(await shown([], rules)).toBeUndefined();
  });

  it('finds secrets that span values, and those of the payload', async () => {
    const values = [...'password=hunter2 and swordfish', { apiKey: 'k', note: 'swordfish' }];
    expect((await shown(values, { payload: { secret: 'swordfish' } }))?.text).toBe(
      'password=[redacted] and [redacted]\n{"apiKey":"[redacted]","note":"[redacted]"}\n',
    );
  });

  it('finds secrets that span the chunks of text in objects', async () => {
    const deltas = ['Use pass', 'word=hun', 'ter', '2 or sword', 'fish.'];
    const values = deltas.flatMap((delta) => [{ type: 'text-delta', delta }, { choices: [{ content: delta }] }]);
    const { text } = (await shown(values, { payload: { secret: 'swordfish' } }))!;
    const lines = text!.trim().split('\n');
    const expected = ['Use pass', 'word=[redacted]', '[redacted]', '[redacted] or [redacted]', '[redacted].'];
    expect(lines.map((line) => JSON.parse(line))).toEqual(
      expected.flatMap((delta) => [{ type: 'text-delta', delta }, { choices: [{ content: delta }] }]),
    );
  });

  it('hides the possible start of a secret in the last chunks while a job is writing', async () => {
    const values = ['Open postgres:', '//ada:hun', 'ter2'].map((delta) => ({ delta }));
    expect((await shown(values, { after: never }))?.text).toBe(
      '{"delta":"Open postgres:"}\n{"delta":"//ada:[redacted]"}\n{"delta":"[redacted]"}\n',
    );
  });

  it('does not join the other fields of objects', async () => {
    expect((await shown([{ url: '/login?token=abc' }, { url: '/home' }]))?.text).toBe(
      '{"url":"/login?token=[redacted]"}\n{"url":"/home"}\n',
    );
  });

  it('finds a secret that starts before the text that is shown', async () => {
    const key = ['-----BEGIN PRIVATE KEY-----', ...Array(50).fill('K'.repeat(64)), '-----END PRIVATE KEY-----'];
    const after = Array(SHOWN_BYTES - 1000).fill('.');
    const stream = await shown([...Array(30_000).fill('.'), ...key, ...after]);
    expect(stream?.text).toContain('[redacted]-----END');
    expect(stream?.text).not.toContain('KK');
  });

  it.each([
    ['Open postgres://ada:hunter2', 'Open postgres://ada:'],
    ['Send Bearer hunter2', 'Send Bearer '],
    ['Send eyJhbGciOi.eyJzdWIi', 'Send '],
    ['It is swordfis', 'It is '],
    ['It is a swordsman', 'It is a swordsman'],
  ])('withholds only the possible start of a secret while a job is writing "%s"', async (written, text) => {
    expect((await shown([written], { payload: { secret: 'swordfish' }, after: never }))?.text).toBe(text);
  });

  it('withholds nothing once the job has ended', async () => {
    expect((await shown(['See http://localhost:3000']))?.text).toBe('See http://localhost:3000');
  });

  it('changes nothing with redactByDefault: false', async () => {
    const written = 'password=hunter2 Bearer abc';
    expect((await shown([written], { redactByDefault: false, after: never }))?.text).toBe(written);
  });
});
