import { mustBe } from '@holdfast/contract/internal';

/** What is wrong with one line, as a sentence for the user. */
export class LineError extends Error {}

export function invalidField(field: string, received: unknown, expected: string): LineError {
  return new LineError(`${field} ${mustBe(expected, received)}.`);
}
