import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { JOB_STATES } from './job.js';
import { JOB_EVENTS, LIFECYCLE } from './job-lifecycle.js';

const page = readFileSync(new URL('../../../docs/reference/job-lifecycle.md', import.meta.url), 'utf8');

/** Returns the cells of the row in the page's transition table that starts with `heading`. */
function rowOf(heading: string): string[] {
  const row = page.split('\n').find((line) => line.startsWith(`| ${heading} |`)) ?? '';
  return row.split('|').map((cell) => cell.trim());
}

describe('the job lifecycle', () => {
  for (const state of JOB_STATES) {
    for (const event of JOB_EVENTS) {
      it(`matches the documented transition for ${event} in state ${state}`, () => {
        const documented = rowOf(event)[rowOf('Event').indexOf(state)];
        expect(documented === '–' ? 'refused' : documented).toBe(LIFECYCLE[state][event]);
      });
    }
  }

  it('allows only removal of a completed or cancelled job', () => {
    for (const state of ['completed', 'cancelled'] as const) {
      const others = JOB_EVENTS.filter((event) => event !== 'remove');
      expect(others.map((event) => LIFECYCLE[state][event])).toEqual(others.map(() => 'refused'));
    }
  });

  it('allows removal in every state except leased', () => {
    expect(JOB_STATES.filter((state) => LIFECYCLE[state].remove !== 'forgotten')).toEqual(['leased']);
  });

  it('allows a claim only of a ready job', () => {
    expect(JOB_STATES.filter((state) => LIFECYCLE[state].claim === 'leased')).toEqual(['ready']);
  });
});
