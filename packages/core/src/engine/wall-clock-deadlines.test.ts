import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../test/model/engine-harness.js';
import { DUE_BATCH } from './wall-clock-deadlines.js';

describe('what time has done before an open', () => {
  it('is there for the very first call: no ready job counts as scheduled, no pause as going on', () => {
    const rig = new EngineHarness();
    const [id] = rig.enqueue({ delayMs: 10 });
    rig.pause('mail', 10);
    rig.advance(20);
    rig.reopen('closed');
    expect(rig.engine.queues()[0]?.paused).toBeUndefined();
    expect(rig.act('remove', { all: { state: 'scheduled' } }).done).toBe(0);
    expect(rig.state(id!)).toBe('ready');
  });

  it('is there for all jobs, also where more are due than a turn makes ready', () => {
    const rig = new EngineHarness();
    rig.enqueue(...Array.from({ length: DUE_BATCH }, () => ({ delayMs: 10 })));
    rig.enqueue({ delayMs: 11 });
    rig.advance(20);
    rig.reopen();
    expect(rig.engine.queues()[0]?.counts).toMatchObject({ scheduled: 0, ready: DUE_BATCH + 1 });
  });
});
