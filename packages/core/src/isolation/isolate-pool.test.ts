import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import type { Job, JobContext } from '../worker/handlers/handler.js';
import type { FromIsolate, ToIsolate } from './isolate-messages.js';
import { IsolatePool } from './isolate-pool.js';

const JOB = { name: 'send', payload: null } as Job;
const CONTEXT = { token: 't', attempt: 1, worker: 'tester', signal: new AbortController().signal } as JobContext;

/** Isolates that finish every attempt immediately and ignore the request to exit. */
function stubbornIsolates(
  reported: string[],
  result: FromIsolate = { kind: 'returned', run: 0, value: { encoded: '1' } },
) {
  return (receive: (message: FromIsolate) => void) => {
    let kill: () => void = () => {};
    const gone = new Promise<object>((resolve) => {
      kill = () => {
        reported.push('kill');
        resolve({});
      };
    });
    const post = (message: ToIsolate) => {
      reported.push(message.kind);
      if (message.kind === 'run') queueMicrotask(() => receive({ ...result, run: message.run }));
    };
    return { gone, post, kill };
  };
}

it('kills an idle isolate that does not exit in time', async () => {
  const clock = new VirtualClock();
  const reported: string[] = [];
  const pool = new IsolatePool({ isolation: 'process', clock, start: stubbornIsolates(reported) });
  expect(await pool.handler(JOB, CONTEXT)).toBe(1);
  await clock.advance(60_000);
  expect(reported).toEqual(['run', 'end']);
  await clock.advance(400);
  await settled();
  expect(reported).toEqual(['run', 'end', 'kill']);
  expect([pool.size, clock.timers]).toEqual([0, 0]);
});

it('kills a broken isolate that does not exit in time', async () => {
  const clock = new VirtualClock();
  const reported: string[] = [];
  const thrown = { kind: 'error', error: { class: 'Error', message: 'no such name' } } as const;
  const start = stubbornIsolates(reported, { kind: 'threw', run: 0, thrown, broken: true });
  const pool = new IsolatePool({ isolation: 'process', clock, start });
  await expect(pool.handler(JOB, CONTEXT)).rejects.toThrow('no such name');
  await clock.advance(400);
  await settled();
  expect(reported).toEqual(['run', 'end', 'kill']);
  expect([pool.size, clock.timers]).toEqual([0, 0]);
});

it('asks an isolate to exit only once, even if the pool closes meanwhile', async () => {
  const clock = new VirtualClock();
  const reported: string[] = [];
  const pool = new IsolatePool({ isolation: 'process', clock, start: stubbornIsolates(reported) });
  await pool.handler(JOB, CONTEXT);
  await clock.advance(60_000);
  await Promise.all([pool.close(), clock.advance(400)]);
  expect(reported.filter((kind) => kind === 'end')).toHaveLength(1);
});
