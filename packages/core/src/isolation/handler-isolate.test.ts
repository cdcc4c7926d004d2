import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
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
  receive({ kind: 'returned', run: 1, value: { encoded: '1' } });
  await first;
  const second = isolate.run(JOB, contextOf(extend));
  receive({ kind: 'extend', run: 2, call: 1, leaseMs: undefined });
  results[0]?.();
  await settled();
  expect(posted.map(({ kind }) => kind)).toEqual(['run', 'run']);
  results[1]?.();
  await settled();
  expect(posted.at(-1)).toEqual({ kind: 'reply', call: 1 });
  receive({ kind: 'returned', run: 2, value: { encoded: '2' } });
  expect(await second).toBe(2);
});

it('treats a result that it cannot deserialize as lost', async () => {
  let receive: (message: FromIsolate) => void = () => {};
  const isolate = new HandlerIsolate({
    isolation: 'thread',
    clock: new VirtualClock(),
    start(listener) {
      receive = listener;
      return { gone: new Promise(() => {}), post: () => {}, kill: () => {} };
    },
  });
  const run = isolate.run(
    JOB,
    contextOf(async () => {}),
  );
  receive({ kind: 'returned', run: 1, value: { packed: new Uint8Array([0xff]) } });
  expect(await run).toEqual(new LostResult(expect.stringContaining('deserialize')));
});
