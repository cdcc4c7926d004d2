import { expect, it } from 'vitest';
import { jobsText } from './jobs-text.js';

it('puts the job count in the right place in each action label', () => {
  expect(jobsText.actionLabel('redrive', 1)).toBe('Retry 1 job');
  expect(jobsText.actionLabel('runNow', 2)).toBe('Run 2 jobs now');
  expect(jobsText.actionLabel('reprioritise', 2_000)).toBe('Change priority of 2,000 jobs');
});
