import { expect, it } from 'vitest';
import { readOptions } from './options.js';

const KINDS = { migrate: 'flag', connectionsMax: 'number', pollMs: 'number', callTimeoutMs: 'number', schema: 'other' };

function read(given: object) {
  const warnings: string[] = [];
  return { options: readOptions('the store', given, KINDS, { warn: (line) => warnings.push(line) }), warnings };
}

it.each([
  ...[false, 'false', 'FALSE', 'false\r', '0', 0, 'no', 'off', ''].map((value) => [value, false]),
  ...[true, 'true', 'True', '1', 1, 'yes', 'on'].map((value) => [value, true]),
  [null, undefined],
])('reads the flag %j as %j', (value, migrate) => {
  expect(read({ migrate: value })).toEqual({ options: { migrate }, warnings: [] });
});

it('keeps reading any other text as true, with a warning', () => {
  expect(read({ migrate: 'always' })).toEqual({
    options: { migrate: true },
    warnings: ["migrate must be a boolean, but received 'always'. It is read as true."],
  });
});

it('converts decimal numbers, and leaves other text to validation', () => {
  const given = { connectionsMax: '20', pollMs: '', callTimeoutMs: '5s', schema: '1' };
  expect(read(given).options).toEqual({ ...given, connectionsMax: 20 });
});

it('reads inherited options', () => {
  expect(read(Object.create({ migrate: 'false' })).options).toEqual({ migrate: false });
});

it.each([
  ['migarte', 'Did you mean "migrate"?'],
  ['POLL_MS', 'Did you mean "pollMs"?'],
  ['maxConnections', 'Did you mean "connectionsMax"?'],
  ['callTimeout', 'Did you mean "callTimeoutMs"?'],
  ['idleMs', 'The options are migrate, connectionsMax, pollMs, callTimeoutMs, schema.'],
])('warns about the unknown option %s', (name, advice) => {
  expect(read({ [name]: 'secret' }).warnings).toEqual([`Unknown option "${name}" of the store is ignored. ${advice}`]);
});
