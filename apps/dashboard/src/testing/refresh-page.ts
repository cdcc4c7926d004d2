import { notifyManager, type QueryClient } from '@tanstack/react-query';
import { act } from '@testing-library/react';

/** Asks for everything again, and waits until the answers are drawn. */
export async function refreshPage(client: QueryClient): Promise<void> {
  await act(async () => {
    await client.refetchQueries();
    await new Promise<void>((resolve) => notifyManager.schedule(resolve));
  });
}
