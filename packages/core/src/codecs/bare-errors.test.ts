import { deserialize, serialize } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it, vi } from 'vitest';
import { streamFixture } from '../../test/streams/stream-fixture.js';
import { toStored } from '../steps/storage/step-records.js';
import { decodeStreamed, encodeStreamed } from '../streams/storage/value-encoding.js';
import { progressJson } from '../worker/attempts/note-text.js';
import { withBareErrors } from './bare-errors.js';
import { defaultCodec } from './default-codec.js';
import { jsonCodec } from './json-codec.js';
import { richCodec } from './rich-codec.js';

class HttpError extends Error {
  name = 'HttpError';
  config = { authorization: 'secret' };
  toJSON() {
    return { config: this.config, stack: this.stack };
  }
}

class Failure {
  constructor(error) {
    this.error = error;
  }
}

class CopyingFailure extends Failure {
  toJSON() {
    return { error: { ...this.error } };
  }
}

class PrivateFailure extends Failure {
  #hidden = ERROR;
  toJSON() {
    return { error: this.error, hidden: this.#hidden };
  }
}

const ERROR = Object.freeze(new HttpError('Overloaded', { cause: new Error('secret') }));
const BARE = { name: 'HttpError', message: 'Overloaded' };
const stringifying = { encode: (value) => JSON.stringify(value), decode: JSON.parse };
const cloning = { encode: serialize, decode: deserialize };

const streamed = (codec, value) => {
  const data = encodeStreamed(codec, value);
  return codec.decode(data[0] === 't' ? data.slice(1) : Buffer.from(data.slice(1), 'base64'));
};

describe.each(Object.entries({ defaultCodec, jsonCodec, richCodec, stringifying, cloning }))('%s', (_, codec) => {
  it('streams only the name and message of an error, at any depth', () => {
    const others = [
      new DOMException('Aborted', 'AbortError'),
      new AggregateError([ERROR], 'All failed'),
      runInNewContext('Object.assign(new TypeError("Foreign"), { key: "secret" })'),
      Object.assign(Object.create(HttpError.prototype), { message: 'Without a constructor' }),
    ];
    const lookalike = { name: 'Error', message: 'Plain', stack: 'kept' };
    const value = Object.freeze({ list: Object.freeze([1, { cause: ERROR }]), others, lookalike });
    expect(streamed(codec, ERROR)).toStrictEqual(BARE);
    expect(streamed(codec, value)).toStrictEqual({
      list: [1, { cause: BARE }],
      others: others.map(({ name, message }) => ({ name, message })),
      lookalike,
    });
  });
});

describe.each([
  ['the default codec', (value) => streamed(defaultCodec, value)],
  ['a custom codec', (value) => streamed(stringifying, value)],
  ['progress', (value) => JSON.parse(progressJson(value))],
])('JSON from %s', (_, stored) => {
  it.each([
    ['is an error', ERROR, BARE],
    ['has one in a field', new Failure(ERROR), { error: BARE }],
    ["copies an error's fields in toJSON", new CopyingFailure(ERROR), { error: BARE }],
    ['reads private fields in toJSON', new PrivateFailure(ERROR), { error: BARE, hidden: BARE }],
    ['has only a private error', new PrivateFailure(null), { error: null, hidden: BARE }],
    ['returns an error from toJSON', { toJSON: () => ERROR }, BARE],
    ['is an array with toJSON', Object.assign([], { toJSON: () => [ERROR] }), [BARE]],
  ])('has no details of an object that %s', (_, value, expected) => {
    expect(stored([value])).toStrictEqual([expected]);
  });
});

it.each(Object.entries({ richCodec, cloning }))('keeps the maps, sets and cycles of %s', (_, codec) => {
  const circular = (error) => {
    const value = { map: new Map([[error, [error]]]), set: new Set([error]), at: new Date(0), inner: {} };
    value.inner.outer = value;
    return value;
  };
  const value = circular(ERROR);
  const copy = streamed(codec, value);
  expect(copy).toStrictEqual(circular(BARE));
  expect(copy.inner.outer).toBe(copy);
  expect(value).toStrictEqual(circular(ERROR));
});

it('copies only the objects that lead to an error', () => {
  const harmless = { url: new URL('https://example.org'), failure: new Failure(null) };
  expect(withBareErrors(harmless)).toBe(harmless);
  const copy = withBareErrors({ harmless, failure: new Failure(ERROR) });
  expect(copy.harmless).toBe(harmless);
  expect(copy.failure).toStrictEqual(new Failure(BARE));
});

it('reduces an error that an earlier release streamed with a codec that restores it', () => {
  const data = toStored(serialize({ error: new RangeError('Whole', { cause: 'secret' }) }));
  expect(decodeStreamed(cloning, data)).toStrictEqual({ error: { name: 'RangeError', message: 'Whole' } });
});

it.each(['job', 'chunk'])('reduces the progress of a %s, also in the event', async (kind) => {
  const handler = (_, context) => context.progress({ error: ERROR });
  const options = kind === 'chunk' ? { chunks: { main: { size: 1, handler } } } : {};
  const f = streamFixture((context, _, job) => handler(job, context), options);
  const onProgress = vi.fn();
  f.worker.on('progress', ({ progress }) => onProgress(progress));
  const id = await f.start();
  await f.finish(id);
  expect((await f.queue.job(id)).progress).toStrictEqual({ error: BARE });
  expect(onProgress).toHaveBeenCalledExactlyOnceWith({ error: BARE });
});

it('leaves the errors in payloads and results whole', () => {
  expect(defaultCodec.decode(defaultCodec.encode(ERROR, 'payload'))).toMatchObject({ config: ERROR.config });
});
