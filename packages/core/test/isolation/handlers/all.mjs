import { execFileSync, spawn } from 'node:child_process';
import { Readable } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';
import { CancelJob, RateLimited, RetryAfter, Snooze, UnrecoverableError } from '@holdfast/contract';

/** Blocks the thread forever. */
function spin() {
  for (;;);
}

/** @satisfies {Record<string, import('@holdfast/core').Handler<never>>} */
export default {
  where: () => ({ pid: process.pid }),

  double: ({ payload }) => payload * 2,

  async report(_, { progress, log, extend, token, attempt, worker }) {
    progress({ step: 1 });
    log('first');
    await extend(60_000);
    log('second');
    progress(1);
    return { token, attempt, worker };
  },

  rows({ payload: { rows, ending } }, { progress, log }) {
    for (let row = 1; row <= rows; row++) {
      progress(row);
      log(`row ${row}`);
    }
    if (ending === 'exit') process.exit(3);
    if (ending === 'throw') throw new Error('after the last row');
  },

  withStream() {
    process.removeAllListeners('warning');
    return { size: 4, body: Readable.from('text') };
  },

  badProgress: (_, { progress }) => progress(new Map()),
  entity: ({ payload }) =>
    new (class Invoice {
      due = payload;
      total = { toJSON: () => '1.50' };
      pay = () => {};
    })(),

  typeError() {
    throw new TypeError('no such thing', { cause: new RangeError('too far') });
  },

  unrecoverable() {
    throw new UnrecoverableError('never');
  },
  retryAfter() {
    throw new RetryAfter(3_600_000, 'later');
  },
  rateLimited() {
    throw new RateLimited(3_600_000, { limiter: 'crm' });
  },
  snooze() {
    throw new Snooze(3_600_000);
  },
  cancel() {
    throw new CancelJob('not needed');
  },

  exit: ({ payload }) => process.exit(payload),

  signal: ({ payload }) => new Promise(() => process.kill(process.pid, payload)),

  outlastSignal: ({ payload }) => {
    process.kill(process.pid, payload);
    return new Promise((resolve) => setTimeout(resolve, 20));
  },

  uncaught: () =>
    new Promise(() => {
      setTimeout(() => {
        throw new RangeError('nobody caught this');
      });
    }),

  leaveRejection({ payload: ending }) {
    void Promise.reject(new RangeError('nobody awaited this'));
    if (ending === 'throw') throw new Error('failed anyway');
  },

  spin,

  /** Runs a program that connects to a port, and lives until it is killed or the test closes the connection. */
  convert({ payload: { port, how } }, { signal }) {
    const words = ['--eval', `require('node:net').connect(${port}, '127.0.0.1').resume().write(String(process.ppid))`];
    if (how === 'blocking') return execFileSync(process.execPath, words, { stdio: 'ignore' });
    spawn(process.execPath, words, { stdio: 'ignore' });
    return new Promise(
      (_, reject) => how === 'obeying' && signal.addEventListener('abort', () => reject(signal.reason)),
    );
  },

  logAndSpin(_, { log }) {
    log(`about to spin in ${process.pid}`);
    setTimeout(spin, 10);
    return new Promise(() => {});
  },

  listen: (_, { signal, log }) =>
    new Promise((_resolve, reject) => {
      log('listening');
      signal.addEventListener('abort', () => reject(signal.reason));
    }),

  function: () => () => {},

  /** Returns deeply nested arrays. A worker thread has a larger stack than the main thread. */
  deep({ payload }) {
    /** @type {unknown[]} */
    let list = [];
    for (let level = 0; level < payload; level++) list = [list];
    return list;
  },

  /** Returns deeply nested objects, which need more stack to deserialize than to serialize. */
  chain({ payload }) {
    let link = {};
    for (let level = 0; level < payload; level++) link = { link };
    return link;
  },

  /** Small as JSON, but too large as a structured clone, which ignores `toJSON`. */
  summarizedProgress(_, { progress }) {
    progress(Object.defineProperty({ all: 'x'.repeat(2000) }, 'toJSON', { value: () => 'much' }));
  },

  /** Simulates a message that the thread cannot deserialize. */
  unreadable: () => new Promise(() => workerData.port.emit('messageerror', new RangeError('it cannot be read'))),

  /** Like a library that removes listeners it does not own. */
  removeListeners({ payload: event }) {
    const others = parentPort ?? process;
    if (event === null) others.removeAllListeners();
    else others.removeAllListeners(event);
  },

  postJunk() {
    for (const junk of [null, 0, 'ready', [], {}, { kind: 'returned' }]) {
      if (parentPort === null) process.send?.(junk);
      else parentPort.postMessage(junk);
    }
    parentPort?.postMessage({ kind: 'oversizedResult', run: 1 });
    return 'done';
  },
};
