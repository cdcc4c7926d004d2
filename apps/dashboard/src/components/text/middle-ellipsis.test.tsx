import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { MiddleEllipsis } from './middle-ellipsis.js';

function textsOf(text: string): string {
  return renderToStaticMarkup(<MiddleEllipsis text={text} />).replace(/<[^>]+>/g, '|');
}

it('renders the end of a long name separately, so that it is never truncated', () => {
  expect(textsOf('ip-10-0-12-34.eu-central-1:4711/receipts')).toMatch(
    /\|ip-10-0-12-34\.eu-central\|+-1:4711\/receipts|:4711\/receipts\|/,
  );
  expect(textsOf('ip-10-0-12-34.eu-central-1:4711/receipts').replaceAll('|', '')).toBe(
    'ip-10-0-12-34.eu-central-1:4711/receipts',
  );
});

it('does not split a short name', () => {
  expect(textsOf('host:4711/receipts')).toBe('|host:4711/receipts|');
});

it('does not split surrogate pairs, and escapes deceptive characters', () => {
  const emoji = '😀'.repeat(30);
  expect(textsOf(emoji).replaceAll('|', '')).toBe(emoji);
  expect(textsOf(`${'a'.repeat(30)}\u202e`)).toContain('\\u202e');
});
