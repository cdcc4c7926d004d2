import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { Output } from './output.js';

/** A stream that accepts each write only when the test calls `take`, or fails with the given code. */
class SlowStream extends Writable {
  taken = '';
  #waiting: (() => void) | undefined;
  readonly #failure: NodeJS.ErrnoException | undefined;

  constructor(code?: string) {
    super();
    this.#failure = code === undefined ? undefined : Object.assign(new Error(code), { code });
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error) => void): void {
    this.taken += chunk.toString();
    if (this.#failure !== undefined) done(this.#failure);
    else this.#waiting = done;
  }

  take(): void {
    this.#waiting?.();
  }
}

it('waits for the reader only once a full chunk is pending', async () => {
  const stream = new SlowStream();
  const output = new Output(stream);
  output.line('small');
  await output.settle();
  expect(stream.taken).toBe('');
  output.line('x'.repeat(70_000));
  let settled = false;
  const settling = output.settle().then(() => {
    settled = true;
  });
  await new Promise(setImmediate);
  expect({ settled, taken: stream.taken.length }).toEqual({ settled: false, taken: 70_007 });
  stream.take();
  await settling;
});

it('silently drops output after the reader has closed the pipe', async () => {
  const output = new Output(new SlowStream('EPIPE'));
  output.line('one');
  await output.flush();
  expect(output.gone).toBe(true);
  output.line('two');
  await output.flush();
});

it('throws any other write error', async () => {
  const output = new Output(new SlowStream('ENOSPC'));
  output.line('one');
  await expect(output.flush()).rejects.toMatchObject({ code: 'ENOSPC' });
});

it('colours a line only when enabled, without escaping the colour codes', async () => {
  for (const [coloured, expected] of [
    [true, '\u001b[31ma\\u001bb\u001b[0m\n'],
    [false, 'a\\u001bb\n'],
  ] as const) {
    const stream = new SlowStream();
    const output = new Output(stream, coloured);
    output.line('a\u001bb', 'bad');
    const flushed = output.flush();
    stream.take();
    await flushed;
    expect(stream.taken).toBe(expected);
  }
});
