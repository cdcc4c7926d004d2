import { expect, it } from 'vitest';
import { checkOptions, readOptions } from './options.js';
import { optionsFor } from './subject.js';

const KINDS = { migrate: 'flag', connectionsMax: 'number', pollMs: 'number', callTimeoutMs: 'number', schema: 'other' };
const STORE = optionsFor('Store');

function read(given: object) {
  const warnings: string[] = [];
  return { options: readOptions(STORE, given, KINDS, { warn: (line) => warnings.push(line) }), warnings };
}

it.each([
  ...[false, 'false', 'FALSE', 'false\r', '0', 0, 'no', 'off', ''].map((value) => [value, false]),
  ...[true, 'true', 'True', '1', 1, 'yes', 'on'].map((value) => [value, true]),
  [null, undefined],
])('reads the flag %j as %j', (value, migrate) => {
  expect(read({ migrate: value })).toEqual({ options: { migrate }, warnings: [] });
});

it.each(['always', 2, {}, []])('rejects %j as a flag', (migrate) => {
  expect(() => read({ migrate })).toThrow(/^Store: migrate must be a boolean, but received /);
});

it('converts decimal numbers, and leaves other text to validation', () => {
  const given = { connectionsMax: '20', pollMs: '', callTimeoutMs: '5s', schema: '1' };
  expect(read(given).options).toEqual({ ...given, connectionsMax: 20 });
});

it('reads inherited options', () => {
  expect(read(Object.create({ migrate: 'false' })).options).toEqual({ migrate: false });
});

it.each([
  ['migarte', '(did you mean migrate?)'],
  ['POLL_MS', '(did you mean pollMs?)'],
  ['transaction', 'is unknown'],
])('rejects the mistaken option %s, without quoting its value', (name, advice) => {
  expect(() => read({ [name]: 'secret' })).toThrow(advice);
  expect(() => read({ [name]: 'secret' })).not.toThrow('secret');
  expect(read({ [name]: undefined }).warnings).toEqual([]);
});

it.each([
  ['maxConnections', 'Did you mean "connectionsMax"?'],
  ['callTimeout', 'Did you mean "callTimeoutMs"?'],
  ['schemas', 'Did you mean "schema"?'],
  ['attempts', 'The options are migrate, connectionsMax, pollMs, callTimeoutMs, schema.'],
])('only warns of %s, which may belong to the rest of a configuration', (name, advice) => {
  const { warnings } = read({ schema: 'jobs', [name]: 'secret' });
  expect(warnings).toEqual([`Store: option ${name} is unknown, and is ignored. ${advice}`]);
});

it.each([
  ['leaseMs', 'limiter', 'url'],
  ['defaults', 'attempts', 'prefix'],
])("beside %s, rejects BullMQ's %s but not its %s", (known, governing, common) => {
  const warnings: string[] = [];
  const check = (name: string) => checkOptions(STORE, { [name]: 1 }, [known], { warn: (line) => warnings.push(line) });
  expect(() => check(governing)).toThrow(`option ${governing} is unknown (use `);
  check(common);
  expect(warnings).toEqual([expect.stringContaining(`option ${common} is unknown, and is ignored (use `)]);
});

it('rejects every unknown name without a logger, and a value that breaks its rule', () => {
  const rules = { size: { allowed: 'a number', accepts: Number.isFinite } };
  expect(() => checkOptions(STORE, { url: undefined }, rules)).toThrow('option url is unknown');
  expect(() => checkOptions(STORE, { size: 'big' }, rules)).toThrow(
    "Store: size must be a number, but received 'big'.",
  );
  expect(() => checkOptions(STORE, { size: undefined }, rules)).not.toThrow();
});

it.each([{ edition: 2027 }, { edition: undefined }, { includeDeprecated: false }])('accepts a leftover %j', (given) => {
  expect(read(given)).toEqual({ options: {}, warnings: [] });
  expect(() => checkOptions(STORE, given, [])).not.toThrow();
});

it('rejects another edition, except as a word in a configuration', () => {
  expect(() => checkOptions(STORE, { edition: 2026 }, [])).toThrow('option edition is not supported. Remove it');
  expect(read({ edition: 'enterprise' }).warnings).toEqual([expect.stringContaining('edition is unknown')]);
});

it.each([
  ['includeDeprecated', true, 'Remove it'],
  ['lookEveryMs', 100, 'Use pollIntervalMs.'],
  ['retryRefusedEveryMs', 100, 'Use retryRejectedEveryMs.'],
])('rejects %s: %j, which would otherwise be ignored', (name, value, advice) => {
  expect(() => read({ [name]: value })).toThrow(`Store: option ${name} is not supported. ${advice}`);
});
