import { notifyManager, QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, fireEvent, render, screen } from '@testing-library/react';
import type { ReactElement } from 'react';
import { Router } from 'wouter';
import { memoryLocation } from 'wouter/memory-location';
import { Toasts } from '../components/feedback/toasts.js';
import { TooltipProvider } from '../components/overlays/tooltip.js';
import { DialogHost } from '../routes/actions/dialog-host.js';

/** Renders an element inside the app's providers, with an in-memory router whose history the test can inspect. */
export function renderInPage(
  element: ReactElement,
  address = '/',
): { readonly history: readonly string[]; readonly client: QueryClient } {
  const location = memoryLocation({ path: address, record: true });
  const client = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  render(
    <QueryClientProvider client={client}>
      <TooltipProvider>
        <Router hook={location.hook} searchHook={location.searchHook}>
          <DialogHost>{element}</DialogHost>
          <Toasts label="Results" dismissLabel="Dismiss" />
        </Router>
      </TooltipProvider>
    </QueryClientProvider>,
  );
  // Toasts are module state, so failure toasts can be left over from an earlier test or test file.
  dismissToasts();
  return { history: location.history, client };
}

export function dismissToasts(): void {
  for (const button of screen.queryAllByRole('button', { name: 'Dismiss' })) fireEvent.click(button);
}

/** Refetches all queries and waits for the re-render. */
export async function refreshPage(client: QueryClient): Promise<void> {
  await act(async () => {
    await client.refetchQueries();
    await new Promise<void>((resolve) => notifyManager.schedule(resolve));
  });
}
