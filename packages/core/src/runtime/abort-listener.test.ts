import { getEventListeners } from 'node:events';
import { expect, it, vi } from 'vitest';
import { listenForAbort } from './abort-listener.js';

it('reports an abort only while it is listening', () => {
  const stopping = new AbortController();
  const [notified, removed] = [vi.fn(), vi.fn()];
  listenForAbort(stopping.signal, notified);
  listenForAbort(stopping.signal, removed)();
  expect(getEventListeners(stopping.signal, 'abort')).toHaveLength(1);
  stopping.abort();
  expect([notified.mock.calls.length, removed.mock.calls.length]).toEqual([1, 0]);
});

it('drops its callback when stopped, even if the listener itself is retained', () => {
  const { signal } = new AbortController();
  const onAbort = vi.fn();
  const stop = listenForAbort(signal, onAbort);
  const [kept] = getEventListeners(signal, 'abort');
  stop();
  kept!();
  expect(onAbort).not.toHaveBeenCalled();
});
