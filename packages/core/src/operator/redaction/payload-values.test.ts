import { expect, it } from 'vitest';
import { richCodec } from '../../codecs/rich-codec.js';
import { payloadValues } from './payload-values.js';
import { Redaction } from './redaction.js';

it.each([
  [
    '{"id": 12345678901234567890, "a": {"b": [1.10, {}, {"c": "x\\"y"}]}, "d": null}',
    ['id=12345678901234567890', 'a.b.0=1.10', 'a.b.2.c=x"y', 'd=null'],
  ],
  ['["a:", "b\\n c"]', ['0=a:', '1=b c']],
  ['7', ['=7']],
  ['{not json', ['={not json']],
  ['{}', []],
  ['[{"count":1},{"count":0}]', ['0.count=1', '1.count=0']],
  ['[{"count":1},"a","b"]', ['0.count=1', '1=a', '2=b']],
  ['[["a","b"]]', ['0.0=a', '0.1=b']],
])('lists the values of %s', (payload, expected) => {
  // A queue can hold JSON from before it got richCodec.
  for (const isRich of [false, true])
    expect(payloadValues(payload, {}, isRich).map(({ path, text }) => `${path}=${text}`)).toEqual(expected);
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

function richValues(value: unknown, filter = {}): string {
  const stored = { payload: richCodec.encode(value, 'payload'), attemptLog: [] };
  const { payload } = new Redaction({ redactPaths: ['user.email'] }).job(stored).job;
  return payloadValues(payload, filter, true)
    .map(({ path, text }) => `${path}=${text}`)
    .join(' ');
}

const shared = { code: 'hunter2' };
const cyclic = { id: 7, secret: { shared } };
Object.assign(cyclic, { self: cyclic });

it.each([
  ['orderId=420017 total=99 paid=99', { orderId: 420017, total: 99, paid: 99 }],
  ['at=1970-01-01T00:00:00.000Z cents=5 a=undefined b=NaN', { at: new Date(0), cents: 5n, a: undefined, b: NaN }],
  ['a=undefined b.c=NaN', { a: undefined, b: { c: NaN } }],
  ['map.a.0=x map.7=null', { map: new Map().set('a', new Set('x')).set(7, null) }],
  ['0.key.id=4 0.value=x', new Map([[{ id: 4 }, 'x']])],
  ['a.1=x b.900=y', { a: Object.assign([], { 1: 'x' }), b: Object.assign([], { 900: 'y' }) }],
  ['file=[binary] pattern=/a/i', { file: new Uint8Array(9).subarray(2, 8), pattern: /a/i }],
  ['id=7 token=[redacted]', Object.assign(Object.create(null), { id: 7, token: 'hunter2' })],
  ['id=7 token=[redacted]', new Map().set('id', 7).set('token', shared)],
  ['user.email=[redacted] user.id=7', { user: { email: 'ada@example.org', id: 7 } }],
  ['copy=[redacted] text=[redacted] secret=[redacted]', { copy: shared, text: shared.code, secret: shared }],
  ['id=7 secret=[redacted] self=[repeated]', cyclic],
  ['link=https://example.org/?token=[redacted]', { link: new URL('https://example.org/?token=hunter2') }],
])('lists a richCodec payload as %s', (expected, value) => {
  expect(richValues(value)).toBe(expected);
});

it('searches a richCodec payload without expanding its shared references, or revealing a late secret', () => {
  const tree = Array.from({ length: 60 }).reduce((part) => [part, part], 1);
  const values = richValues({ copy: 'hunter2', tree, name: 'Hunt', password: 'hunter2' }, { text: 'hunt' });
  expect(values).toMatch(/^name=Hunt copy=\[redacted\] /);
});
