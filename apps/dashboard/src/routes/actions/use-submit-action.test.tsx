import type { BulkOperation, JobResponse } from '@holdfast/contract';
import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { Button } from '../../components/controls/button.js';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { dismissToasts, renderInPage } from '../../testing/render-in-page.js';
import { OperationCards } from '../bulk/operation-cards.js';
import { unwatchOperation } from '../bulk/watched-operations.js';
import { type ActionRequest, useActionDialog } from './action-dialog-provider.js';

const meta = { role: 'admin', actor: 'ada', version: '0', features: {}, undoWindowMs: 60_000 };
const removal = {
  ...{ id: 'o1', act: { kind: 'remove' }, selection: { ids: ['abcde-1'] }, actor: 'ada', role: 'admin' },
  ...{ status: 'waiting', planned: 1, done: 0, skipped: {}, ratePerSecond: 50 },
  ...{ createdAtMs: Date.now(), updatedAtMs: Date.now(), startsAtMs: Date.now() + 60_000 },
} as unknown as BulkOperation; // only the fields that the UI reads
const plan = {
  ...{ matched: { value: 1, relation: 'exact' }, states: { dead: 1 }, queues: [], samples: [], eligible: 1 },
  ...{ ineligible: {}, asOfMs: Date.now(), expiresAtMs: Date.now() + 60_000 },
};

afterEach(() => {
  dismissToasts();
  act(() => unwatchOperation('o1'));
  cleanup();
  vi.unstubAllGlobals();
});

function OpenButton({ request, label }: { readonly request: ActionRequest; readonly label: string }) {
  const openDialog = useActionDialog();
  return <Button onClick={() => openDialog(request)}>{label}</Button>;
}

/** Mocks the API and delays the response to `POST path` until the returned function is called. */
function slowServer(path: string, response: { status?: number; body: object }) {
  let release = () => {};
  const pending = new Promise<void>((resolve) => {
    release = resolve;
  });
  mockApi({
    'GET meta': () => ({ body: meta }),
    'GET bulk/operations/o1': () => ({ body: { operation: removal } }),
    'POST bulk/plans': () => ({ body: { planId: 'p1', plan } }),
    [`POST ${path}`]: () => response,
  });
  const mockedFetch = globalThis.fetch;
  vi.stubGlobal('fetch', async (url: URL, init: RequestInit) => {
    if (url.pathname.endsWith(path)) await pending;
    return mockedFetch(url, init);
  });
  return () => release();
}

