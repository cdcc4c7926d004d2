import { expect, it } from 'vitest';
import { richCodec } from '../../codecs/rich-codec.js';
import { exampleJob } from './example-job.js';
import { Redaction } from './redaction.js';

const SECRET = 'k7Vqm2Xw9Lp4Rt8Zb3Nc';

function shown(payload: string, options = {}) {
  return new Redaction(options).job(exampleJob({ queue: 'mail', name: 'send', payload }, 0)).job.payload;
}

it.each([
  'Open https://example.org/reset?token=§&lang=de today.',
  '<a href="https://example.org/?a=1&amp;code=§">Log in</a>',
  'https://example.org/#access_token=§',
  'https://example.org/a.pdf?X-Amz-Expires=60&X-Amz-Signature=§',
  'https://example.org/login?next=%2Freset%3Ftoken%3D§&lang=de',
  'https://example.org/reset-password/§?lang=de',
  'https://example.org/reset-password?t=§',
  'https://example.org/lo/reset?lang=de&ticket=§&a=1',
  'https://example.org/password_resets/§/edit',
  'https://example.org/forgot-password/§',
  'https://example.org/set-password/§',
  'https://example.org/password-change?hash=§',
  'https://hooks.example.org/services/T01/B02/§',
  'postgres://app:§@db/shop',
  'Send Bearer § with it',
  'send bearer §',
  'Basic §',
  'Hello,\nyour password: §\nRegards',
  '-----BEGIN RSA PRIVATE KEY-----§-----END RSA PRIVATE KEY-----',
])('hides only the secret in %j', (template) => {
  const [text, expected] = [template.replace('§', SECRET), template.replace('§', '[redacted]')];
  expect(shown(JSON.stringify({ lines: [text] }))).toBe(JSON.stringify({ lines: [expected] }));
  expect(new Redaction({}).text(text)).toBe(expected);
  expect(shown(JSON.stringify(text), { redactByDefault: false })).toContain(SECRET);
});

it.each([
  ['escapes', String.raw`"https:\/\/example.org\/?a=1\u0026sig\u003d${SECRET}"`],
  ['a key', `{"https://example.org/?sig=${SECRET}":200}`],
  ['nested JSON', JSON.stringify({ body: JSON.stringify({ token: SECRET }) })],
  ['a JSON Web Token', `"Use eyJhbGciOiJIUzI1NiJ9.e30.${SECRET}."`],
  ['a URL object', richCodec.encode({ link: new URL(`https://example.org/?token=${SECRET}`) }, 'payload')],
])('hides a secret in %s', (_, payload) => expect(shown(payload)).not.toContain(SECRET));

it.each([
  'Your Basic subscription renews at 10:30.',
  '<b>Basic plan</b>',
  'Bearer authentication is required of the bearer personally.',
  'Forgot your password: click the button below.',
  'Our best cookie: chocolate and hazelnut',
  'Secretary: Ada',
  'https://example.org/search?q=token&code=DE&key=name&zipcode=1234567',
  'https://example.org/reset/how-to-start-again-in-2026',
  'https://example.org/forgot-password?utm_campaign=winter_newsletter_2026',
  `https://example.org/orders/${SECRET}`,
])('leaves %j unchanged', (text) => expect(shown(JSON.stringify({ text }))).toBe(JSON.stringify({ text })));

// A pattern that takes quadratic time would not finish.
it.each(['eyJ', 'eyJa.', '?a', 'http://', 'reset', 'a-', '/a', 'token=', 'token: a b ', 'Bearer ', 'cookie:a;', '%3F'])(
  'finds a secret after a megabyte of %j',
  (part) => {
    const text = `https://example.org/reset/${part.repeat(2 ** 20 / part.length)} and ?sig=${SECRET}`;
    expect(shown(JSON.stringify(text)).slice(-16)).toBe('?sig=[redacted]"');
  },
);
