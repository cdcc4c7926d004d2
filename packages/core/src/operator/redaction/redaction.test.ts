import { errorKind } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { Redaction } from './redaction.js';

const redaction = new Redaction({});
const inside = JSON.stringify({ id: 7, token: 'abc-secret', note: 'kept' });

it.each([
  ['a value', 'password=abc-secret is wrong'],
  ['JSON', `The receiver answered ${inside}`],
  ['JSON within JSON', `The receiver answered ${JSON.stringify({ body: inside })}`],
  ['JSON within JSON within JSON', `Sent ${JSON.stringify({ log: JSON.stringify({ body: inside }) })}`],
  ['a URL without a user', 'redis://:abc-secret@cache:6379 is wrong'],
  ['truncated JSON', 'The receiver answered {"token":"abc-secret'],
  ['a truncated value', "Sent { password: 'abc-secret"],
  ['a value with a quote in it', JSON.stringify({ password: 'a"abc-secret', note: 'kept' })],
  ['the second of two cookies', 'cookie: theme=dark; sid=abc-secret, accept: json'],
  ['a header', 'authorization: Bearer abc-secret, accept: json'],
  ['a header with another auth scheme', 'authorization: Token abc-secret, accept: json'],
  ['a key with a suffix', 'SECRET_KEY=abc-secret is wrong'],
  ['a list', "{ 'set-cookie': [ 'theme=dark', 'sid=abc-secret' ], note: 'kept' }"],
  ['an object', JSON.stringify({ credentials: { user: 'ada', key: 'abc-secret' }, note: 'kept' })],
  ['an object with a nested object', JSON.stringify({ secret: { user: { id: 7 }, key: 'abc-secret' }, note: 'kept' })],
  ['an object with a bracket in a string', JSON.stringify({ secret: { key: 'a} abc-secret' }, note: 'kept' })],
  ['nested arrays', JSON.stringify({ cookies: [['theme'], ['sid', 'abc-secret']], note: 'kept' })],
  ['a truncated object', "credentials: {\n  user: { id: 7 },\n  key: 'abc-secret"],
  ['an object truncated after a stack trace', "secret: { cause: Error\n    at f (/a.js:1:2)\n  key: 'abc-secret"],
  ['a URL whose password begins like a port', 'https://token:8080/abc-secret@example.org is wrong'],
  ['the query of a host with a port', 'http://auth:8080/login?token=abc-secret is wrong'],
  ['a URL whose host has a port', 'http://ada:abc-secret@auth:8080 is wrong'],
  ['a value that begins with brackets', 'password={noop}abc-secret is wrong'],
  ['chained keys', "Invalid credentials: db.password='abc-secret' is wrong"],
  ['a Map', "Map(2) { 'x-api-key' => 'abc-secret', 'note' => 'kept' }"],
  ...['cardNumber', 'cvv', 'pwd', 'passcode', 'sessionId', 'passwordHash'].map((key) => [
    `JSON with the key ${key}`,
    JSON.stringify({ [key]: 'abc-secret', note: 'kept' }),
  ]),
])('hides only the secret in free text with %s', (_, text) => {
  const shown = redaction.text(text);
  expect(shown).not.toContain('abc-secret');
  expect(shown).toContain('[redacted]');
  for (const kept of ['note', 'kept', 'is wrong', 'accept']) expect(shown.includes(kept)).toBe(text.includes(kept));
});

it.each(['TokenExpiredError: jwt expired', 'at sign (/app/token-service.js:12:3)', 'bypass: on, author: Ada'])(
  'leaves "%s" unchanged',
  (text) => expect(redaction.text(text)).toBe(text),
);

it.each([
  'POST http://auth:8080/login answered 503',
  'No answer from "https://token-service:443".',
  'connect ECONNREFUSED auth:8080',
  'getaddrinfo ENOTFOUND shop-auth:8080, twice',
])('leaves the port in "%s"', (text) => expect(redaction.text(text)).toBe(text));

it.each(['pin:8080', 'refused auth:8080', '//pin:8080', 'http://auth:808080', 'http://auth:8080x'])(
  'hides a number that may not be a port in "%s"',
  (text) => expect(redaction.text(text)).not.toContain('8080'),
);

it('keeps the stack frames after an unclosed bracket', () => {
  const frames =
    '\n    at JSON.parse (<anonymous>)\n    at Reader.read [as next] (/app/read.js:12:3)\n    at /app/main.js:1:1';
  expect(redaction.text(`SyntaxError: Unexpected token: { in line 3${frames}`)).toBe(
    `SyntaxError: Unexpected token: [redacted]${frames}`,
  );
});

function messageOfGroup(message: string): string {
  const counts = { count: 1, queues: [], names: [], firstDeadAtMs: 0, lastDeadAtMs: 0, samples: [] };
  return redaction.group({ ...errorKind({ class: 'Error', message }), ...counts }).message;
}

