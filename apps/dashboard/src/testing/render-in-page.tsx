import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render } from '@testing-library/react';
import type { ReactElement } from 'react';
import { Router } from 'wouter';
import { memoryLocation } from 'wouter/memory-location';
import { Toasts } from '../components/feedback/toasts.js';
import { TooltipProvider } from '../components/overlays/tooltip.js';
import { ActsProvider } from '../routes/actions/action-dialog-provider.js';
import { RedriveProvider } from '../routes/redrive/redrive-provider.js';
import { dismissToasts } from './dismiss-toasts.js';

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
          <ActsProvider>
            <RedriveProvider>{element}</RedriveProvider>
          </ActsProvider>
          <Toasts label="Results" dismissLabel="Dismiss" />
        </Router>
      </TooltipProvider>
    </QueryClientProvider>,
  );
  // Toasts are module state, so failure toasts can be left over from an earlier test or test file.
  dismissToasts();
  return { history: location.history, client };
}
