import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../test/log-store/model/engine-harness.js';
import { DUE_BATCH } from './wall-clock-deadlines.js';

describe('time that passed before an open', () => {
  it('has made due jobs ready and ended pauses before the first call', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ delayMs: 10 });
    harness.pause('mail', 10);
    harness.advance(20);
    harness.reopen('closed');
    expect(harness.engine.queues()[0]?.paused).toBeUndefined();
    expect(harness.act('remove', { all: { state: 'scheduled' } }).done).toBe(0);
    expect(harness.state(id!)).toBe('ready');
  });

  it('applies to all jobs, even if more are due than fit into one batch', () => {
    const harness = new EngineHarness();
    harness.enqueue(...Array.from({ length: DUE_BATCH }, () => ({ delayMs: 10 })));
    harness.enqueue({ delayMs: 11 });
    harness.advance(20);
    harness.reopen();
    expect(harness.engine.queues()[0]?.counts).toMatchObject({ scheduled: 0, ready: DUE_BATCH + 1 });
  });
});
