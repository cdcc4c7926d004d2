import type { PayloadText } from '@holdfast/contract';
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it } from 'vitest';
import { jobText } from '../../routes/job-detail/job-text.js';
import { PayloadView } from './payload-view.js';

afterEach(cleanup);

function show(payload: Partial<PayloadText>) {
  const complete: PayloadText = { encoding: 'text', text: '', bytes: 0, truncated: false, ...payload };
  render(<PayloadView title="Payload" size="" payload={complete} text={jobText.payloadView} />);
  return screen.getByRole('region', { name: 'Payload' });
}

it('shows literals unchanged, and the raw text on request', async () => {
  const text = '{"id":1970670598291982290,"huge":1e400,"zero":-0,"id":"twice"}';
  const region = show({ text });
  for (const literal of ['1970670598291982290', '1e400', '-0', '"twice"'])
    expect(region.textContent).toContain(literal);
  await userEvent.click(screen.getByRole('button', { name: 'Raw' }));
  expect(region.textContent).toBe(text);
});

it('renders markup as text and escapes bidi controls', () => {
  const region = show({ text: JSON.stringify({ '<b>': '</pre><script>alert(1)</script>\u202e' }) });
  expect(region.querySelector('script, b')).toBeNull();
  expect(region.textContent).toContain('\\u202e');
});

it('labels non-JSON, truncated and binary payloads', () => {
  show({ text: 'hello', bytes: 5 });
  expect(screen.getByText('Not JSON, shown as plain text.')).toBeDefined();
  cleanup();
  show({ text: '{"a":', bytes: 2_000_000, truncated: true });
  expect(screen.getByText('Showing the first 5 B of 2 MB.')).toBeDefined();
  cleanup();
  show({ text: 'AAEC', bytes: 3, encoding: 'base64' });
  expect(screen.getByText('Binary data, shown as Base64.')).toBeDefined();
});

it('reveals large arrays in batches', async () => {
  const region = show({ text: JSON.stringify(Array.from({ length: 250 }, (_, index) => `item-${index}`)) });
  expect(region.textContent).not.toContain('item-100');
  await userEvent.click(screen.getByRole('button', { name: 'Show more (150 hidden)' }));
  expect(region.textContent).toContain('item-199');
  await userEvent.click(screen.getByRole('button', { name: 'Collapse' }));
  expect(region.textContent).toContain('250 items');
});

const ELEMENTS_MAX = 5_000;
const rows = (count: number, row: string) => `[${Array.from({ length: count }, () => row).join(',')}]`;

it.each([
  ['a list of lists', rows(100, rows(100, '1'))],
  ['a list of lists of lists', rows(40, rows(40, rows(15, '1')))],
  ['a list of objects', rows(1000, '{"sku":"a","price":1.10,"tags":["x","y"]}')],
  ['the deepest nesting shown as a tree', `${'['.repeat(100)}${']'.repeat(100)}`],
  ['nesting too deep to show as a tree', `${'['.repeat(30_000)}${']'.repeat(30_000)}`],
  ['an object of many keys', `{${Array.from({ length: 4_000 }, (_, index) => `"key-${index}":${index}`).join(',')}}`],
  ['characters that are shown as escapes', 'a\u0001'.repeat(30_000)],
])('limits the number of elements rendered for a large payload: %s', (_what, text) => {
  const region = show({ text });
  expect(region.querySelectorAll('*').length).toBeLessThan(ELEMENTS_MAX);
});

it('expands collapsed nodes on request and never drops escaped characters', async () => {
  const region = show({ text: rows(100, rows(100, '1')) });
  const collapsed = screen.getAllByRole('button', { name: 'Expand' });
  expect(collapsed).toHaveLength(96);
  await userEvent.click(collapsed[95]!);
  expect(screen.getAllByRole('button', { name: 'Expand' })).toHaveLength(95);
  cleanup();
  expect(show({ text: 'a\u0001'.repeat(30_000) }).textContent).toBe('a\\u0001'.repeat(30_000));
  expect(region.isConnected).toBe(false);
});
