import type { Clock } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';

/** How long a handler or a step's callback has to react to an abort before the worker continues without it. */
export const ABORT_MS = 500;
/**
 * How long the error of an Observable that Holdfast has unsubscribed from is delayed. It may wrap a promise that is
 * still working, whose writes must not follow the rollback that the error causes.
 */
export const UNSUBSCRIBED_MS = 4000;
const FIRST_MS = 100;
const LONGEST_MS = 5000;

/** The delay before retrying a failed store call: 100 ms, doubling up to 5 s. `failures` starts at 1. */
export function retryPauseMs(failures: number): number {
  return Math.min(LONGEST_MS, FIRST_MS * 2 ** Math.min(failures - 1, 10));
}

/** Resolves after `ms`, or as soon as the signal is aborted. Leaves no timer behind. */
export function pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = () => {
      clock.clearTimer(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = clock.setTimer(ms, end);
    signal?.addEventListener('abort', end);
  });
}

/** Returns whether `work` settled within `ms`. The work continues either way. */
export function endsWithin(clock: Clock, ms: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = clock.setTimer(ms, () => resolve(false));
    const end = () => {
      clock.clearTimer(timer);
      resolve(true);
    };
    work.then(end, end);
  });
}

/** Resolves within this turn of the event loop: a tick that is requested from a microtask follows all microtasks. */
export function afterMicrotasks(): Promise<void> {
  return new Promise((resolve) => realTime.queueMicrotask(() => realTime.nextTick(resolve)));
}
