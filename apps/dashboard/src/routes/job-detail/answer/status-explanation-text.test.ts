import type { WhyReason } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { explainReason } from './status-explanation-text.js';

const NOW = Date.UTC(2026, 10, 30, 10);
const scope = { kind: 'group', queue: 'sync', group: 'acme' } as const;

const reasons: readonly (readonly [WhyReason, RegExp])[] = [
  [{ kind: 'storeDown', status: 'failed', detail: 'EIO' }, /^No jobs can be claimed \(store status: failed\)\. EIO$/],
  [
    { kind: 'queuePaused', actor: 'ada', reason: 'SMTP is down', sinceMs: NOW },
    /paused by ada .* until it is resumed: SMTP is down$/,
  ],
  [{ kind: 'groupPaused', scope, actor: 'ada', sinceMs: NOW }, /^Its group was paused by ada .* until it is resumed$/],
  [
    { kind: 'concurrencyFull', scope, concurrency: 2, leased: 2 },
    /^The concurrency limit of the group acme is 2, with 2 jobs running\. A slot is freed when one ends\.$/,
  ],
  [
    { kind: 'concurrencyFull', scope: { kind: 'queue', queue: 'sync' }, concurrency: 2, leased: 5 },
    /of the queue sync is 2, with 5 jobs running\. A slot is freed when 4 of them have ended\.$/,
  ],
  [
    {
      kind: 'rateLimited',
      scope: { kind: 'limiter', limiter: 'crm', group: 'a\u202eb' },
      rate: { max: 100, perMs: 10_000 },
      untilMs: NOW + 3000,
    },
    /^The rate limit of the limiter crm for the group a\\u202eb is 100 per 10 s\. It allows another start in 3 s /,
  ],
  [{ kind: 'rateLimited', scope, untilMs: NOW + 30_000 }, /RateLimited, which holds the group acme\. .* ends in 30 s /],
  [{ kind: 'behindInGroup', scope, jobId: 'k7vqm-1', jobState: 'dead' }, /the first one is dead\. Retry or delete/],
  [{ kind: 'followsJob', jobId: 'k7vqm-1' }, /waits for that job to end\.$/],
  [
    { kind: 'waitsForDependencies', total: { value: 2, relation: 'exact' }, jobs: [] },
    /^It is waiting for 2 jobs to end\.$/,
  ],
  [{ kind: 'waitsForDependencies', total: { value: 0, relation: 'exact' }, jobs: [] }, /^Its dependencies have ended/],
  [
    { kind: 'waitsForDependencies', total: { value: 1, relation: 'exact' }, jobs: [], sealByMs: NOW + 120_000 },
    /^It is waiting for its batch to be sealed, and for 1 job to end\. .* dead letter in 2 min /,
  ],
  [{ kind: 'awaitsTurn' }, /^It is waiting for its turn\./],
  [{ kind: 'notDue', dueAtMs: NOW + 120_000 }, /^It is due in 2 min \(/],
  [
    { kind: 'retry', attempts: 2, maxAttempts: 5, dueAtMs: NOW - 1, error: { class: 'TimeoutError', message: 'slow' } },
    /^The next attempt is due now\.$/,
  ],
  [{ kind: 'noHandler', queueWorkers: 0 }, /^No worker is polling this queue/],
  [{ kind: 'noHandler', queueWorkers: 0, pausedWorkers: 1 }, /^The only worker that can run it is paused/],
  [{ kind: 'workersPaused', workers: 2 }, /^All 2 workers that can run it are paused/],
  [{ kind: 'noHandler', queueWorkers: 2 }, /^This queue has 2 workers, but no handler for this job name\.$/],
  [{ kind: 'workersBusy', workers: 1, busy: 10 }, /^The only worker that can run it is busy with 10 jobs\.$/],
  [{ kind: 'behind', jobs: { value: 312, relation: 'atLeast' } }, /^It is waiting behind at least 312 ready jobs\.$/],
  [{ kind: 'next' }, /^It is next in line/],
  [{ kind: 'overdue', dueAtMs: NOW - 58 * 60_000 }, /^It was due 58.* ago \(.*\), but no process has made it ready/],
  [
    {
      kind: 'leased',
      worker: 'shop-a:1',
      sinceMs: NOW - 61_000,
      attempt: 1,
      heartbeatAgeMs: 4_321,
      remainingMs: 11_000,
      // biome-ignore lint/suspicious/noThenProperty: the API defines this field name.
      then: 'dead',
    },
    /^Last heartbeat 4 s ago\. .* the job becomes a dead letter\.$/,
  ],
];

it.each(reasons)('explains %j', (reason, sentence) => {
  expect(explainReason(reason, NOW)).toMatch(sentence);
});

it('names the messages that a waiting step accepts', () => {
  const reason = { kind: 'waitsInStep', step: 'review', stepKind: 'receive', untilMs: NOW + 120_000 } as const;
  expect(explainReason(reason, NOW, ['yes', 'no'])).toMatch(/a message: “yes” or “no”\. It times out in 2/);
});
