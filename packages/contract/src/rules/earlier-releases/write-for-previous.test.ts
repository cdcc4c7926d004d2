import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { JobError } from '../../job-error.js';
import type { JobMeta } from '../../job-meta.js';
import { STORE_LIMITS } from '../bounds.js';
import { errorKind } from '../error-fingerprint.js';
import { BUILT_IN_LEVELS, levelsToStore, UNRECORDED_LEVELS, withLevel } from '../option-levels.js';
import { readEarlierError, readJobFacts } from './read-earlier.js';
import { errorForPrevious, headersForPrevious } from './write-for-previous.js';

const STACK = 'Error: No.\n    at charge (/app/src/pay.js:1:2)';
const THROWN = { class: 'Error', message: 'No.', stack: STACK };
const PLAIN_OBJECTS = { requiredKeys: [], noNullPrototype: true };

describe('headersForPrevious', () => {
  it('adds nothing to a job without facts', () => {
    const headers = { tenant: 'acme' };
    expect(headersForPrevious({}, BUILT_IN_LEVELS)).toBeUndefined();
    expect(headersForPrevious({ headers }, BUILT_IN_LEVELS)).toBe(headers);
    expect(headersForPrevious({ meta: { levels: { retryForMs: 'queue' } } }, BUILT_IN_LEVELS)).toBeUndefined();
  });

  it.each([
    [{ timeoutMs: 7 }, 'timeoutMs'],
    [{ maxAttempts: 20, backoff: { kind: 'exponential', baseMs: 1000 } }, 'maxAttempts,backoff'],
    [{ maxAttempts: 5, backoff: { kind: 'fixed', baseMs: 1000 } }, 'maxAttempts'],
    [{ maxAttempts: 3 }, undefined],
  ] as const)('lists those of the own options %j that could pass for defaults', (job, listed) => {
    expect(headersForPrevious(job, levelsToStore(job))?.['holdfast-options']).toBe(listed);
  });

  it("lists the default of a queue, but not an application's or one of unknown level", () => {
    const listed = (levels: number) => headersForPrevious({ timeoutMs: 7 }, levels)?.['holdfast-options'];
    expect(listed(withLevel(BUILT_IN_LEVELS, 'timeoutMs', 'queue'))).toBe('timeoutMs');
    expect(listed(withLevel(BUILT_IN_LEVELS, 'timeoutMs', 'application'))).toBeUndefined();
    expect(listed(UNRECORDED_LEVELS)).toBeUndefined();
  });

  it('stays within the limit for headers', () => {
    const fitting = 'x'.repeat(STORE_LIMITS.headersBytesMax - 'aholdfast-retry-for9000'.length);
    const namesWith = (a: string) =>
      Object.keys(headersForPrevious({ headers: { a }, meta: { retryForMs: 9000 } }, 1)!);
    expect(namesWith(fitting)).toEqual(['holdfast-retry-for', 'a']);
    expect(namesWith(`${fitting}x`)).toEqual(['a']);
  });

  it('writes headers from which the meta can be read again', () => {
    const text = fc.string({ unit: 'binary', minLength: 1 });
    const ms = fc.integer({ min: 1, max: 2 ** 31 });
    const meta: fc.Arbitrary<JobMeta> = fc.record(
      {
        retryForMs: fc.option(ms),
        levels: fc.constant({ backoff: 'call' }),
        expiresInMs: ms,
        codec: fc.constant('rich'),
        schedule: fc.record({ key: text, tickAtMs: fc.maxSafeNat() }),
        scheduleId: text,
        sqsTypes: text,
        sqsTraceHeader: text,
        sqsDeduplicationId: text,
        beanstalkTtrSeconds: ms,
      },
      PLAIN_OBJECTS,
    );
    fc.assert(
      fc.property(meta, (meta) => {
        const stored = headersForPrevious({ headers: { tenant: 'acme' }, meta }, BUILT_IN_LEVELS);
        const { headers, meta: read = {} } = readJobFacts(UNRECORDED_LEVELS, stored);
        expect({ headers, meta: read }).toEqual({ headers: { tenant: 'acme' }, meta });
      }),
    );
  });
});

describe('errorForPrevious', () => {
  it('writes the lines of release 0.5.0 in their order', () => {
    const details = { endedBy: 'maxCrashes', crashes: 5, chunkSize: 2, steps: ['pay'], status: 503 } as const;
    expect(errorForPrevious({ ...THROWN, ...details, origin: 'handler', code: 'E_BUSY' })).toStrictEqual({
      ...THROWN,
      stack:
        `${STACK}\nnot retried, because 5 crashes in a row interrupted it (maxCrashes)\n` +
        'thrown for a whole chunk of 2 jobs\nin the step "pay"\nerror codes: status 503, code E_BUSY',
    });
  });

  it('adds nothing for the details that 0.5.0 did not have', () => {
    const details = { origin: 'handler', endedBy: 'maxAttempts' } as const;
    expect(errorForPrevious({ ...THROWN, ...details })).toStrictEqual(THROWN);
    expect(errorForPrevious({ class: 'A', message: '', ...details })).toStrictEqual({ class: 'A', message: '' });
  });

  it('cuts a long stack, and not its lines', () => {
    const { stack } = errorForPrevious({ ...THROWN, stack: 'x'.repeat(STORE_LIMITS.errorStackBytesMax), status: 503 });
    expect(stack).toMatch(/^x+\nerror codes: status 503$/);
    expect(stack).toHaveLength(STORE_LIMITS.errorStackBytesMax);
  });

  it.each([
    'not retried, because its time for retries would have been exceeded (retryForMs)',
    'failing since 2027-01-15T08:00:00.000Z',
    'thrown for a whole chunk of 2 jobs',
    'error codes: code FAKE',
  ])('keeps a thrown stack that ends with %j from being read as a detail', (line) => {
    for (const details of [{}, { steps: ['pay'] }]) {
      const stored = errorForPrevious({ ...THROWN, ...details, stack: `${STACK}\n${line}` });
      expect(readEarlierError(stored)).toStrictEqual({ ...THROWN, ...details, stack: `${STACK}\n${line}\n` });
    }
  });

  it('writes lines from which the details and the fingerprint can be read again', () => {
    const step = fc.oneof(
      fc.string({ unit: 'binary', minLength: 1, maxLength: 40 }),
      fc.string({ unit: fc.constantFrom(...'a1 "\\\n\0\x7f\x85\u2028'), minLength: 1 }),
    );
    const retries = fc.constantFrom<Partial<JobError>>(
      {},
      { failingSinceMs: 1_800_000_000_123 },
      { endedBy: 'maxCrashes', crashes: 20 },
      ...(['retryForMs', 'expiry', 'nextTick'] as const).map((endedBy) => ({ endedBy })),
    );
    const details = fc.record(
      {
        stack: fc.constantFrom(STACK, 'No.', `${STACK}\n`),
        code: fc.constantFrom('ECONNRESET', '42P01', '-111', 'card.declined'),
        status: fc.integer({ min: 100, max: 599 }),
        steps: fc.uniqueArray(step, { minLength: 1, maxLength: 10 }),
        chunkSize: fc.integer({ min: 2, max: 1000 }),
      },
      PLAIN_OBJECTS,
    );
    fc.assert(
      fc.property(details, retries, (details, retries) => {
        const error = { class: 'Error', message: 'No.', ...details, ...retries };
        const read = readEarlierError(errorForPrevious(error));
        expect(read).toStrictEqual(error);
        expect(errorKind(read)).toEqual(errorKind({ ...error, origin: 'handler' }));
      }),
    );
  });
});
