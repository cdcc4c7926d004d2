import { settled, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import type { Job, JobContext } from '../worker/handlers/handler.js';
import { LostResult } from '../worker/outcomes/outcome.js';
import { HandlerIsolate } from './handler-isolate.js';
import type { FromIsolate, ToIsolate } from './isolate-messages.js';

const JOB = { name: 'send', payload: null } as Job;

function contextOf(extend: JobContext['extend']): JobContext {
  const { signal } = new AbortController();
  return { token: 't', attempt: 1, worker: 'tester', signal, extend } as JobContext;
}

it('does not reply to an extension of a finished attempt', async () => {
  const posted: ToIsolate[] = [];
  let receive: (message: FromIsolate) => void = () => {};
  const isolate = new HandlerIsolate({
    isolation: 'thread',
    clock: new VirtualClock(),
    start(listener) {
      receive = listener;
      return { gone: new Promise(() => {}), post: (message) => void posted.push(message), kill: () => {} };
    },
  });
  const results: (() => void)[] = [];
  const extend = () => new Promise<void>((resolve) => void results.push(resolve));
  const first = isolate.run(JOB, contextOf(extend));
  receive({ kind: 'extend', run: 1, call: 1, leaseMs: undefined });
  receive({ kind: 'returned', run: 1, value: 1 });
  await first;
  const second = isolate.run(JOB, contextOf(extend));
  receive({ kind: 'extend', run: 2, call: 1, leaseMs: undefined });
  results[0]?.();
  await settled();
  expect(posted.map(({ kind }) => kind)).toEqual(['run', 'run']);
  results[1]?.();
  await settled();
  expect(posted.at(-1)).toEqual({ kind: 'reply', call: 1 });
  receive({ kind: 'returned', run: 2, value: 2 });
  expect(await second).toBe(2);
});

it('treats an unreadable message as a lost result instead of waiting forever', async () => {
  let receive: (message: FromIsolate) => void = () => {};
  const isolate = new HandlerIsolate({
    isolation: 'thread',
    clock: new VirtualClock(),
    start(listener) {
      receive = listener;
      return { gone: new Promise(() => {}), post: () => {}, kill: () => {} };
    },
  });
  receive({ kind: 'unreadable', run: 0, why: 'No attempt is running.' });
  const run = isolate.run(
    JOB,
    contextOf(async () => {}),
  );
  receive({ kind: 'unreadable', run: 0, why: 'It is too deep.' });
  expect(await run).toEqual(new LostResult('It is too deep.'));
});
