import { describe, expect, it } from 'vitest';
import type { JobHeaders } from '../../job.js';
import type { ErrorDetails } from '../../job-error.js';
import type { JobMeta } from '../../job-meta.js';
import { errorKind } from '../error-fingerprint.js';
import { BUILT_IN_LEVELS, UNRECORDED_LEVELS } from '../option-levels.js';
import { readEarlierError, readJobFacts } from './read-earlier.js';

const STACK = 'Error: No.\n    at charge (/app/src/pay.js:1:2)';
const THROWN = { class: 'Error', message: 'No.', stack: STACK };
/** The start of the fingerprints that release 0.5.0 computed for this error. */
const GROUP = '1-0927257bd8d08564';
const TIME_USED_UP = 'not retried, because its time for retries would have been exceeded (retryForMs)';

describe('readJobFacts', () => {
  it.each<[JobHeaders, JobMeta]>([
    [{ 'holdfast-retry-for': '600000' }, { retryForMs: 600_000 }],
    [{ 'holdfast-retry-for': 'null' }, { retryForMs: null }],
    [{ 'holdfast-options': 'maxAttempts,timeoutMs' }, { levels: { maxAttempts: 'call', timeoutMs: 'call' } }],
    [{ 'holdfast-options': 'richCodec,expiresInMs=9000' }, { codec: 'rich', expiresInMs: 9000 }],
    [
      { 'holdfast-schedule': '0 daily\n7 report', 'holdfast-schedule-id': 'abc' },
      { schedule: { key: 'daily\n7 report', tickAtMs: 0 }, scheduleId: 'abc' },
    ],
    [
      { 'holdfast-sqs-types': 'n=Number', 'holdfast-sqs-trace': 'Root=1', 'holdfast-sqs-deduplication-id': 'd' },
      { sqsTypes: 'n=Number', sqsTraceHeader: 'Root=1', sqsDeduplicationId: 'd' },
    ],
    [{ 'holdfast-beanstalk-ttr': '60' }, { beanstalkTtrSeconds: 60 }],
  ])('reads the headers %j as meta', (stored, meta) => {
    expect(readJobFacts(UNRECORDED_LEVELS, stored)).toStrictEqual({ meta });
    const headers = { tenant: 'acme', 'holdfast-other': '1' };
    expect(readJobFacts(UNRECORDED_LEVELS, { ...stored, ...headers })).toStrictEqual({ headers, meta });
  });

  it('returns nothing for a job without headers, or with a reserved one that it cannot read', () => {
    expect(readJobFacts(UNRECORDED_LEVELS, undefined)).toStrictEqual({});
    expect(readJobFacts(UNRECORDED_LEVELS, { 'holdfast-schedule': 'daily' })).toStrictEqual({});
  });

  it('ignores the headers that were written for the previous release', () => {
    const stored = { 'holdfast-options': 'timeoutMs', 'holdfast-retry-for': '9000', tenant: 'acme' };
    const [headers, meta] = [{ tenant: 'acme' }, { retryForMs: 5000 }];
    for (const levels of [BUILT_IN_LEVELS, UNRECORDED_LEVELS])
      expect(readJobFacts(levels, stored, meta)).toStrictEqual({ headers, meta });
    expect(readJobFacts(BUILT_IN_LEVELS, { 'holdfast-options': 'timeoutMs' })).toStrictEqual({});
  });
});

describe('readEarlierError', () => {
  it.each<[string, ErrorDetails, string]>([
    ['error codes: code ECONNRESET', { code: 'ECONNRESET' }, '-8ee7c256'],
    ['error codes: status 503', { status: 503 }, '-9ed7fe89'],
    ['error codes: status 402, code 23505', { status: 402, code: '23505' }, '-a5aac58d'],
    ['in the step "pay"\nin the step "item-17"', { steps: ['pay', 'item-17'] }, '-s1f5cd861'],
    [`${String.raw`in the step "\"a\"\\\n\u0001é`}\x7f"`, { steps: ['"a"\\\n\u0001é\x7f'] }, '-sec43e1cc'],
    [`in the step "${'x'.repeat(79)}\\ud83d…"`, { steps: [`${'x'.repeat(79)}\ud83d…`] }, '-se5558423'],
    ['thrown for a whole chunk of 3 jobs', { chunkSize: 3 }, ''],
    ['failing since 2027-01-15T08:00:00.000Z', { failingSinceMs: 1_800_000_000_000 }, ''],
    [TIME_USED_UP, { endedBy: 'retryForMs' }, ''],
    ['not retried, because a retry would have started after its expiry (retryForMs)', { endedBy: 'expiry' }, ''],
    ['not retried, because its schedule would have lost a tick (maxAttemptsWhenLate)', { endedBy: 'nextTick' }, ''],
    [
      'not retried, because 5 crashes in a row interrupted it (maxCrashes)\nthrown for a whole chunk of 2 jobs\n' +
        'in the step "pay"\nerror codes: status 503, code E_BUSY',
      { endedBy: 'maxCrashes', crashes: 5, chunkSize: 2, steps: ['pay'], status: 503, code: 'E_BUSY' },
      '-20c0dd37-s9350872d',
    ],
  ])('reads %j as fields, and keeps the fingerprint', (lines, details, suffix) => {
    const error = readEarlierError({ ...THROWN, stack: `${STACK}\n${lines}` });
    expect(error).toStrictEqual({ ...THROWN, ...details });
    expect(errorKind(error).fingerprint).toBe(GROUP + suffix);
    expect(readEarlierError(error)).toStrictEqual(error);
  });

  it('finds the line about retries before the closing lines of a cause', () => {
    const stack = `${STACK}\ncaused by ${STACK}`;
    const closing = 'in the step "card"\nerror codes: code DECLINED\nin the step "pay"';
    const steps = ['card', 'pay'];
    const ended = { class: 'Error', message: 'No. (caused by DECLINED: No.)' };
    expect(
      readEarlierError({ ...ended, stack: `${stack}\n${TIME_USED_UP}\n${closing}\nerror codes: code DECLINED` }),
    ).toStrictEqual({ ...ended, stack, steps, code: 'DECLINED', endedBy: 'retryForMs' });

    // Codes count for the fingerprint only in the last line.
    const retried = readEarlierError({ ...THROWN, stack: `${stack}\nfailing since 2027-01-15T08:00:00Z\n${closing}` });
    expect(retried).toStrictEqual({ ...THROWN, stack, steps, failingSinceMs: 1_800_000_000_000 });
    expect(errorKind(retried).fingerprint).toBe('1-2e64ec25055661c7-s9639bd41');
  });

  it.each([
    ['LeaseExpired', 'leaseExpired'],
    ['ProcessEnded', 'processEnded'],
    ['JobTimeoutError', 'timeout'],
  ])('gives a %s its origin', (name, origin) => {
    expect(readEarlierError({ class: name, message: 'No.' })).toStrictEqual({ class: name, message: 'No.', origin });
  });

  it.each([
    'error codes: status 503',
    `Error: No.\n${TIME_USED_UP}\n    at charge (/app/src/pay.js:1:2)`,
    `${STACK}\nin the step "half`,
    `${STACK}\nin the step "\\x"`,
  ])('leaves the stack %j as it is', (stack) => {
    expect(readEarlierError({ ...THROWN, stack })).toStrictEqual({ ...THROWN, stack });
  });

  it('does not read the stack of an error that has an origin', () => {
    const error = { ...THROWN, stack: `${STACK}\n${TIME_USED_UP}`, origin: 'handler' } as const;
    expect(readEarlierError(error)).toBe(error);
  });
});
