import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { Router } from 'wouter';
import { TooltipProvider } from '../../components/overlays/tooltip.js';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { DeadGroups } from './dead-groups.js';
import DeadPage from './dead-page.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const group = (message: string) => ({
  ...{ fingerprint: message, errorClass: 'Error', message, count: 1, queues: [], names: [], samples: [] },
  ...{ firstDeadAtMs: 0, lastDeadAtMs: 0 },
});

it('marks new and removed error groups while another group is expanded', async () => {
  let messages = ['timeout', 'refused'];
  mockApi({
    'GET dead/groups': () => ({
      body: { groups: messages.map(group), total: { value: messages.length, relation: 'exact' } },
    }),
  });
  const client = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  render(
    <QueryClientProvider client={client}>
      <TooltipProvider>
        <Router>
          <DeadGroups queue={undefined} />
        </Router>
      </TooltipProvider>
    </QueryClientProvider>,
  );
  await userEvent.click(await screen.findByRole('button', { name: /^Error timeout/ }));
  messages = ['new', 'timeout'];
  await act(() => client.refetchQueries());
  // Rendering may lag slightly behind the response.
  await screen.findByText('moved on');
  expect(screen.queryByText('new')).toBeNull();
  await userEvent.click(await screen.findByRole('button', { name: '1 newer: show' }));
  await screen.findByText('new');
  expect(screen.queryByText('refused')).toBeNull();
});

it('shows the pattern of a mixed group, because its example would hide the other steps', async () => {
  const example = { id: 'a-1', message: 'The step "notify" failed.', representative: false };
  const groups = [{ ...group('The step <text> failed.'), count: 2, example }];
  mockApi({ 'GET dead/groups': () => ({ body: { groups, total: { value: 1, relation: 'exact' } } }) });
  renderInPage(<DeadGroups queue={undefined} />, '/dead');
  await screen.findByRole('button', { name: /^Error The step <text> failed.*different steps/ });
});

it('says in an expanded group that its message is an example, unless it holds for the whole group', async () => {
  const groups = [
    ['No reply from <url>', 'No reply from https://example.org/7'],
    ['Timed out', 'Timed out'],
  ].map(([pattern, message]) => ({ ...group(pattern), count: 5000, example: { message, representative: true } }));
  mockApi({ 'GET dead/groups': () => ({ body: { groups, total: { value: 2, relation: 'exact' } } }) });
  renderInPage(<DeadGroups queue={undefined} />, '/dead');
  await userEvent.click(await screen.findByRole('button', { name: 'Error Timed out' }));
  expect(screen.queryByText(/the error of one job/)).toBeNull();
  await userEvent.click(screen.getByRole('button', { name: 'Error No reply from https://example.org/7' }));
  screen.getByText(/the error of one job/);
});

it('shows no pattern for a single job', async () => {
  const groups = [{ ...group('No part<number>'), example: { id: 'a-1', message: 'No part7', representative: true } }];
  mockApi({ 'GET dead/groups': () => ({ body: { groups, total: { value: 1, relation: 'exact' } } }) });
  renderInPage(<DeadGroups queue={undefined} />, '/dead');
  await userEvent.click(await screen.findByRole('button', { name: 'Error No part7' }));
  expect(screen.queryByText(/<number>/)).toBeNull();
  expect(screen.queryByLabelText(/<number>/)).toBeNull();
});

it('searches the jobs when no group matches', async () => {
  const none = { value: 0, relation: 'exact' };
  mockApi({
    'GET dead/groups': () => ({ body: { groups: [], total: none } }),
    'GET jobs': () => ({ body: { rows: [], total: none } }),
  });
  const fetched = vi.spyOn(globalThis, 'fetch');
  renderInPage(<DeadPage />, '/dead?queue=mail&q=SMTP+421');
  await screen.findByText('No dead job matches');
  const searches = fetched.mock.calls.map(([url]) => new URL(String(url))).filter((url) => /jobs$/.test(url.pathname));
  expect(Object.fromEntries(searches[0]!.searchParams)).toMatchObject({ queue: 'mail', text: 'SMTP 421' });
});
