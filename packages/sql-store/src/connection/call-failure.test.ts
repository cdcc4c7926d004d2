import { expect, it } from 'vitest';
import { callFailure, type DriverErrors, type Phase } from './call-failure.js';

const LOST = new Error('The connection was reset.');
const INVALID = new Error('The statement is invalid.');
const ERRORS: DriverErrors = {
  isRepeatable: () => false,
  isRefusal: (error) => error === INVALID,
  isDiskFull: () => false,
  detailOf: String,
};

const outcomeOf = (error: Error, phase: Phase) => callFailure(error, phase, 'shop', ERRORS).outcome;

it('reports a rejection if nothing can have been stored', () => {
  expect(outcomeOf(LOST, 'unsent')).toBe('rejected');
  expect(outcomeOf(LOST, 'open')).toBe('rejected');
  expect(outcomeOf(INVALID, 'sent')).toBe('rejected');
});

it('reports an unknown outcome once a write may have been committed', () => {
  expect(outcomeOf(LOST, 'sent')).toBe('unknown');
  expect(outcomeOf(LOST, 'committing')).toBe('unknown');
});
