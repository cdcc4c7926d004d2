import type { JobDetail } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { richCodec } from '../../codecs/rich-codec.js';
import { Redaction } from './redaction.js';

const SECRET = 'hunter2';

function shown(payload: string, redactPaths: string[] = []) {
  const given: Partial<JobDetail> = { payload, attemptLog: [] };
  const { job, payloadRedacted } = new Redaction({ redactPaths }).job(given as JobDetail);
  return { text: job.payload, payloadRedacted };
}

function containingItself(): object {
  const secret: Record<string, unknown> = { value: SECRET };
  secret.self = secret;
  return { secret };
}

describe('a richCodec payload', () => {
  it.each([
    ['under a key', { password: SECRET }, []],
    ['nested under a key', { credentials: { list: [new Set([SECRET])] } }, []],
    ['in a Map', { headers: new Map([['authorization', SECRET]]) }, []],
    ['in an object without a prototype', Object.assign(Object.create(null), { token: SECRET }), []],
    ['in a URL', { secret: new URL(`https://example.org/${SECRET}`) }, []],
    ['in a cyclic value', containingItself(), []],
    ['at a path', { user: { email: SECRET } }, ['user.email']],
    ['at a path that ends in an array', { cards: [SECRET] }, ['cards.*']],
  ])('hides a secret %s and keeps the rest', (_, value, paths) => {
    const { text, payloadRedacted } = shown(richCodec.encode({ note: 'kept', value }, 'payload') as string, paths);
    expect(text).not.toContain(SECRET);
    expect(text).toContain('kept');
    expect(payloadRedacted).toBe(true);
  });

  it('is hidden entirely by a path without a literal key', () => {
    expect(shown(richCodec.encode([SECRET], 'payload') as string, ['0']).text).not.toContain(SECRET);
  });

  it('is unchanged if it has no secret', () => {
    const text = richCodec.encode({ at: new Date(0), cents: 5n }, 'payload') as string;
    expect(shown(text)).toEqual({ text, payloadRedacted: false });
  });

  it('cannot be searched by array index', () => {
    expect(new Redaction({}).hides('3')).toBe(true);
    expect(new Redaction({ redactByDefault: false }).hides('3')).toBe(false);
  });
});

it('treats an ordinary JSON array as JSON', () => {
  expect(shown('[{"pin": "1"}, "kept"]').text).toBe('[{"pin": "[redacted]"}, "kept"]');
});
