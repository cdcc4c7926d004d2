import { notifyManager, type QueryClient } from '@tanstack/react-query';
import { act } from '@testing-library/react';

/** Refetches all queries and waits for the re-render. */
export async function refreshPage(client: QueryClient): Promise<void> {
  await act(async () => {
    await client.refetchQueries();
    await new Promise<void>((resolve) => notifyManager.schedule(resolve));
  });
}
