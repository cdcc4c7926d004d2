import type { BulkOperation } from '@holdfast/contract';
import { act, cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { mockApi } from '../../testing/mock-api.js';
import { dismissToasts, renderInPage } from '../../testing/render-in-page.js';
import { OperationTable } from '../activity/operation-table.js';
import { OperationCards } from './operation-cards.js';
import { unwatchOperation, watchOperation } from './watched-operations.js';

const removal = {
  ...{ id: 'o1', act: { kind: 'remove' }, selection: { ids: ['abcde-1'] }, actor: 'ada', role: 'admin' },
  ...{ status: 'waiting', planned: 37, done: 0, skipped: {}, ratePerSecond: 50 },
  ...{ createdAtMs: Date.now(), updatedAtMs: Date.now(), startsAtMs: Date.now() + 60_000 },
} as unknown as BulkOperation; // only the fields that the UI reads

afterEach(() => {
  dismissToasts();
  act(() => unwatchOperation('o1'));
  cleanup();
  vi.unstubAllGlobals();
});

/** A server that becomes unavailable while the user undoes a deletion. */
const handlers = {
  'GET meta': () => ({ body: { role: 'admin', actor: 'ada', version: '0', features: {} } }),
  'GET bulk/operations/o1': () => ({ body: { operation: removal } }),
  'POST bulk/operations/o1/abort': () => ({
    status: 503,
    body: { title: 'Unavailable', detail: 'Server is restarting.' },
  }),
};

it('reports that an undo may have failed and allows another try', async () => {
  const requests = mockApi(handlers);
  watchOperation('o1');
  renderInPage(<OperationCards />);
  await userEvent.click(await screen.findByRole('button', { name: 'Undo' }));
  await screen.findByText('The outcome is unknown.');
  expect(screen.getByText(/^Server is restarting\. .* Activity/)).toBeDefined();
  await userEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  await userEvent.keyboard('u');
  await screen.findByText('The outcome is unknown.');
  await userEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(2);
});

it('reports a failed undo from the operations table too', async () => {
  mockApi(handlers);
  renderInPage(<OperationTable operations={[removal]} />);
  const undo = screen.getByRole('button', { name: 'Undo' });
  await waitFor(() => expect(undo.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(undo);
  await screen.findByText(/^Server is restarting\./);
});

it('reports that progress cannot be loaded and can then be dismissed', async () => {
  let silent = false;
  mockApi({
    ...handlers,
    'GET bulk/operations/o1': () =>
      silent ? { status: 503, body: { detail: 'Server is restarting.' } } : { body: { operation: removal } },
  });
  watchOperation('o1');
  renderInPage(<OperationCards />);
  await screen.findByRole('button', { name: 'Undo' });
  silent = true;
  const message = await screen.findByText(/Could not load its progress/, {}, { timeout: 20_000 });
  expect(message.textContent).toContain('Server is restarting.');
  expect(screen.getByRole('button', { name: 'Undo' })).toBeDefined();
  await userEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
});

it('shows a card for an operation whose progress never loaded', async () => {
  mockApi({
    'GET bulk/operations/o1': () => ({
      status: 404,
      body: { code: 'OPERATION_NOT_FOUND', detail: 'Operation not found.' },
    }),
  });
  watchOperation('o1');
  renderInPage(<OperationCards />);
  await screen.findByText(/Operation not found\./);
  await userEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(screen.queryByText('Operation started')).toBeNull();
});

it.each(['scheduled', 'changed'])('separates waiting jobs from changed ones, counted as %s', (reason) => {
  mockApi(handlers);
  const operation = { ...removal, act: { kind: 'runNow' }, status: 'done', skipped: { step: 1, [reason]: 2 } } as const;
  renderInPage(<OperationTable operations={[operation]} />);
  expect(screen.getByText('3 skipped: 1 waiting in a step, 2 changed since the count')).toBeDefined();
});

it('keeps the card of a retry whose jobs die after it has ended', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const retry = { ...removal, act: { kind: 'redrive' }, status: 'done', done: 37, jobsRecorded: true };
  const diedAgain = { value: 0, relation: 'exact' };
  mockApi({ ...handlers, 'GET bulk/operations/o1': () => ({ body: { operation: { ...retry, diedAgain } } }) });
  watchOperation('o1');
  renderInPage(<OperationCards />);
  await screen.findByText('37 jobs retried');
  diedAgain.value = 13;
  await act(() => vi.advanceTimersByTimeAsync(3000));
  await screen.findByRole('link', { name: '13 died again' });
  await act(() => vi.advanceTimersByTimeAsync(20_000));
  expect(screen.getByRole('link', { name: '13 died again' })).toBeDefined();
});

it('announces the undo window once, not on every tick of the countdown', async () => {
  mockApi(handlers);
  watchOperation('o1');
  renderInPage(<OperationCards />);
  const countdown = await screen.findByText(/^Deleting 37 jobs in \d+ s$/);
  expect(countdown.closest('[role="status"]')).toBeNull();
  expect(screen.getByText(/^Deleting 37 jobs shortly/).getAttribute('role')).toBe('status');
});