async function confirmAndClose(confirm: string) {
  const button = await screen.findByRole('button', { name: confirm });
  await waitFor(() => expect(button.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(button);
  await userEvent.click(screen.getByRole('button', { name: 'Close' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
}

it('offers to undo a deletion whose dialog was closed before the response arrived', async () => {
  const release = slowServer('bulk/operations', { status: 202, body: { operation: removal } });
  const target = { action: { kind: 'remove' as const }, selection: { ids: ['abcde-1'] } };
  renderInPage(
    <>
      <OpenButton label="Open" request={{ kind: 'bulk', target }} />
      <OperationCards />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Open' }));
  await userEvent.type(await screen.findByRole('textbox', { name: 'Reason' }), 'old');
  await confirmAndClose('Delete 1 job');
  release();
  await screen.findByRole('button', { name: 'Undo' });
});

it('reports a failure after its dialog was closed, and leaves the next dialog open', async () => {
  const release = slowServer('jobs/abcde-1/actions/redrive', {
    status: 409,
    body: { code: 'JOB_STATE', detail: 'Job is already ready.' },
  });
  renderInPage(
    <>
      <OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: deadJob() }} />
      <OpenButton label="Pause" request={{ kind: 'pause', queue: 'mail' }} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Retry it' }));
  await confirmAndClose('Retry');
  await userEvent.click(screen.getByRole('button', { name: 'Pause' }));
  release();
  await screen.findByText('Job is already ready.');
  expect(screen.getByRole('dialog')).toBeDefined();
});

it.each([
  ['the response is lost', () => Promise.reject(new TypeError('failed to fetch')), 'NO_ANSWER'],
  ['a proxy times out', async () => new Response('<html>', { status: 504 }), 'HTTP_504'],
])('reports an unknown outcome and points to Activity when %s', async (_why, lost, code) => {
  mockApi({ 'GET meta': () => ({ body: meta }) });
  const mockedFetch = globalThis.fetch;
  vi.stubGlobal('fetch', (url: URL, init: RequestInit) => (init.method === 'POST' ? lost() : mockedFetch(url, init)));
  renderInPage(<OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: deadJob() }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Retry it' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Retry' }));
  const message = await screen.findByRole('alert');
  expect(message.textContent).toContain('The outcome is unknown');
  expect(message.textContent).toContain('Check Activity');
  expect(message.textContent).toContain(code);
  expect(message.textContent).not.toContain('The action failed');
});

it.each([409, 501, 507])('reports a definite failure for status %d', async (status) => {
  const body = { code: 'REFUSED', detail: 'Rejected.' };
  mockApi({ 'GET meta': () => ({ body: meta }), 'POST jobs/abcde-1/actions/redrive': () => ({ status, body }) });
  renderInPage(<OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: deadJob() }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Retry it' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Retry' }));
  expect((await screen.findByRole('alert')).textContent).toMatch(/^The action failed/);
});

it('sends one request when confirmed twice before a re-render', async () => {
  const path = 'jobs/abcde-1/actions/redrive';
  const requests = mockApi({
    'GET meta': () => ({ body: meta }),
    [`POST ${path}`]: () => ({ status: 409, body: { detail: 'Job is already ready.' } }),
  });
  renderInPage(<OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: deadJob() }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Retry it' }));
  const confirm = await screen.findByRole('button', { name: 'Retry' });
  act(() => {
    fireEvent.click(confirm);
    fireEvent.click(confirm);
  });
  await screen.findByText('Job is already ready.');
  const sent = () => requests.filter((request) => request.path === path).length;
  expect(sent()).toBe(1);
  // After a rejection, the user can submit again.
  fireEvent.click(screen.getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(sent()).toBe(2));
});

it('reuses the request ID within a clone dialog and generates a new one per dialog', async () => {
  const cloning = { ...meta, features: { clone: true } };
  mockApi({ 'GET meta': () => ({ body: cloning }) });
  const mockedFetch = globalThis.fetch;
  const sent: { requestId?: string; payload?: string }[] = [];
  vi.stubGlobal('fetch', (url: URL, init: RequestInit) => {
    if (init.method !== 'POST') return mockedFetch(url, init);
    sent.push(JSON.parse(String(init.body)));
    return Promise.reject(new TypeError('failed to fetch'));
  });
  const payload = { text: '{}', encoding: 'text', bytes: 2, truncated: false } as const;
  const job = { ...deadJob(), payload } as unknown as JobResponse['job']; // only the fields that the UI reads
  renderInPage(<OpenButton label="Clone it" request={{ kind: 'clone', job }} />);
  const open = () => userEvent.click(screen.getByRole('button', { name: 'Clone it' }));
  const confirm = async () => userEvent.click(await screen.findByRole('button', { name: 'Enqueue the copy' }));
  await open();
  await confirm();
  expect((await screen.findByRole('alert')).textContent).not.toContain('Check Activity');
  await confirm();
  await waitFor(() => expect(sent).toHaveLength(2));
  await userEvent.keyboard('{Escape}');
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  await open();
  await confirm();
  await waitFor(() => expect(sent).toHaveLength(3));
  const [first, again, other] = sent.map(({ requestId }) => requestId);
  expect(first).toMatch(/^[0-9a-f]{32}$/);
  expect([again === first, other === first]).toEqual([true, false]);
});
