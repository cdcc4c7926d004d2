import { describe, expect, it } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { addJobsWithFacts, ERROR, expectedFacts, factsOf } from '../../../../test/log-store/model/fact-harness.js';
import { allFeaturesOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';

const { origin: _, ...WITHOUT_ORIGIN } = ERROR;

function hasBit(harness: EngineHarness): boolean {
  return (allFeaturesOf(filesOf(harness)).at(-1)! & LOG_FEATURE.errorDetails) !== 0;
}

function besidePrevious() {
  const previous = { isAlive: true };
  return {
    previous,
    harness: new EngineHarness({ segmentBytes: 50_000, hasPreviousProcesses: () => previous.isAlive }),
  };
}

function deadGroupsOf(harness: EngineHarness) {
  return harness.engine.deadGroups({}, { limit: 10 }).groups.map(({ fingerprint, count }) => ({ fingerprint, count }));
}

describe('the bit for error details', () => {
  it.each([false, true])('is in the first segment of a new log, with keepsFormat %s', (keepsFormat) => {
    expect(allFeaturesOf(filesOf(new EngineHarness({ keepsFormat })))).toEqual([LOG_FEATURE.errorDetails]);
  });

  it('is set by the open of an existing log, unless that keeps its format', () => {
    const { harness } = besidePrevious();
    harness.options = { keepsFormat: true };
    harness.reopen();
    harness.advance(5000);
    expect(hasBit(harness)).toBe(false);
    harness.options = {};
    harness.reopen();
    expect(hasBit(harness)).toBe(true);
  });

  it('is set within a second after the last process of the previous release has ended', () => {
    const { previous, harness } = besidePrevious();
    harness.advance(5000);
    expect(hasBit(harness)).toBe(false);
    previous.isAlive = false;
    harness.advance(1000);
    expect(hasBit(harness)).toBe(true);
  });

  it('is set between two syncs if one is always running', () => {
    const { previous, harness } = besidePrevious();
    const call = harness.startEnqueue({ payload: 'x'.repeat(300_000) });
    harness.engine.endTurn();
    previous.isAlive = false;
    harness.clock.advanceNow(1000);
    const next = harness.startEnqueue({});
    harness.engine.endTurn();
    expect(hasBit(harness)).toBe(false);
    harness.settle();
    expect([hasBit(harness), call.value?.firstId, next.value?.firstId, harness.fatal]).toEqual([true, 1, 2, []]);
  });
});

describe('a log without the bit', () => {
  it('stores the headers and stack lines of the previous release, and returns neither', () => {
    const { harness } = besidePrevious();
    const ids = addJobsWithFacts(harness);
    for (const text of ['holdfast-retry-for', 'holdfast-schedule', 'in the step "charge"']) {
      expect(harness.storedText()).toContain(text);
    }
    expect(harness.storedText()).not.toContain('"origin"');
    expect(factsOf(harness, ids)).toEqual(expectedFacts(WITHOUT_ORIGIN));
    retireSegments(harness);
    harness.reopen();
    expect(factsOf(harness, ids)).toEqual(expectedFacts(WITHOUT_ORIGIN));
  });

  it('marks an own option that the previous release would take for a default, even if the job has no extras', () => {
    const { harness } = besidePrevious();
    const [id] = harness.enqueue({ shape: { ...SHAPE, maxAttempts: 5, levels: 0b11_00_01_00 } });
    expect(harness.storedText()).toContain('holdfast-options');
    harness.reopen();
    expect(harness.claim()).toMatchObject([{ id, extras: {}, shape: { levels: 0b11_00_01_00 } }]);
    expect(harness.job(id!)).not.toHaveProperty('headers');
  });

  it('puts an error in the same group as a log with the bit, before and after a restart', () => {
    const { previous, harness } = besidePrevious();
    addJobsWithFacts(harness);
    const [group] = deadGroupsOf(harness);
    previous.isAlive = false;
    harness.advance(1000);
    addJobsWithFacts(harness, 'later');
    expect(deadGroupsOf(harness)).toEqual([{ ...group, count: 4 }]);
    harness.reopen();
    expect(deadGroupsOf(harness)).toEqual([{ ...group, count: 4 }]);
  });
});

it('stores nothing for the previous release once the bit is set', () => {
  const harness = new EngineHarness();
  expect(factsOf(harness, addJobsWithFacts(harness))).toEqual(expectedFacts());
  expect(harness.storedText()).not.toMatch(/holdfast-|in the step/);
});
