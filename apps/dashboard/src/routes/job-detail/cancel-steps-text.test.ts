import type { CancelledRun } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { cancelStepsOf } from './cancel-steps-text.js';

const ASKED = 1_700_000_000_000;
const NOW = ASKED + 12_000;
const RUN: CancelledRun = { attempt: 1, worker: 'shop-a:4100', requestedAtMs: ASKED, known: true };
const HEARD: CancelledRun = { ...RUN, heardAtMs: ASKED + 4 };

function said(run: CancelledRun): string[] {
  return cancelStepsOf(run, NOW).map(({ tone, text, after }) => [tone, text, after ?? ''].join(' | '));
}

it('shows how long the handler has kept running', () => {
  expect(said(HEARD)).toEqual([
    'done | Cancellation requested | ',
    'done | Handler signalled | 4 ms later',
    'open | Handler still running | for 11 s',
  ]);
});

it('shows how the handler ended and flags an ignored signal', () => {
  const ended = { ...HEARD, endedAtMs: ASKED + 1504 };
  expect(said({ ...ended, ended: 'stopped' }).at(-1)).toBe('done | Handler stopped | 1.5 s later');
  expect(said({ ...ended, ended: 'returned' }).at(-1)).toBe(
    'unheeded | Handler returned; its result was discarded | 1.5 s later',
  );
  expect(said({ ...ended, ended: 'failed', error: { class: 'TypeError', message: 'no' } }).at(-1)).toBe(
    'unheeded | Handler threw TypeError: no | 1.5 s later',
  );
});

it('covers handlers that were not signalled or whose outcome is unknown', () => {
  expect(said(RUN)).toEqual([
    'done | Cancellation requested | ',
    'open | Handler not signalled yet: waiting for the next lease renewal | ',
  ]);
  expect(said({ ...RUN, endedAtMs: ASKED + 20, ended: 'returned' })).toEqual([
    'done | Cancellation requested | ',
    'open | Handler finished before it could be signalled | ',
    'unheeded | Handler returned; its result was discarded | 20 ms later',
  ]);
  expect(said({ ...RUN, known: false }).at(-1)).toBe(
    'open | Handler outcome unknown: it ran in another process, or its record has expired | ',
  );
});
