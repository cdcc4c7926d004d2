import { expect, it } from 'vitest';
import { detailsText, readStoredError } from './error-details.js';

const TEXTS = { class: 'Error', message: 'No.', stack: 'Error: No.\nerror codes: status 503' };

it.each([{}, { origin: 'handler', steps: ['pay'], later: { key: 1 } }] as const)(
  'reads an error that was stored with the details %j, and not its stack',
  (details) => {
    const error = { ...TEXTS, ...details };
    expect(readStoredError(TEXTS, detailsText(error))).toStrictEqual(error);
  },
);

it.each([null, undefined])('reads an error whose details are %s as one of an earlier release', (details) => {
  expect(readStoredError(TEXTS, details)).toStrictEqual({ ...TEXTS, stack: 'Error: No.', status: 503 });
});
