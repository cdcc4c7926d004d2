import { expect, it } from 'vitest';
import { payloadValues } from './payload-values.js';

it.each([
  [
    '{"id": 12345678901234567890, "a": {"b": [1.10, {}, {"c": "x\\"y"}]}, "d": null}',
    ['id=12345678901234567890', 'a.b.0=1.10', 'a.b.2.c=x"y', 'd=null'],
  ],
  ['["a:", "b\\n c"]', ['0=a:', '1=b c']],
  ['7', ['=7']],
  ['{not json', ['={not json']],
  ['{}', []],
])('lists the values of %s', (payload, expected) => {
  expect(payloadValues(payload, {}).map(({ path, text }) => `${path}=${text}`)).toEqual(expected);
});

it('finds a match late in a long value of a long payload', () => {
  const payload = JSON.stringify({ lines: Array(50).fill(1), note: `${'😀'.repeat(300)} Zoë ${'y'.repeat(300)}` });
  const values = payloadValues(payload, { text: 'ZOË' });
  expect(values).toHaveLength(13);
  expect(values[0]).toEqual({ path: 'note', text: expect.stringMatching(/^…😀+ Zoë y+…$/u), isMatch: true });
  expect(payloadValues(payload, { payload: { path: 'lines.40', value: '1' } })[0]!.path).toBe('lines.40');
});

it('does not take a mask for a match', () => {
  expect(payloadValues('{"token":"[redacted]","colour":"red"}', { text: 'red' })[0]!.path).toBe('colour');
});
