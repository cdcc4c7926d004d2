import type { StoreEventKind, WhyReason } from '@holdfast/contract';
import { expect, it } from 'vitest';
import type { JobEvents } from '../../src/index.js';
import { exactly, rowsOf } from './reference-page.js';

const WORKER_EVENTS = exactly<keyof JobEvents>()(
  'started progress completed failed stepFailed dead released cancelled runaway runawayEnded leaseLost stale blocked error unhandled',
);
const WORKER_ERRORS = exactly<JobEvents['error']['during']>()(
  'claim settle extend result note backoff schedule flow step cleanup',
);
const STORE_EVENTS = exactly<StoreEventKind>()(
  'enqueued completed cancelled retried dead leaseExpired redriven removed paused resumed clockJumped gap',
);
const REASONS = exactly<WhyReason['kind']>()(
  'storeDown queuePaused groupPaused concurrencyFull rateLimited behindInGroup followsJob waitsForDependencies waitsInStep notDue retry noHandler workersPaused workersBusy nameConcurrencyFull behind next awaitsTurn leased',
);

it.each([
  ['events', 'Worker events', WORKER_EVENTS],
  ['events', 'Worker errors', WORKER_ERRORS],
  ['events', 'Store events', STORE_EVENTS],
  ['rest-api', 'Why a job is not running', REASONS],
])('docs/reference/%s.md lists exactly the kinds under "%s"', (page, heading, kinds) => {
  expect(new Set(rowsOf(page, heading).keys())).toEqual(new Set(kinds));
});
