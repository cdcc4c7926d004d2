import type { Attempt } from '@holdfast/contract';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { AttemptNotes, parseFraction } from './attempt-notes.js';

const ATTEMPT: Attempt = { attempt: 1, worker: 'host:1/imports', startedAtMs: 1_700_000_000_000, outcome: 'running' };

function shown(notes: Partial<Attempt>): string {
  return renderToStaticMarkup(<AttemptNotes attempt={{ ...ATTEMPT, ...notes }} open />);
}

describe('AttemptNotes', () => {
  it('renders nothing if the handler reported nothing', () => {
    expect(shown({})).toBe('');
  });

  it('shows a fraction as a progress bar and any other progress as JSON', () => {
    expect(shown({ progress: '0.425' })).toMatch(/role="progressbar".*42.?%/s);
    const other = shown({ progress: '{"row":12}' });
    expect(other).not.toContain('progressbar');
    expect(other).toContain('{&quot;row&quot;:12}');
  });

  it('shows log lines as text, with the number of dropped lines', () => {
    const html = shown({ lines: [{ atMs: 1_700_000_000_000, text: '<b>half\u202e</b>' }], droppedLines: 7 });
    expect(html).toContain('7');
    expect(html).not.toContain('<b>');
    expect(html).toContain('u202e');
  });
});

describe('parseFraction', () => {
  it.each([
    ['0', 0],
    ['1', 1],
    ['0.5', 0.5],
    ['1e-7', 1e-7],
    ['1.5', undefined],
    ['-0.5', undefined],
    ['"0.5"', undefined],
    ['null', undefined],
    ['2', undefined],
  ])('parses %s as %s', (json, fraction) => {
    expect(parseFraction(json)).toBe(fraction);
  });
});
