import { describe, expect, it } from 'vitest';
import { type JsonNode, readJson } from './json-tree.js';

/** Serialises a tree without whitespace. */
function write(node: JsonNode | undefined): string | undefined {
  if (node === undefined) return undefined;
  if (node.kind === 'object') return `{${node.entries.map(({ key, value }) => `${key}:${write(value)}`).join(',')}}`;
  return node.kind === 'array' ? `[${node.items.map(write).join(',')}]` : node.literal;
}

describe('readJson preserves the source text', () => {
  const texts = [
    ['integers beyond 2^53', '{"id":1970670598291982290}'],
    ['numbers beyond any double', '[1e400,-1e-400]'],
    ['minus zero and trailing zeros', '[-0,1.10,0.0,1E+2]'],
    ['duplicate keys, each with its value', '{"a":1,"a":2,"__proto__":3}'],
    ['escapes as escapes', '"\\u202e\\n\\/\\ud800"'],
    ['markup as text', '{"<script>":"</script><img src=x onerror=alert(1)>"}'],
    ['raw bidi characters', '"\u202emoc.evil"'],
    ['empty containers', '{"a":{},"b":[],"":""}'],
    ['a lone literal', 'null'],
  ] as const;

  it.each(texts)('%s', (_what, text) => {
    expect(write(readJson(text))).toBe(text);
  });

  it('except for whitespace between tokens', () => {
    expect(write(readJson(' { "a" :\n[ 1 ,\t2 ] } \r\n'))).toBe('{"a":[1,2]}');
  });
});

describe('readJson rejects what JSON.parse rejects', () => {
  const texts = [
    '',
    ' ',
    '{',
    '[1,]',
    '{"a":1,}',
    '{a:1}',
    "'a'",
    '01',
    '1.',
    '+1',
    '.5',
    'NaN',
    'tru',
    '"a',
    '"\n"',
    '"\\x"',
    '[1 2]',
    '{"a" 1}',
    '1 2',
    '{"a":1}}',
    ']',
  ];

  it.each(texts)('%j', (text) => {
    expect(() => JSON.parse(text)).toThrow();
    expect(readJson(text)).toBeUndefined();
  });
});

it('rejects very deep nesting without overflowing the stack', () => {
  expect(readJson('['.repeat(100_000))).toBeUndefined();
  expect(readJson(`${'['.repeat(90)}${']'.repeat(90)}`)).toBeDefined();
});

it('parses a string of several megabytes', () => {
  const text = JSON.stringify('x\n'.repeat(2_000_000));
  expect(readJson(text)).toEqual({ kind: 'string', literal: text });
});

it('shows dates and BigInts of the default codec without their type marker', () => {
  const json = String.raw`["2026-01-31T12:00:00.000\u005a", "4\u0032", "\\u005a \u0022"]`;
  const literals = ['"2026-01-31T12:00:00.000Z"', '"42"', String.raw`"\\u005a \u0022"`];
  expect(readJson(json)).toEqual({ kind: 'array', items: literals.map((literal) => ({ kind: 'string', literal })) });
});
