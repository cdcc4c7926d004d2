import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { lazy, Suspense } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { chunkLoadFailed } from './chunk-load-error.js';
import { ErrorBoundary } from './error-boundary.js';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

it('reloads the page after a chunk fails to load, because a failed import cannot be retried', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {});
  const reload = vi.spyOn(window.location, 'reload').mockImplementation(() => {});
  const load = () =>
    Promise.reject(new TypeError('Failed to fetch dynamically imported module')).catch(chunkLoadFailed);
  const Page = lazy(load);
  render(
    <ErrorBoundary page="/storage">
      <Suspense>
        <Page />
      </Suspense>
    </ErrorBoundary>,
  );
  await screen.findByText('Part of the dashboard could not be loaded');
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  expect(reload).toHaveBeenCalledOnce();
});
