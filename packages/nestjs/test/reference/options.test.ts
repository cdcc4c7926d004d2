import {
  DEFAULT_BACKOFF,
  DEFAULT_COST,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  DEFAULT_RETENTION,
  DEFAULT_WEIGHT,
  STORE_LIMITS as LIMITS,
  RETRY_FOR_MS_MIN,
  requestIdBoundsOf,
} from '@holdfast/contract/internal';
import { checkedChunk, checkedRun } from '@holdfast/core/internal';
import { describe, expect, it } from 'vitest';
import { undoWindowMs } from '../../src/admin/admin-options.js';
import { GRACE_MS } from '../../src/connection/open-store.js';
import { numbersIn, rowsOf } from './reference-page.js';

// The numbers of the log store and the SQL stores are checked in their own packages, which can import the constants.

const { completed, cancelled, dead } = DEFAULT_RETENTION;
const requestIds = requestIdBoundsOf(DEFAULT_RETENTION);

/** A limit that is not a round time is documented as the whole days within it. */
function wholeDays(ms: number): number {
  return ms - (ms % 86_400_000);
}

/** The numbers in an option's Default and Range cells, in order. */
const NUMBERS: readonly (readonly [heading: string, option: string, ...numbers: (number | null)[]])[] = [
  ['forRoot', 'graceMs', GRACE_MS, 0, LIMITS.leaseMsMax],
  ['registerQueue', 'queueName', LIMITS.queueNameBytesMax],
  ['Job', 'priority', DEFAULT_PRIORITY, 0, LIMITS.priorityMax],
  ['Job', 'delayMs', LIMITS.delayMsMax],
  ['Job', 'expiresInMs', 1, LIMITS.delayMsMax],
  ['Job', 'maxAttempts', DEFAULT_MAX_ATTEMPTS, 1, LIMITS.maxAttemptsMax],
  ['Job', 'retryForMs', RETRY_FOR_MS_MIN, LIMITS.delayMsMax],
  ['Job', 'backoff', DEFAULT_BACKOFF.baseMs, DEFAULT_BACKOFF.maxMs],
  ['Job', 'timeoutMs', 1, wholeDays(LIMITS.timeoutMsMax)],
  ['Job', 'headers', LIMITS.headersBytesMax],
  ['Job', 'group', 1, LIMITS.groupBytesMax],
  ['Job', 'cost', DEFAULT_COST, 1, LIMITS.limitAmountMax],
  ['Job', 'requestId', 1, LIMITS.requestIdBytesMax],
  ['Backoff', 'baseMs', DEFAULT_BACKOFF.baseMs, 0, wholeDays(LIMITS.backoffMsMax)],
  ['Backoff', 'maxMs', DEFAULT_BACKOFF.maxMs, 0, wholeDays(LIMITS.backoffMsMax)],
  ['Backoff', 'name', 1, LIMITS.backoffNameBytesMax],
  ['Dedupe', 'key', 1, LIMITS.dedupeKeyBytesMax],
  ['Dedupe', 'forMs', 1, LIMITS.delayMsMax],
  ['Dedupe', 'windowMs', 1, LIMITS.delayMsMax],
  ['Dedupe', 'delayMsMax', 1, LIMITS.delayMsMax],
  ['Limits', 'concurrency', 1, LIMITS.limitAmountMax],
  ['Limits', 'limiters', LIMITS.queueLimitersMax, LIMITS.limiterNameBytesMax],
  ['Limits', 'weight', DEFAULT_WEIGHT, 1, LIMITS.groupWeightMax],
  ['Rate', 'max', 1, LIMITS.limitAmountMax],
  ['Rate', 'perMs', 1, LIMITS.delayMsMax],
  ['Schedule', 'key', LIMITS.scheduleKeyBytesMax],
  ['Schedule', 'payload', LIMITS.schedulePayloadBytesMax],
  ['Flow', 'name', LIMITS.flowNameBytesMax],
  ['Flow', 'requestId', 1, LIMITS.requestIdBytesMax],
  ['Batch', 'name', LIMITS.flowNameBytesMax],
  ['Batch', 'requestId', LIMITS.requestIdBytesMax],
  ['Actions', 'actor', 1, LIMITS.actorBytesMax],
  ['Actions', 'reason', LIMITS.reasonBytesMax],
  ['Actions', 'forMs', 1, LIMITS.delayMsMax],
  ['Processor', 'concurrency', checkedRun({}).concurrency, 1, LIMITS.claimJobsMax],
  ['Processor', 'leaseMs', checkedRun({}).leaseMs, LIMITS.leaseMsMin, LIMITS.leaseMsMax],
  ['Processor', 'timeoutMs', 1, wholeDays(LIMITS.timeoutMsMax)],
  ['Step', 'timeoutMs', 1, wholeDays(LIMITS.timeoutMsMax)],
  ['Chunk', 'size', 1, LIMITS.claimJobsMax],
  ['Chunk', 'waitMs', checkedChunk('chunk', { size: 1 }).waitMs, 0, LIMITS.leaseMsMax],
  ['Worker', 'graceMs', GRACE_MS, 0, LIMITS.leaseMsMax],
  ['Worker', 'name', LIMITS.workerNameBytesMax],
  ['Retention', 'completed', completed.minCount, completed.count, completed.bytes!, completed.ageMs],
  ['Retention', 'cancelled', cancelled.count, cancelled.ageMs],
  ['Retention', 'dead', dead.count, dead.ageMs],
  ['Retention', 'count', 0, LIMITS.retentionCountMax],
  ['Retention', 'ageMs', 1, LIMITS.retentionAgeMsMax],
  ['Retention', 'requestIds', requestIds.count, requestIds.ageMs],
  ['Retention', 'count', requestIds.count, 1, LIMITS.requestIdCountMax],
  ['Retention', 'ageMs', requestIds.ageMs, 1, LIMITS.retentionAgeMsMax],
  ['Admin module', 'undoWindowMs', undoWindowMs({}), 0, undoWindowMs({ undoWindowMs: Number.MAX_VALUE })],
];

describe('docs/reference/options.md', () => {
  it.each(NUMBERS)('gives the default and range of the code under "%s" for %s', (heading, option, ...numbers) => {
    const rows = rowsOf('options', heading).filter(({ names }) => names.includes(option));
    expect(rows.map(({ cells }) => [...numbersIn(cells.Default), ...numbersIn(cells.Range)])).toContainEqual(numbers);
  });

  it('gives the values of the fixed limits', () => {
    const documented = rowsOf('options', 'Fixed limits').flatMap(({ names, cells }) =>
      names.map((name) => [name, ...numbersIn(cells.Limit)]),
    );
    expect(documented).toHaveLength(18);
    expect(LIMITS).toMatchObject(Object.fromEntries(documented));
  });
});
