import { act, cleanup, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../testing/mock-api.js';
import { renderInPage } from '../testing/render-in-page.js';
import { ReadOnlyBanner } from './read-only-banner.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it('follows a store that becomes read-only and writable again, without waiting for the next poll of meta', async () => {
  let isReadOnly = false;
  mockApi({
    'GET meta': () => ({ body: isReadOnly ? { readOnly: { because: 'The application is not running.' } } : {} }),
    'GET overview': () => ({ body: { queues: [], health: { status: 'open', asOfMs: isReadOnly ? 1 : undefined } } }),
  });
  const { client } = renderInPage(<ReadOnlyBanner />);
  await waitFor(() => expect(client.isFetching()).toBe(0));
  expect(screen.queryByRole('alert')).toBeNull();

  isReadOnly = true;
  await act(() => client.refetchQueries({ queryKey: ['overview'] }));
  expect((await screen.findByRole('alert')).textContent).toContain('The application is not running.');

  isReadOnly = false;
  await act(() => client.refetchQueries({ queryKey: ['overview'] }));
  await waitFor(() => expect(screen.queryByRole('alert')).toBeNull());
});
