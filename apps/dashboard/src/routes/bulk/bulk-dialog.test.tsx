import type { BulkOperation, BulkPlanResponse } from '@holdfast/contract';
import { cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { Button } from '../../components/controls/button.js';
import { mockApi, type RecordedRequest } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import type { BulkRequest } from './bulk-dialog.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const plan = (change: Partial<BulkPlanResponse['plan']> = {}): BulkPlanResponse['plan'] => ({
  matched: { value: 40, relation: 'exact' },
  states: { dead: 37, leased: 3 },
  queues: [{ queue: 'mail', count: 40 }],
  samples: ['abcde-1', 'abcde-2'],
  eligible: 37,
  ineligible: { leased: 3 },
  asOfMs: Date.UTC(2026, 10, 30, 10),
  expiresAtMs: Date.UTC(2026, 10, 30, 11),
  ...change,
});

function OpenButton({ request }: { readonly request: BulkRequest }) {
  const open = useActionDialog();
  return <Button onClick={() => open(request)}>Open</Button>;
}

async function openDialog(
  action: BulkRequest['target']['action'],
  planBody = plan(),
  role = 'admin',
  lost: () => boolean = () => false,
) {
  // only the fields needed to start it
  const operation = { id: 'o1', status: 'running', act: action } as unknown as BulkOperation;
  const requests = mockApi({
    'GET meta': () => ({ body: { role, actor: 'ada', version: '0', features: {}, undoWindowMs: 8_000 } }),
    'GET queues/verdict': () => ({ body: { verdict: { kind: 'misspelled', similar: 'mail', detail: 'Unknown.' } } }),
    'POST bulk/plans': () => ({ body: { planId: 'p1', plan: planBody } }),
    'POST bulk/operations': () => (lost() ? { status: 504, body: {} } : { status: 202, body: { operation } }),
  });
  const onDone = vi.fn();
  const filter = { state: 'dead' as const, queue: 'mail', errorClass: 'TimeoutError' };
  renderInPage(<OpenButton request={{ kind: 'bulk', target: { action, selection: { filter } }, onDone }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Open' }));
  return { requests, onDone, filter };
}

const bodiesOf = (requests: readonly RecordedRequest[], path: string) =>
  requests.filter((request) => request.path === path).map((request) => request.body);

it('plans the requested selection, shows the skipped jobs and starts that plan', async () => {
  const { requests, onDone, filter } = await openDialog({ kind: 'redrive' });
  const confirm = await screen.findByRole('button', { name: 'Retry 37 jobs' });
  expect(screen.getByText('3 will be skipped: 3 running')).toBeDefined();
  expect(screen.getByText('abcde-1')).toBeDefined();
  await waitFor(() => expect(confirm.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.keyboard('SMTP restored{Control>}{Enter}{/Control}');
  await waitFor(() => expect(onDone).toHaveBeenCalledOnce());
  expect(bodiesOf(requests, 'bulk/plans')).toEqual([{ act: { kind: 'redrive' }, selection: { filter } }]);
  expect(bodiesOf(requests, 'bulk/operations')).toEqual([
    { planId: 'p1', requestId: expect.any(String), ratePerSecond: 10_000, reason: 'SMTP restored' },
  ]);
});

it('requires a reason to delete jobs, and typing the count to delete many', async () => {
  const { requests, onDone } = await openDialog({ kind: 'remove' }, plan({ eligible: 1_204, ineligible: {} }));
  const confirm = await screen.findByRole('button', { name: 'Delete 1,204 jobs' });
  await userEvent.click(confirm);
  await userEvent.type(screen.getByRole('textbox', { name: 'Reason' }), 'Test run');
  await userEvent.click(confirm);
  expect(bodiesOf(requests, 'bulk/operations')).toEqual([]);
  await userEvent.type(screen.getByRole('textbox', { name: 'Type 1204 to confirm' }), '1204');
  await userEvent.click(confirm);
  await waitFor(() => expect(onDone).toHaveBeenCalledOnce());
  expect(bodiesOf(requests, 'bulk/operations')).toEqual([
    { planId: 'p1', requestId: expect.any(String), ratePerSecond: 50, reason: 'Test run' },
  ]);
});

it('disables the confirm button if no job is eligible', async () => {
  const { requests } = await openDialog({ kind: 'redrive' }, plan({ eligible: 0, ineligible: { ready: 40 } }));
  const confirm = await screen.findByRole('button', { name: 'Retry 0 jobs' });
  expect(confirm.getAttribute('aria-disabled')).toBe('true');
  await userEvent.click(confirm);
  expect(bodiesOf(requests, 'bulk/operations')).toEqual([]);
});

it('gives the reason for each job that "run now" skips', async () => {
  await openDialog({ kind: 'runNow' }, plan({ ineligible: { flow: 2, step: 1 } }));
  await screen.findByRole('button', { name: 'Run 37 jobs now' });
  expect(screen.getByText('37 can run now')).toBeDefined();
  expect(screen.getByText('3 will be skipped: 2 waiting for other jobs of a flow, 1 waiting in a step')).toBeDefined();
});

it('says "up to" if counting stopped early', async () => {
  await openDialog({ kind: 'runNow' }, plan({ unchecked: 30 }));
  await screen.findByRole('button', { name: 'Run up to 37 jobs now' });
  expect(screen.getByText('Up to 37 can run now')).toBeDefined();
  expect(screen.getByText(/^Counting stopped early/)).toBeDefined();
});

it('shows a viewer the plan and why they cannot confirm it', async () => {
  const { requests } = await openDialog({ kind: 'redrive' }, plan(), 'viewer');
  const confirm = await screen.findByRole('button', { name: 'Retry 37 jobs' });
  await screen.findByText('Requires the operator role. Your role is viewer.');
  await userEvent.click(confirm);
  expect(bodiesOf(requests, 'bulk/operations')).toEqual([]);
});

it('asks for the destination queue before planning a move', async () => {
  const { requests, filter } = await openDialog({ kind: 'transfer' }, plan({ states: { ready: 37 } }));
  const count = await screen.findByRole('button', { name: 'Continue' });
  expect(count.getAttribute('aria-disabled')).toBe('true');
  await userEvent.type(screen.getByLabelText('Destination queue'), 'mail-slow');
  const create = await screen.findByRole('checkbox', { name: 'Create the queue mail-slow' });
  expect(count.getAttribute('aria-disabled')).toBe('true');
  await userEvent.click(create);
  expect(screen.getByText('This queue does not exist yet and will be created.')).toBeDefined();
  expect(bodiesOf(requests, 'bulk/plans')).toEqual([]);
  await userEvent.click(count);
  await screen.findByRole('button', { name: 'Move 37 jobs to mail-slow' });
  expect(bodiesOf(requests, 'bulk/plans')).toEqual([
    { act: { kind: 'transfer', queue: 'mail-slow' }, selection: { filter }, allowNewQueue: true },
  ]);
});

it('reuses the request ID when resubmitted, and says that this is safe', async () => {
  let lost = true;
  const { requests, onDone } = await openDialog({ kind: 'redrive' }, plan(), 'admin', () => lost);
  const confirm = await screen.findByRole('button', { name: 'Retry 37 jobs' });
  await waitFor(() => expect(confirm.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(confirm);
  await screen.findByText(/It is safe to try again in this dialog/);
  lost = false;
  await userEvent.click(screen.getByRole('button', { name: 'Retry 37 jobs' }));
  await waitFor(() => expect(onDone).toHaveBeenCalledOnce());
  const [first, second, ...more] = bodiesOf(requests, 'bulk/operations');
  expect(first).toMatchObject({ requestId: expect.stringMatching(/^[0-9a-f]{32}$/) });
  expect(second).toEqual(first);
  expect(more).toEqual([]);
});
