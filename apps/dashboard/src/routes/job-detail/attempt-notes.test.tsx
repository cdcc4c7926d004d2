import type { Attempt } from '@holdfast/contract';
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, describe, expect, it } from 'vitest';
import { JobLogs, Progress, parseFraction } from './attempt-notes.js';

const ATTEMPT: Attempt = { attempt: 1, worker: 'host:1/imports', startedAtMs: 1_700_000_000_000, outcome: 'running' };

afterEach(cleanup);

it('shows a fraction as a progress bar and any other progress as JSON', () => {
  expect(renderToStaticMarkup(<Progress json="0.425" />)).toMatch(/role="progressbar".*42.?%/s);
  const other = renderToStaticMarkup(<Progress json='{"row":12}' />);
  expect(other).not.toContain('progressbar');
  expect(other).toContain('{&quot;row&quot;:12}');
});

describe('JobLogs', () => {
  it('renders nothing if the handler logged nothing', () => {
    expect(renderToStaticMarkup(<JobLogs attempts={[ATTEMPT]} />)).toBe('');
  });

  it('shows log lines as text, with the number of dropped lines', async () => {
    const lines = [{ atMs: 1_700_000_000_000, text: '<b>half\u202e</b>' }];
    render(<JobLogs attempts={[{ ...ATTEMPT, lines, droppedLines: 7 }]} />);
    await userEvent.click(screen.getByText('Logs'));
    const { textContent } = await screen.findByRole('region', { name: 'Logs' });
    expect(textContent).toMatch(/^7.earlier lines discarded.*<b>half\\u202e<\/b>$/);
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
