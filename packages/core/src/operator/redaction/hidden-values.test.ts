import { describe, expect, it } from 'vitest';
import { richCodec } from '../../codecs/rich-codec.js';
import { Redaction, type RedactionOptions } from './redaction.js';

const PHRASE = `blue horse/42&co <"it's">`;
const LONG = Array.from({ length: 60 }, (_, index) => `part${index}`).join('');

function shown(payload: unknown, fields: object, options: RedactionOptions = {}) {
  return new Redaction(options).job({ payload: JSON.stringify(payload), attemptLog: [], ...fields }).job;
}

function errorOf(payload: unknown, message: string, options?: RedactionOptions): string | undefined {
  return shown(payload, { lastError: { class: 'Error', message } }, options).lastError?.message;
}

describe('a hidden value', () => {
  it.each([
    ['a number', { passcode: 48151623 }, '48151623'],
    ['a short string', { pin: 'Zq7x' }, 'Zq7x'],
    ['a long string', { secret: LONG }, LONG],
    ['a line', { secret: 'first line\n  second line' }, 'second line'],
    ['the token of a link', { link: 'https://shop.example/in?token=kqzvw-harbour' }, 'kqzvw-harbour'],
    ['a bearer token', { authorization: 'Bearer kqzvw-harbour' }, 'kqzvw-harbour'],
    [
      'one of 10,000',
      { tokens: Array.from({ length: 10_000 }, (_, index) => `device-${index}-kqzvw`) },
      'device-9876-kqzvw',
    ],
    ['two that overlap', { password: 'abcdefgh', secret: 'efghijkl' }, 'abcdefghijkl'],
    ['in a URL', { password: PHRASE }, encodeURIComponent(PHRASE)],
    ['in a form', { password: PHRASE }, 'blue+horse%2F42%26co+%3C%22it%27s%22%3E'],
    ['in JSON', { password: PHRASE }, JSON.stringify(PHRASE).slice(1, -1)],
    ['in HTML', { password: PHRASE }, 'blue horse/42&amp;co &lt;&quot;it&#39;s&quot;&gt;'],
    ['in SQL', { password: PHRASE }, PHRASE.replace("'", "''")],
    ['in base64', { password: 'harbour-kqzvw12' }, btoa('harbour-kqzvw12')],
    ['in hex', { password: PHRASE }, Buffer.from(PHRASE).toString('hex')],
    ['with a lone surrogate', { password: 'broken \ud800 text' }, 'broken \ud800 text'],
  ])('is found in an error: %s', (_, payload, quote) => {
    expect(errorOf(payload, `Rejected ${quote} today`)).toBe('Rejected [redacted] today');
  });

  it('hides the rest of a text that nearly matches many values at every position', () => {
    const tokens = Array.from({ length: 60 }, (_, index) => `${'a'.repeat(index + 4)}b`);
    expect(errorOf({ tokens }, `${'a'.repeat(5000)}b`)).toMatch(/^a{1,500}\[redacted\]$/);
  });

  it('stays hidden while a stream writes it', () => {
    const secret = LONG.slice(0, 100);
    const rules = new Redaction({}).stream({ payload: JSON.stringify({ secret }), attemptLog: [] });
    for (let length = 4; length <= secret.length; length++) {
      expect(rules.text(rules.unfinished(`Key ${secret.slice(0, length)}`))).toMatch(/^Key (\[redacted\]\w{0,3})?$/);
    }
  });

  it('is found in every text of the job', () => {
    const text = 'Tried 48151623 once';
    const error = { class: 'Error', message: text, stack: text, code: text, steps: [text] };
    const json = JSON.stringify({ note: text, echo: 48151623, 48151623: true });
    const attemptLog = [{ error, progress: json, lines: [{ text }] }];
    const fields = { result: json, progress: json, headers: { note: text }, lastError: error, attemptLog };
    const job = shown({ passcode: 48151623, sms: text }, fields);
    expect(JSON.stringify(job)).not.toContain('48151623');
    expect(JSON.parse(String(job.result))).toEqual({
      note: 'Tried [redacted] once',
      echo: '[redacted]',
      '[redacted]': true,
    });
  });

  it.each([
    ['a header', { headers: { 'x-api-key': 'kqzvw' } }, {}],
    ['the result', { result: '{"accessToken":"kqzvw"}' }, {}],
    ['a rich payload', { payload: richCodec.encode(new Map([['secret', 'kqzvw']])) }, {}],
    ['a path', { payload: '{"name":"kqzvw"}' }, { redactPaths: ['name'] }],
    ['a function', { payload: '{"name":"kqzvw"}' }, { redact: (job) => ({ ...job, payload: '{}' }) }],
  ])('may come from %s', (_, fields, options) => {
    const lastError = { class: 'Error', message: 'No kqzvw' };
    const job = { payload: '{}', attemptLog: [], lastError, ...fields };
    expect(new Redaction(options).job(job).job.lastError?.message).toBe('No [redacted]');
    expect(new Redaction(options).stepError(job, lastError).message).toBe('No [redacted]');
  });

  it.each([
    [{ password: 'blue horse' }, 'password=blue horse failed', 'password=[redacted] failed'],
    [{ tokenType: 'Bearer' }, 'Sent Bearer abcdefgh1', 'Sent [redacted] [redacted]'],
    [
      { pin: 4815 },
      '验证码4815已过期, 14815, 48150, a4815, q=%204815',
      '验证码[redacted]已过期, 14815, 48150, a4815, q=%20[redacted]',
    ],
    [{ secret: LONG }, `Failed (cause: ${LONG.slice(0, 150)})`, 'Failed (cause: [redacted])'],
  ])('of %j is hidden whole, beside the other rules (%#)', (payload, message, expected) => {
    expect(errorOf(payload, message)).toBe(expected);
  });

  it.each([
    [{ tokenVersion: 1 }, 'Attempt 1 of 5 at 10.0.0.1 failed, HTTP/1.1'],
    [{ auth: { mode: 'api', ttl: 500 } }, 'POST /api/orders gave 500'],
    [{ hasPassword: true, auth: 'no', secret: '' }, 'It is true that there is no such mailbox'],
    [{ pin: 'mail' }, 'The mailbox has no email'],
    [{ tenant: 'northwind', credentials: { account: 'northwind' } }, 'The tenant northwind is suspended'],
    [{ auth: { method: 'email' }, email: 'ada@example.org' }, 'The email bounced'],
    [{ maxTokens: 4096 }, 'The limit is 4096, with max_tokens=4096 and {"inputTokens":1234}'],
  ])('of %j leaves "%s" alone', (payload, message) => {
    expect(errorOf(payload, message)).toBe(message);
  });
});

describe('a count of tokens', () => {
  const usage = {
    maxTokens: 4096,
    total_tokens: 5678,
    tokenCount: 9012,
    smsToken: 771234,
    deviceTokens: [881234],
    tokens: '991234',
  };

  it.each([
    ['JSON', JSON.stringify(usage)],
    ['richCodec', richCodec.encode(usage)],
  ])('is shown in %s, unlike a token', (_, payload) => {
    expect(String(shown({}, { payload }).payload).match(/\d{4,}/g)).toEqual(['4096', '5678', '9012']);
  });

  it('is hidden by a path', () => {
    expect(shown({ maxTokens: 4096 }, {}, { redactPaths: ['maxTokens'] }).payload).toBe('{"maxTokens":"[redacted]"}');
  });
});
