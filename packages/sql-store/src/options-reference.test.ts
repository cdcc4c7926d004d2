import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkedSqlConnection, checkedSqlOptions } from './store-options.js';

const PAGE = readFileSync(new URL('../../../docs/reference/options.md', import.meta.url), 'utf8');
const SECTION = PAGE.slice(PAGE.indexOf('### SQL stores'), PAGE.indexOf('### TLS parameters'));

function rowOf(option: string) {
  const row = SECTION.split('\n').find((line) => line.startsWith(`| \`${option}\` |`));
  const [, , , value = '', range = ''] = row?.split('|') ?? [];
  return { value, range };
}

function check(options: object): Record<string, unknown> {
  return { ...checkedSqlConnection({ connection: {}, ...options }), ...checkedSqlOptions(options) };
}

/** Converts "5 s" to "5000", and removes the markup of other values. */
function plain(cell: string): string {
  const [value, unit = ''] = cell.replace(/[`',]/g, '').trim().split(' ');
  const factor = { s: 1000, h: 3_600_000 }[unit];
  return factor === undefined ? value! : String(Number(value) * factor);
}

describe('the SQL stores in docs/reference/options.md', () => {
  const { retention: _, ...defaults } = check({});

  it('gives their defaults', () => {
    for (const [option, value] of Object.entries(defaults))
      expect(plain(rowOf(option).value), option).toBe(String(value));
  });

  it('gives the ranges that they accept', () => {
    for (const option of Object.keys(defaults).filter((name) => typeof defaults[name] === 'number')) {
      const [min = 0, max = 0] = rowOf(option).range.split(' to ').map(plain).map(Number);
      for (const value of [min, max]) expect(check({ [option]: value })[option]).toBe(value);
      for (const value of [min - 1, max + 1]) expect(() => check({ [option]: value })).toThrow(option);
    }
  });
});
