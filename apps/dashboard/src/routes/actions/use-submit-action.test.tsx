import type { BulkOperation, JobResponse } from '@holdfast/contract';
import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { Button } from '../../components/controls/button.js';
import { showToast } from '../../components/feedback/toasts.js';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { dismissToasts, refreshPage, renderInPage } from '../../testing/render-in-page.js';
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

const DEAD = { ...deadJob(), acts: [] };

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
      <OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: DEAD }} />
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

/** Fails every POST with `lose`. Activity lists `trail.entry`, if it is set, for the first one. */
function lossyServer(lose: () => Promise<Response> = () => Promise.reject(new TypeError('failed to fetch'))) {
  const trail: { entry?: object } = {};
  const sent: { actionId: string | null; requestId?: string; payload?: string }[] = [];
  const entries = () => (trail.entry ? [{ atMs: Date.now(), actionId: sent[0]?.actionId, ...trail.entry }] : []);
  mockApi({ 'GET meta': () => ({ body: meta }), 'GET activity': () => ({ body: { entries: entries() } }) });
  const mockedFetch = globalThis.fetch;
  vi.stubGlobal('fetch', (url: URL, init: RequestInit) => {
    if (init.method !== 'POST') return mockedFetch(url, init);
    sent.push({ actionId: new Headers(init.headers).get('X-Holdfast-Action-Id'), ...JSON.parse(String(init.body)) });
    return lose();
  });
  return { trail, sent };
}

async function retryJob() {
  const page = renderInPage(<OpenButton label="Open" request={{ kind: 'job', action: 'redrive', job: DEAD }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Open' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Retry' }));
  return page;
}

const banner = () => screen.getByRole('alert').textContent;
const toasts = () => screen.getByRole('region', { name: 'Results' }).textContent;

it.each([
  ['the response is lost', undefined, 'NO_ANSWER'],
  ['a proxy times out', async () => new Response('<html>', { status: 504 }), 'HTTP_504'],
])('reports an unknown outcome when %s, and then follows it in a lasting notice', async (_why, lose, code) => {
  const { trail } = lossyServer(lose);
  const { client } = await retryJob();
  await waitFor(() => expect(banner()).toMatch(/^The outcome is unknown.*probably not been applied/));
  expect(banner()).toContain(code);
  await userEvent.click(screen.getByRole('button', { name: 'Go back' }));
  expect(toasts()).toMatch(/^Retry this jobThe outcome is unknown/);
  act(() => {
    for (const text of ['one', 'two', 'three']) showToast({ tone: 'done', text });
  });
  trail.entry = { status: 'done' };
  await refreshPage(client);
  await waitFor(() => expect(toasts()).toMatch(/^Retry this jobYour first attempt was applied.*twothree$/));
});

it.each([
  [{ status: 'failed', error: 'JOB_STATE' }, /^The action changed nothing.*JOB_STATE/],
  [{ status: 'done', outcome: { done: 0 } }, /^The action changed nothing/],
  [{ status: 'failed', error: 'STORE_FAILED', uncertain: true }, /^The outcome is unknown.*may have been applied/],
  [{ status: 'done', actionId: 'of a colleague' }, /^The outcome is unknown.*no record/],
])('says what became of an action with the entry %j, and sends it again', async (entry, expected) => {
  const { trail, sent } = lossyServer();
  trail.entry = entry;
  await retryJob();
  await waitFor(() => expect(banner()).toMatch(expected));
  await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(sent).toHaveLength(2));
});

it('does not repeat an action that has been applied since its response was lost', async () => {
  const { trail, sent } = lossyServer();
  await retryJob();
  await waitFor(() => expect(banner()).toContain('no record'));
  trail.entry = { status: 'done' };
  await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(toasts()).toContain('Your first attempt was applied'));
  expect(sent).toHaveLength(1);
});

it('leaves no notice of a lost attempt if the next one succeeds', async () => {
  lossyServer(vi.fn().mockRejectedValueOnce(new TypeError('failed to fetch')).mockResolvedValue(Response.json({})));
  await retryJob();
  await screen.findByRole('alert');
  await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(toasts()).toBe('1 job retried');
});

it.each([409, 501, 507])('reports a definite failure for status %d', async (status) => {
  const body = { code: 'REFUSED', detail: 'Rejected.' };
  mockApi({ 'GET meta': () => ({ body: meta }), 'POST jobs/abcde-1/actions/redrive': () => ({ status, body }) });
  renderInPage(<OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: DEAD }} />);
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
  renderInPage(<OpenButton label="Retry it" request={{ kind: 'job', action: 'redrive', job: DEAD }} />);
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

async function cloneJob() {
  await userEvent.click(screen.getByRole('button', { name: 'Clone it' }));
  await confirmClone();
  await screen.findByRole('alert');
}

const confirmClone = async () => userEvent.click(await screen.findByRole('button', { name: 'Enqueue the copy' }));

