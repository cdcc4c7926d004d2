import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { act, cleanup, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { Router } from 'wouter';
import { memoryLocation } from 'wouter/memory-location';
import { getJson } from '../api/http.js';
import { TooltipProvider } from '../components/overlays/tooltip.js';
import { QueryBoundary } from '../errors/query-boundary.js';
import { AppLayout } from './app-layout.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function Page() {
  const leases = useQuery({ queryKey: ['leases'], queryFn: ({ signal }) => getJson(['leases'], {}, signal) });
  return (
    <QueryBoundary query={leases} loading={<p>Loading leases</p>}>
      {() => <p>Leases</p>}
    </QueryBoundary>
  );
}

/** Mocks a server that returns 403 for everything. The `meta` response waits for `release`. */
function mockForbidden(client: QueryClient) {
  const requests: string[] = [];
  const pending: (() => void)[] = [];
  vi.stubGlobal('fetch', async ({ pathname }: URL) => {
    const path = pathname.slice(pathname.lastIndexOf('/') + 1);
    requests.push(path);
    if (path === 'meta') await new Promise<void>((resolve) => pending.push(resolve));
    const problem = { title: 'Forbidden', detail: 'Ask Ada for access.', code: 'ACCESS_DENIED', requestId: path };
    return new Response(JSON.stringify(problem), { status: 403 });
  });
  const release = async () => {
    await waitFor(() => expect(pending).not.toEqual([]));
    await act(async () => {
      for (const resolve of pending.splice(0)) resolve();
    });
    await waitFor(() => expect(client.isFetching()).toBe(0));
  };
  return { requests, release };
}

it('replaces the page with a single access error that does not flicker during a retry', async () => {
  const client = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  const { requests, release } = mockForbidden(client);
  render(
    <QueryClientProvider client={client}>
      <TooltipProvider>
        <Router hook={memoryLocation({ path: '/leases' }).hook}>
          <AppLayout notices={null} palette={null} onCommands={() => {}}>
            <Page />
          </AppLayout>
        </Router>
      </TooltipProvider>
    </QueryClientProvider>,
  );
  await waitFor(() => expect(client.getQueryState(['leases'])?.status).toBe('error'));
  expect(screen.getByText('Loading leases')).toBeDefined();
  expect(screen.queryByRole('alert')).toBeNull();
  await release();
  expect(screen.getAllByRole('alert')).toHaveLength(1);
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Forbidden');

  const initialRequests = requests.filter((path) => path === 'leases').length;
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await waitFor(() => expect(requests.filter((path) => path === 'meta')).toHaveLength(2));
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Forbidden');
  await release();
  expect(screen.getAllByRole('alert')).toHaveLength(1);
  expect(requests.filter((path) => path === 'leases')).toHaveLength(initialRequests);
});
