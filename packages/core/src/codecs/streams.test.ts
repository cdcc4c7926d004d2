import { EventEmitter, on } from 'node:events';
import { createReadStream } from 'node:fs';
import { Duplex, PassThrough, Readable, Stream, Writable } from 'node:stream';
import { PayloadNotJsonError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import { queue, reported, resetFixture, startWorker } from '../../test/worker/worker-fixture.js';
import { defaultCodec } from './default-codec.js';
import { jsonCodec } from './json-codec.js';
import { richCodec } from './rich-codec.js';

/** Like the streams of minipass and streamx, which do not extend Node's. */
class LibrarySink extends EventEmitter {
  write() {}
  end() {}
}

class LibrarySource extends EventEmitter {
  read() {}
  pipe() {}
}

class Pipeline extends EventEmitter {
  id = 3;
  pipe() {}
}

class Feed {
  async *[Symbol.asyncIterator]() {}
}

function fileStream() {
  const stream = createReadStream(import.meta.filename);
  onTestFinished(() => void stream.destroy());
  return stream;
}

describe.each(Object.entries({ defaultCodec, jsonCodec, richCodec }))('%s', (_, codec) => {
  it.each<[string, () => unknown, string]>([
    ['Readable.from', () => Readable.from('text'), 'a stream'],
    ['a Writable', () => new Writable(), 'a stream'],
    ['a Duplex', () => new Duplex(), 'a stream'],
    ['a PassThrough', () => new PassThrough(), 'a stream'],
    ['a file', fileStream, 'a stream'],
    ['a legacy stream, such as form-data', () => new Stream(), 'a stream'],
    ["a library's writable stream", () => new LibrarySink(), 'a stream'],
    ["a library's readable stream", () => new LibrarySource(), 'a stream'],
    ['a ReadableStream', () => new ReadableStream(), 'a stream'],
    ['a WritableStream', () => new WritableStream(), 'a stream'],
    ['a generator', function* () {}, 'an iterator'],
    ['an async generator', async function* () {}, 'an iterator'],
    ['an iterator of events', () => on(new EventEmitter(), 'data'), 'an iterator'],
    ['an async iterable instance', () => new Feed(), 'an iterator'],
    ['an async iterable literal', () => ({ async *[Symbol.asyncIterator]() {} }), 'an iterator'],
  ])('rejects %s', (_, create, kind) => {
    expect(() => codec.encode({ files: [{ body: create() }] }, 'payload')).toThrow(
      new RegExp(String.raw`^payload\.files\[0\]\.body .*is ${kind}.*read it into a Buffer`),
    );
  });
});

it('accepts an emitter that only has a method named pipe', () => {
  expect(defaultCodec.decode(defaultCodec.encode(new Pipeline(), 'payload'))).toMatchObject({ id: 3 });
});

it('the default codec still stores values that only resemble a stream', () => {
  class Page extends Feed {
    items = [1];
  }
  class Query {
    text = 'all';
    pipe() {}
  }
  const values = [
    Object.assign(Readable.from('text'), { toJSON: () => 'text' }),
    { pipe: 'copper', on: true, getReader: 'no' },
    { items: [1], async *[Symbol.asyncIterator]() {} },
    new Page(),
    new Query(),
  ];
  expect(defaultCodec.encode(values, 'payload')).toBe(JSON.stringify(values));
});

describe('a stream', () => {
  beforeEach(resetFixture);
  const withStream = () => ({ size: 4, body: Readable.from('text') });

  it('is rejected in a payload and in a message', async () => {
    await expect(queue.enqueue('send', withStream())).rejects.toThrow(PayloadNotJsonError);
    await expect(queue.send({ key: 'order' }, 'upload', withStream())).rejects.toThrow('is a stream');
  });

  it('in progress is reported, and the job completes', async () => {
    startWorker({ send: (_job, context) => context.progress(withStream()) });
    await queue.waitFor((await queue.enqueue('send', null)).id);
    await settled();
    expect(reported.map(([event]) => event)).toEqual(['error', 'completed']);
  });

  it("in a job's result causes one warning, and the other data is kept", async () => {
    expectWarnings('has a stream or an iterator in its result');
    startWorker({ send: withStream });
    for (let job = 0; job < 2; job++)
      expect(await queue.waitFor((await queue.enqueue('send', null)).id)).toMatchObject({ size: 4 });
    await settled();
    expect(reported.map(([event]) => event)).toEqual(['completed', 'completed']);
  });

  it("in a step's result causes a warning, and the other data is kept", async () => {
    expectWarnings('has a stream or an iterator in its result');
    const codec = { ...defaultCodec, encode: (value: unknown, path: string) => defaultCodec.encode(value, path) };
    startWorker({ send: async (_job, { step }) => (await step.run('read', withStream)).size }, { codec });
    expect(await queue.waitFor((await queue.enqueue('send', null)).id)).toBe(4);
    await expect(queue.enqueue('send', withStream())).rejects.toThrow(PayloadNotJsonError);
  });
});
