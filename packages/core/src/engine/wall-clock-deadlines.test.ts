import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../test/model/engine-harness.js';
import { DUE_BATCH } from './wall-clock-deadlines.js';

describe('time that passed before an open', () => {
  it('has made due jobs ready and ended pauses before the first call', () => {
    const rig = new EngineHarness();
    const [id] = rig.enqueue({ delayMs: 10 });
    rig.pause('mail', 10);
    rig.advance(20);
    rig.reopen('closed');
    expect(rig.engine.queues()[0]?.paused).toBeUndefined();
    expect(rig.act('remove', { all: { state: 'scheduled' } }).done).toBe(0);
    expect(rig.state(id!)).toBe('ready');
  });

  it('applies to all jobs, even if more are due than fit into one batch', () => {
    const rig = new EngineHarness();
    rig.enqueue(...Array.from({ length: DUE_BATCH }, () => ({ delayMs: 10 })));
    rig.enqueue({ delayMs: 11 });
    rig.advance(20);
    rig.reopen();
    expect(rig.engine.queues()[0]?.counts).toMatchObject({ scheduled: 0, ready: DUE_BATCH + 1 });
  });
});
