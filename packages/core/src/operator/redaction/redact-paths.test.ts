import { expect, it } from 'vitest';
import { checkRedactPaths } from '../../codecs/redact-paths.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { Redaction } from './redaction.js';

const OPTION = 'redactPaths';
const ORDER = {
  user: { email: 'EMAIL', name: 'NAME', 'x.y': 'DOTTED', 'a,b': 'COMMA' },
  lines: [{ card: 'FIRST', sku: 'SKU' }, { card: 'SECOND' }],
};

/** The words in capitals that a path hides in a job with these fields. */
function hiddenBy(path: string, fields: object = { payload: JSON.stringify(ORDER) }): string[] {
  const job = { payload: '{}', attemptLog: [], ...fields };
  const shown = JSON.stringify(new Redaction({ redactPaths: [path] }).job(job).job);
  return JSON.stringify(job)
    .match(/[A-Z]{3,}/g)
    .filter((word) => !shown.includes(word));
}

it.each([
  ...['lines.*.card', 'lines[*].card', 'lines[].card', 'lines.[*].card', 'lines.card', '$.lines[*]["card"]']
    .concat('**.card', '$..card', 'payload.lines[*].card')
    .map((path) => [path, ['FIRST', 'SECOND']]),
  ...['lines.0.card', 'lines[0].card', '$.lines[0].card', 'payload.lines.0.card'].map((path) => [path, ['FIRST']]),
  ...['user.email', '$.user.email', '.user.email', 'payload.user.email', '$.payload.user.email', 'job.data.user.email']
    .concat('job.payload.user.email', 'user["email"]', "['user']['email']", 'user[email]', '*.email', ' user.email\n')
    .map((path) => [path, ['EMAIL']]),
  ['user["x.y"]', ['DOTTED']],
  ['user["a,b"]', ['COMMA']],
  ['lines[*]', ['FIRST', 'SKU', 'SECOND']],
  ['user.**', ['EMAIL', 'NAME', 'DOTTED', 'COMMA']],
  ...['email', '*.card', 'payload', 'data.user.email', '$set.user', 'first name', '', ' '].map((path) => [path, []]),
])('%j hides %j', (path, hidden) => {
  expect(hiddenBy(path)).toEqual(hidden);
  expect(() => checkRedactPaths(OPTION, [path])).not.toThrow();
});

it.each([
  ['payload.user.email', { payload: { user: { email: 'SECRET' } } }],
  ['$.id', { $: { id: 'SECRET' } }],
  ['user[email]', { 'user[email]': 'SECRET' }],
  ['a,b', { 'a,b': 'SECRET' }],
  [' id', { ' id': 'SECRET' }],
])('%j also hides the field with exactly those keys', (path, payload) => {
  expect(hiddenBy(path, { payload: JSON.stringify(payload) })).toEqual(['SECRET']);
});

it('applies a path that starts with "result" or "headers" only to that part of a job', () => {
  const job = { payload: '{"id":"PAYLOAD"}', result: '{"id":"RESULT"}', headers: { id: 'HEADER' } };
  expect(hiddenBy('result.id', job)).toEqual(['RESULT']);
  expect(hiddenBy('headers["id"]', job)).toEqual(['HEADER']);
  expect(hiddenBy('payload.id', job)).toEqual(['PAYLOAD', 'RESULT', 'HEADER']);
  expect(new Redaction({ redactPaths: ['result.id'] }).stepValue(undefined, 'load', job.result)).not.toContain(
    'RESULT',
  );
});

it.each(['lines[*].card', 'lines[*]["card"]', '$..card'])('%j applies to the output of richCodec', (path) => {
  expect(hiddenBy(path, { payload: richCodec.encode(ORDER) })).toEqual(['FIRST', 'SECOND']);
});

it.each(['lines[*].card', 'payload.lines', '$..card', 'lines.card'])('%j makes the field unsearchable', (path) => {
  const redaction = new Redaction({ redactPaths: [path] });
  expect([redaction.hides('lines.1.card'), redaction.hides('user.name')]).toEqual([true, false]);
});

it.each(
  [
    '$',
    'user.',
    'user...email',
    'user.e*',
    'user.email,user.name',
    'user.{email}',
    'user?.email',
    '/user/email',
  ].concat('lines[*.card', 'lines[0:2].card', 'lines[-1].card', 'lines[?(@.sku)].card', 'lines[*]card'),
)('rejects %j', (path) => {
  expect(() => checkRedactPaths(OPTION, ['user.email', path])).toThrow(`${JSON.stringify(path)}, which is not a valid`);
});