it.each([
  ['an apostrophe', "can't log in with password='abc-secret'"],
  ['apostrophes in the secret', "refused password=x'y'abc-secret"],
  ['an encoded link between apostrophes', "can't open ?next=%2Fr%3Ftoken%3Dabc-secret for Ada's account"],
  ['a private key between apostrophes', "can't read -----BEGIN PRIVATE KEY-----1abc-secret for Ada's account"],
  ['a number in the key', 'refused token2=abc-secret'],
  ['a quote in a quoted secret', `'x'in password="a' abc-secret"`],
  ['Chinese in a link', 'GET https://example.org/?code=x1密abc-secret failed'],
  ['Chinese after an address', '拒绝%26otp%3Da@example.org密abc-secret'],
  ['an id before an encoded value', '?next=%3Ftoken%3DQXgLpwZrKdTbvmQXgLpwZr.abc-secret'],
  ['a key after the label of an id', 'request id O6C9ZK2GBJhaXv7F1J98pin=abc-secret'],
  ['an id in a private key', '-----BEGIN PRIVATE KEY-----QXgLpwZrKdTbvmQXgLpwZr abc-secret'],
  ['a quoted key', 'rejected "password": abc-secret'],
  ['a number in a query', 'GET /login?code=x1abc-secret failed'],
  ['a number in a path', 'GET https://example.org/reset/X1abc-secret-Yz2Qw failed'],
  ['a JSON Web Token', 'rejected eyJhbGciOiJIUzI1NiJ9.e30.x1y-abc-secret'],
  ['a token that starts like an id', 'rejected eyJhbGciOiJIUzI1NiJ9x.e30.abc-secret'],
  ['an id in the key', 'token_QXgLpwZrKdTbvm=abc-secret'],
  ['a key that looks like an id', 'x_QXgLpwZrTokenKdTbvm=abc-secret'],
  ['an id in a second key', 'credentials: cus_QXgLpwZrKdTbvm.password: abc-secret'],
  ['a number', 'refused Bearer x1abc-secret'],
  ['JSON within JSON', `Sent ${JSON.stringify({ body: inside })}`],
  ['truncation', JSON.stringify({ token: 'abc-secret'.repeat(60) })],
])('hides the secret in a group message that has placeholders and %s', (_, message) => {
  expect(messageOfGroup(message)).not.toContain('abc-secret');
  // The rules of later fingerprints leave more text, so they must not apply to a message with a secret.
  expect(errorKind({ class: 'Error', message: `Ada's job can't run: ${message}` }).fingerprint).toMatch(/^[12]-/);
});

it.each(['Bearer ', 'GET /login?code='])('hides a secret after %j that the placeholder of an id shortens', (start) => {
  expect(messageOfGroup(`${start}tz4a98xxat96iws9zmbrgj3a~ for cus_NffrFeUfNV2Hib`)).toBe(
    `${start}[redacted] for cus_<id>`,
  );
});

it.each(["Can't refresh the token for the customer's order", '发送给<address>失败：邮箱已满'])(
  'keeps the group message %s',
  (message) => expect(messageOfGroup(message.replace('<address>', 'li@example.com'))).toBe(message),
);

it('keeps the placeholders in a group message', () => {
  const message = `no "a"."b" in ('c', 'd') of {"e":"f"} after 3 tries`;
  expect(messageOfGroup(message)).toBe('no <text>.<text> in (<text>, <text>) of {<text>:<text>} after <number> tries');
});

it('stays fast on text with many near matches', () => {
  const texts = [`token${'\\'.repeat(100_000)}`, 'token:"'.repeat(20_000), `token\\"${' '.repeat(100_000)}`];
  texts.push('token'.repeat(20_000), 'token:['.repeat(20_000), '://auth:1/'.repeat(20_000));
  texts.push(`token:{${'\n    at f (/token:{.js:1:1)'.repeat(10_000)}`);
  for (const text of texts) expect(typeof redaction.text(text)).toBe('string');
}, 2000);

it('hides in the attempts what a function hides in lastError', () => {
  const error = { class: 'Error', message: 'No account for Ada', stack: 'Error: No account for Ada' };
  const redact = (job) => (job.lastError ? { ...job, lastError: { ...job.lastError, message: 'hidden' } } : job);
  const { job } = new Redaction({ redact }).job({ payload: '{}', attemptLog: [{ error }] });
  expect(job.attemptLog).toEqual([{ error: { class: 'Error', message: 'hidden' } }]);
});

it('hides a secret of the payload that an error or a log line quotes without its key', () => {
  const error = { class: 'Error', message: 'ada@example.org cannot use horse"battery', stack: 'Error: horse"battery' };
  const payload = JSON.stringify({ to: 'ada@example.org', password: 'horse"battery', pin: 'use' });
  const job = { payload, lastError: error, attemptLog: [{ error, lines: [{ text: error.message }] }] };
  expect(JSON.stringify(redaction.job(job))).not.toContain('battery');
  expect(redaction.stepError(job, error).message).toBe('ada@example.org cannot use [redacted]');
});

it.each([{ redact: (job) => job }, { redactPaths: ['patient'] }])('shows only labels stored with %o', (options) => {
  const [errorLabel, strict] = ['Error: No consent from Doe', new Redaction(options)];
  expect(strict.labelled(strict.labelToStore(errorLabel))).toEqual({ errorLabel });
  expect(strict.labelled(redaction.labelToStore(errorLabel))).toEqual({});
});
