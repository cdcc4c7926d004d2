import type { CancelledRun } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { cancelStepsOf } from './cancel-steps.js';

const REQUESTED_AT_MS = 1_700_000_000_000;
const NOW = REQUESTED_AT_MS + 12_000;
const RUN: CancelledRun = { attempt: 1, worker: 'shop-a:4100', requestedAtMs: REQUESTED_AT_MS, known: true };
const SIGNALLED: CancelledRun = { ...RUN, heardAtMs: REQUESTED_AT_MS + 4 };

function summarise(run: CancelledRun): string[] {
  return cancelStepsOf(run, NOW).map(({ tone, text, after }) => [tone, text, after ?? ''].join(' | '));
}

it('shows how long the handler has kept running', () => {
  expect(summarise(SIGNALLED)).toEqual([
    'done | Cancellation requested | ',
    'done | Handler signalled | 4 ms later',
    'open | Handler still running | for 11 s',
  ]);
});

it('shows how the handler ended and flags an ignored signal', () => {
  const ended = { ...SIGNALLED, endedAtMs: REQUESTED_AT_MS + 1504 };
  expect(summarise({ ...ended, ended: 'stopped' }).at(-1)).toBe('done | Handler stopped | 1.5 s later');
  expect(summarise({ ...ended, ended: 'returned' }).at(-1)).toBe(
    'ignored | Handler returned; its result was discarded | 1.5 s later',
  );
  expect(summarise({ ...ended, ended: 'failed', error: { class: 'TypeError', message: 'no' } }).at(-1)).toBe(
    'ignored | Handler threw TypeError: no | 1.5 s later',
  );
});

it('covers handlers that were not signalled or whose outcome is unknown', () => {
  expect(summarise(RUN)).toEqual([
    'done | Cancellation requested | ',
    'open | Handler not signalled yet: waiting for the next lease renewal | ',
  ]);
  expect(summarise({ ...RUN, endedAtMs: REQUESTED_AT_MS + 20, ended: 'returned' })).toEqual([
    'done | Cancellation requested | ',
    'open | Handler finished before it could be signalled | ',
    'ignored | Handler returned; its result was discarded | 20 ms later',
  ]);
  expect(summarise({ ...RUN, known: false }).at(-1)).toBe(
    'open | Handler outcome unknown: it ran in another process, or its record has expired | ',
  );
});
