import { expect, it, onTestFinished, vi } from 'vitest';
import { eventParser } from './event-parser.js';

const bytesOf = (text: string) => new TextEncoder().encode(text);

it.each(['\n', '\r\n', '\r'])('parses lines that end with %j, wherever the chunks end', (end) => {
  const lines = [
    '\uFEFFdata:é😀',
    '',
    'retry: 1',
    '',
    ': ping',
    '',
    'id: 1',
    'data:a',
    ':',
    'data:b',
    '',
    'data:cut',
    '',
  ];
  const bytes = bytesOf(lines.join(end));
  for (let first = 0; first <= bytes.length; first++) {
    for (let second = first; second <= bytes.length; second++) {
      const chunks = [bytes.slice(0, first), bytes.slice(first, second), bytes.slice(second)];
      expect(chunks.flatMap(eventParser())).toEqual(['é😀', 'a\nb']);
    }
  }
});

it('scans each character of a large event once', () => {
  const parse = eventParser();
  const chunk = bytesOf('x'.repeat(1024));
  const split = vi.spyOn(String.prototype, 'split');
  onTestFinished(() => split.mockRestore());
  const events = [bytesOf('data:'), ...Array(4096).fill(chunk), bytesOf('\n\n')].flatMap(parse);
  expect(split.mock.contexts.reduce((sum, text) => sum + text.length, 0)).toBe(4096 * 1024 + 7);
  expect(events.map(({ length }) => length)).toEqual([4096 * 1024]);
});
