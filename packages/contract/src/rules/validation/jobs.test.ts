import { describe, expect, it } from 'vitest';
import { InvalidJobError } from '../../errors.js';
import type { Backoff } from '../../job.js';
import { checkedShape, DEFAULT_BACKOFF } from './jobs.js';

const SHAPE = { queue: 'mail', name: 'send', priority: 0, maxAttempts: 5, backoff: DEFAULT_BACKOFF };

describe('checkedShape', () => {
  it('applies backoff defaults', () => {
    const fixed = checkedShape({ ...SHAPE, backoff: { kind: 'fixed', baseMs: 200 } }, 0);
    expect(fixed.backoff).toEqual({ kind: 'fixed', baseMs: 200, maxMs: 200, jitter: 'additive' });
    const growing = checkedShape({ ...SHAPE, backoff: { kind: 'exponential', baseMs: 200, jitter: 'none' } }, 0);
    expect(growing.backoff).toEqual({ kind: 'exponential', baseMs: 200, maxMs: DEFAULT_BACKOFF.maxMs, jitter: 'none' });
  });

  it('reports the job index, the field and the problem', () => {
    const check = () => checkedShape({ ...SHAPE, maxAttempts: 0 }, 3);
    expect(check).toThrow(InvalidJobError);
    expect(check).toThrow(
      expect.objectContaining({
        index: 3,
        field: 'maxAttempts',
        problem: expect.stringMatching(/^must be .* received 0$/),
      }),
    );
  });

  it('lists the valid backoff options when given an unknown one', () => {
    const check = () => checkedShape({ ...SHAPE, backoff: { ...DEFAULT_BACKOFF, delay: 1000 } as Backoff }, 3);
    const problem = 'is unknown (use baseMs). The valid options are: kind, baseMs, maxMs, jitter, name';
    expect(check).toThrow(expect.objectContaining({ index: 3, field: 'backoff.delay', problem }));
  });

  const UNREADABLE = new Proxy({}, { get: () => expect.fail('was read') });

  const LONG = 'x'.repeat(1_000_000);
  const OF_LONG_CLASS = Object.create({ constructor: { name: LONG } });

  it.each([
    ...[Object.create(null), Symbol('soon'), [], () => 'source', LONG, UNREADABLE],
    ...[Symbol(LONG), 10n ** 5000n, OF_LONG_CLASS, { constructor: { name: {} } }],
  ])('describes any invalid value briefly (%#)', (given) => {
    for (const field of ['priority', 'maxAttempts'] as const) {
      const check = () => checkedShape({ ...SHAPE, [field]: given }, 0);
      const problem = expect.stringMatching(/^must be an integer from .*, but received .{2,90}$/);
      expect(check).toThrow(expect.objectContaining({ name: 'InvalidJobError', field, problem }));
    }
  });
});
