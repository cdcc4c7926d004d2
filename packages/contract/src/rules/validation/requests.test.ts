import { describe, expect, it } from 'vitest';
import type { NewJob } from '../../job.js';
import { requestFingerprint } from './requests.js';

const JOB: NewJob = { queue: 'mail', name: 'send', payload: '{}' };

describe('requestFingerprint', () => {
  it('matches the fingerprints of released versions', () => {
    const integer: NewJob = {
      ...{ ...JOB, priority: 3, maxAttempts: null, backoff: { kind: 'fixed', baseMs: 5 } },
      ...{ delayMs: 7, expiresInMs: 9000, timeoutMs: 11, headers: { b: '2', a: '1' } },
    };
    expect(requestFingerprint([JOB, { ...JOB, payload: Uint8Array.of(1, 2) }])).toMatchInlineSnapshot(
      `"9c8adc8971e865b953a681f7034a9fa2"`,
    );
    expect(requestFingerprint([integer])).toMatchInlineSnapshot(`"4a1a055cfe4dcc75954f24bc01188cf3"`);
  });

  const schedule = { key: 'daily report', tickAtMs: 1_800_000_000_000 };
  const sqs = { sqsTypes: 'n=Number', sqsTraceHeader: 'Root=1', sqsDeduplicationId: 'd' };
  it.each<[Partial<NewJob>, string]>([
    [{ meta: { retryForMs: 600_000, levels: { retryForMs: 'queue' } } }, '51234f9434ab0d9008d87d68240709dd'],
    [{ meta: { retryForMs: null } }, 'aeb4a41c1d5a1ac873cd7076e5458b89'],
    [{ meta: { codec: 'rich', expiresInMs: 9000 }, levels: 0x41 }, 'aeb4a41c1d5a1ac873cd7076e5458b89'],
    [{ meta: { retryForMs: 2500.5 }, headers: { tenant: 'acme' } }, 'eafb4a9c232cf13052c9b09da7d2165d'],
    [{ meta: { schedule } }, 'af9815d83eda1561271b3e3cf02e56ad'],
    [
      { meta: { schedule, scheduleId: 'abc', retryForMs: 600_000 }, headers: { z: '1', a: '2' } },
      'c43422a13df843ab181ec3589b7b70cf',
    ],
    [{ meta: sqs, headers: { n: '1' } }, '1ef9e69791997d1613fca1be31e953a8'],
    [{ meta: { beanstalkTtrSeconds: 60 } }, '95ffc6982a15d2a499c96e61a1094f4b'],
  ])('matches that of release 0.5.0, which had headers in place of %j', (facts, fingerprint) => {
    expect(requestFingerprint([{ ...JOB, ...facts }])).toBe(fingerprint);
  });

  it('ignores explicit defaults and header order', () => {
    const said: NewJob = {
      ...{ ...JOB, priority: 0, maxAttempts: 5, headers: {} },
      backoff: { kind: 'exponential', baseMs: 1000, maxMs: 3_600_000, jitter: 'full' },
    };
    expect(requestFingerprint([said])).toBe(requestFingerprint([JOB]));
    const headers = (...pairs: [string, string][]) =>
      requestFingerprint([{ ...JOB, headers: Object.fromEntries(pairs) }]);
    expect(headers(['a', '1'], ['b', '2'])).toBe(headers(['b', '2'], ['a', '1']));
  });

  it('notices that the caller changed a backoff object between calls', () => {
    const backoff = { kind: 'fixed' as const, baseMs: 5 };
    const before = requestFingerprint([{ ...JOB, backoff }]);
    backoff.baseMs = 6;
    expect(requestFingerprint([{ ...JOB, backoff }])).not.toBe(before);
  });

  it('ignores trace headers', () => {
    const trace = { traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01', baggage: 'a=1', B3: '0' };
    expect(requestFingerprint([{ ...JOB, headers: trace }])).toBe(requestFingerprint([JOB]));
    expect(requestFingerprint([{ ...JOB, headers: { ...trace, a: '1' } }])).toBe(
      requestFingerprint([{ ...JOB, headers: { a: '1' } }]),
    );
  });

  it.each<[string, Partial<NewJob>]>([
    ['queue', { queue: 'mai' }],
    ['name', { name: 'lsend' }],
    ['payload', { payload: '{ }' }],
    ['payload type', { payload: Buffer.from('{}') }],
    ['priority', { priority: 1 }],
    ['maxAttempts', { maxAttempts: null }],
    ['backoff', { backoff: { kind: 'fixed', baseMs: 1000 } }],
    ['delayMs', { delayMs: 1 }],
    ['runAtMs', { runAtMs: 1 }],
    ['expiresInMs', { expiresInMs: 1 }],
    ['timeoutMs', { timeoutMs: 1 }],
    ['headers', { headers: { a: '' } }],
    ['dedupe', { dedupe: { key: 'a' } }],
  ])('changes with the %s', (_, change) => {
    expect(requestFingerprint([{ ...JOB, ...change }])).not.toBe(requestFingerprint([JOB]));
  });

  it('changes when the same bytes are split differently between payloads', () => {
    const split = (one: string, other: string) =>
      requestFingerprint([
        { ...JOB, payload: one },
        { ...JOB, payload: other },
      ]);
    expect(split('ab', 'c')).not.toBe(split('a', 'bc'));
  });
});
