import { errorKind } from '@holdfast/contract/rules';
import { expect, it } from 'vitest';
import { Redaction } from './redaction.js';

const redaction = new Redaction({ path: '/admin' });
const inside = JSON.stringify({ id: 7, token: 'abc-secret', note: 'kept' });

it.each([
  ['a value', 'password=abc-secret is wrong'],
  ['JSON', `The receiver answered ${inside}`],
  ['JSON within JSON', `The receiver answered ${JSON.stringify({ body: inside })}`],
  ['JSON within JSON within JSON', `Sent ${JSON.stringify({ log: JSON.stringify({ body: inside }) })}`],
  ['a URL without a user', 'redis://:abc-secret@cache:6379 is wrong'],
  ['JSON that is cut off', 'The receiver answered {"token":"abc-secret'],
  ['a value that is cut off', "Sent { password: 'abc-secret"],
  ['a value with a quote in it', JSON.stringify({ password: 'a"abc-secret', note: 'kept' })],
  ['the second of two cookies', 'cookie: theme=dark; sid=abc-secret, accept: json'],
  ['a header', 'authorization: Bearer abc-secret, accept: json'],
  ['a header of another scheme', 'authorization: Token abc-secret, accept: json'],
  ['a name that goes on after the word', 'SECRET_KEY=abc-secret is wrong'],
  ['a list', "{ 'set-cookie': [ 'theme=dark', 'sid=abc-secret' ], note: 'kept' }"],
  ['an object', JSON.stringify({ credentials: { user: 'ada', key: 'abc-secret' }, note: 'kept' })],
  ['a value that begins with brackets', 'password={noop}abc-secret is wrong'],
  ['a key behind another', "Invalid credentials: db.password='abc-secret' is wrong"],
  ['a Map', "Map(2) { 'x-api-key' => 'abc-secret', 'note' => 'kept' }"],
  ...['cardNumber', 'cvv', 'pwd', 'passcode', 'sessionId', 'passwordHash'].map((key) => [
    `JSON with the key ${key}`,
    JSON.stringify({ [key]: 'abc-secret', note: 'kept' }),
  ]),
])('takes a secret out of %s in a running text, and nothing else', (_, text) => {
  const shown = redaction.text(text);
  expect(shown).not.toContain('abc-secret');
  expect(shown).toContain('[redacted]');
  for (const kept of ['note', 'kept', 'is wrong', 'accept']) expect(shown.includes(kept)).toBe(text.includes(kept));
});

it.each(['TokenExpiredError: jwt expired', 'at sign (/app/token-service.js:12:3)', 'bypass: on, author: Ada'])(
  'leaves "%s" as it is',
  (text) => expect(redaction.text(text)).toBe(text),
);

function messageOfGroup(message: string): string {
  const counts = { count: 1, queues: [], names: [], firstDeadAtMs: 0, lastDeadAtMs: 0, samples: [] };
  return redaction.group({ ...errorKind({ class: 'Error', message }), ...counts }).message;
}

it.each([
  ['an apostrophe', "can't log in with password='abc-secret'"],
  ['a number in it', 'refused Bearer x1abc-secret'],
  ['JSON within JSON', `Sent ${JSON.stringify({ body: inside })}`],
  ['a cut in it', JSON.stringify({ token: 'abc-secret'.repeat(60) })],
])('shows no secret in the message of a group, where placeholders meet %s', (_, message) => {
  expect(messageOfGroup(message)).not.toContain('abc-secret');
});

it('leaves the placeholders of a group alone', () => {
  const message = `no "a"."b" in ('c', 'd') of {"e":"f"} after 3 tries`;
  expect(messageOfGroup(message)).toBe('no <text>.<text> in (<text>, <text>) of {<text>:<text>} after <number> tries');
});

it('takes no long time over a text that almost holds secrets', () => {
  const texts = [`token${'\\'.repeat(100_000)}`, 'token:"'.repeat(20_000), `token\\"${' '.repeat(100_000)}`];
  texts.push('token'.repeat(20_000), 'token:['.repeat(20_000));
  for (const text of texts) expect(typeof redaction.text(text)).toBe('string');
}, 2000);