function renderClone(): void {
  const payload = { text: '1', encoding: 'text', bytes: 1, truncated: false } as const;
  const job = { ...deadJob(), payload } as unknown as JobResponse['job']; // only the fields that the UI reads
  renderInPage(<OpenButton label="Clone it" request={{ kind: 'clone', job }} />);
}

it('reuses the request ID within a clone dialog and generates a new one per dialog', async () => {
  const { sent } = lossyServer();
  renderClone();
  await cloneJob();
  expect(banner()).toContain('It is safe to try again');
  await confirmClone();
  await waitFor(() => expect(sent).toHaveLength(2));
  await userEvent.keyboard('{Escape}');
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  await cloneJob();
  const [first, again, other] = sent.map(({ requestId }) => requestId);
  expect(first).toMatch(/^[0-9a-f]{32}$/);
  expect([sent.length, again === first, other === first]).toEqual([3, true, false]);
});

it('links to the job of a lost attempt, and sends an edited form only as a new action', async () => {
  const { trail, sent } = lossyServer();
  renderClone();
  await cloneJob();
  await userEvent.type(screen.getByRole('textbox', { name: 'Payload' }), '2');
  trail.entry = { act: 'clone', status: 'done', cloned: 'abcde-9' };
  await confirmClone();
  const sendAnyway = await screen.findByRole('button', { name: 'Send as a new action' });
  expect(banner()).toMatch(/^Your first attempt was enqueued/);
  expect(screen.getByRole('link', { name: 'Show job abcde-9' }).getAttribute('href')).toBe('/jobs?job=abcde-9');
  expect(sent).toHaveLength(1);
  await userEvent.click(sendAnyway);
  await waitFor(() => expect(sent[1]?.payload).toBe('12'));
  expect(sent[1]?.requestId).not.toBe(sent[0]?.requestId);
});

it('learns from a rejected request ID that a lost attempt was applied, without an entry', async () => {
  const mismatch = Response.json({ code: 'REQUEST_MISMATCH', detail: 'Nothing was stored.' }, { status: 409 });
  lossyServer(vi.fn().mockRejectedValueOnce(new TypeError('failed to fetch')).mockResolvedValue(mismatch));
  renderClone();
  await cloneJob();
  await userEvent.type(screen.getByRole('textbox', { name: 'Payload' }), '2');
  await confirmClone();
  await screen.findByRole('button', { name: 'Send as a new action' });
  expect(banner()).toMatch(/^Your first attempt was applied/);
  expect(banner()).not.toContain('Nothing was stored');
});

it('keeps the form after a conflict, and then expects what it has shown', async () => {
  const path = 'POST jobs/abcde-1/actions/redrive';
  const body = { code: 'CHANGED_MEANWHILE', detail: 'Meanwhile, "olga" has retried the job.', current: { atMs: 7 } };
  const requests = mockApi({ 'GET meta': () => ({ body: meta }), [path]: () => ({ status: 409, body }) });
  await retryJob();
  expect((await screen.findByRole('alert')).textContent).toMatch(/"olga" has retried the job.*confirm again/);
  // Neither the second half of a double click nor a held key confirms it.
  fireEvent.click(screen.getByRole('button', { name: 'Retry' }), { detail: 2 });
  fireEvent.keyDown(screen.getByRole('textbox'), { key: 'Enter', ctrlKey: true, repeat: true });
  await act(async () => {});
  expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(1);
  await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
  const bodies = () => requests.filter(({ method }) => method === 'POST').map((request) => request.body);
  await waitFor(() => expect(bodies()).toEqual([{ expected: null }, { expected: { atMs: 7 } }]));
});

it('counts again when a plan has expired, and keeps the form even if that fails', async () => {
  const plans = vi
    .fn()
    .mockReturnValueOnce({ body: { planId: 'p1', plan } })
    .mockReturnValueOnce({ status: 503, body: { detail: 'Restarting.' } })
    .mockReturnValue({ body: { planId: 'p2', plan } });
  const start = vi.fn().mockReturnValue({ status: 410, body: { code: 'PLAN_EXPIRED' } });
  mockApi({ 'GET meta': () => ({ body: meta }), 'POST bulk/plans': plans, 'POST bulk/operations': start });
  const target = { action: { kind: 'remove' as const }, selection: { ids: ['abcde-1'] } };
  renderInPage(<OpenButton label="Open" request={{ kind: 'bulk', target }} />);
  await userEvent.click(screen.getByRole('button', { name: 'Open' }));
  await userEvent.type(await screen.findByRole('textbox', { name: 'Reason' }), 'old{Enter}');
  await screen.findByText('Restarting.');
  const confirm = screen.getByRole('button', { name: 'Delete 1 job' });
  expect(confirm.getAttribute('aria-disabled')).toBe('true');
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await waitFor(() => expect(confirm.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(confirm);
  await waitFor(() => expect(start.mock.calls[1]?.[0].body).toMatchObject({ planId: 'p2', reason: 'old' }));
});
