import type { AttentionResponse } from '@holdfast/contract';
import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../testing/render-in-page.js';
import { AttentionList } from './attention-list.js';

afterEach(cleanup);

const UNKNOWN = 'Could not check for problems.';
const quiet: AttentionResponse = { serverTimeMs: 0, items: [], total: 0 };
const dead: AttentionResponse = {
  ...quiet,
  items: [{ tone: 'danger', kind: 'deadJobs', jobs: 2, queues: 2, id: 'deadJobs', text: '2 dead jobs', path: '/dead' }],
  total: 1,
};

it('does not claim that all is well after a refresh fails', () => {
  renderInPage(<AttentionList response={quiet} failed />);
  expect(screen.getByText(UNKNOWN)).toBeDefined();
  expect(screen.queryByText('Nothing needs attention.')).toBeNull();
});

it('keeps known alerts and adds a warning after a refresh fails', () => {
  renderInPage(<AttentionList response={dead} failed />);
  expect(screen.getByText(UNKNOWN)).toBeDefined();
  expect(screen.getByRole('link')).toBeDefined();
});

it('says that nothing needs attention if the server reports no alerts', () => {
  renderInPage(<AttentionList response={quiet} failed={false} />);
  expect(screen.getByText('Nothing needs attention.')).toBeDefined();
  expect(screen.queryByText(UNKNOWN)).toBeNull();
});

it('reports recent deaths once, beginning with their error', () => {
  const summary = { error: { class: 'SmtpError', message: 'No mailbox 7' }, impact: '2 jobs died in mail' };
  const deaths = {
    id: 'newError:1',
    kind: 'firingAlert',
    alertKind: 'newError',
    text: 'A pattern',
    summary,
    path: '/',
  };
  renderInPage(<AttentionList response={{ ...quiet, items: [deaths, ...dead.items], total: 2 }} failed={false} />);
  expect(screen.getByRole('listitem').textContent).toBe('No mailbox 7 2 jobs died in mail · SmtpError');
});

it('says when an outage began', () => {
  const summary = { error: { class: 'SmtpError', message: 'No server' }, impact: '97 jobs in mail are retrying' };
  const outage = { id: 'outage', kind: 'failureRate', text: '', summary, path: '/', beganAtMs: 1_800_000_000_000 };
  renderInPage(<AttentionList response={{ ...quiet, items: [outage], total: 1 }} failed={false} />);
  const row = screen.getByRole('listitem');
  expect(row.textContent).toMatch(/^No server 97 jobs in mail are retrying · SmtpError · began .+ ago$/);
  expect(Date.parse(row.querySelector('time').dateTime)).toBe(outage.beganAtMs);
});

it('names the severity, and does not let many problems of one kind hide another', () => {
  const stall = (id) => ({ id, kind: 'nobodyWorks', severity: 'critical', text: 'A stall', path: '/' });
  const crash = { id: 'crash', kind: 'crash', severity: 'warning', text: 'A crash', path: '/leases' };
  const pause = { id: 'pause', kind: 'pausedQueue', text: 'A pause', path: '/' };
  const items = [...[...'abcdefghij'].map(stall), crash, ...dead.items, pause];
  renderInPage(<AttentionList response={{ ...quiet, items, total: items.length }} failed={false} />);
  const lines = screen
    .getAllByRole('listitem')
    .map((row) => [within(row).getByRole('img').getAttribute('aria-label'), row.textContent.trim()]);
  expect(lines).toEqual([...Array(6).fill(['Critical', 'A stall']), ['Warning', 'A crash'], ['Notice', 'A pause']]);
  expect(screen.getByRole('button').textContent).toBe('Show 5 more');
});
