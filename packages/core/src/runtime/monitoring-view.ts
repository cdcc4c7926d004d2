import type { JobStore } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';

/** A view whose reads never wait for a sync, so that a slow disk can be diagnosed. Base no write on what it returns. */
export function monitoringView<Store extends JobStore>(store: Store): Store {
  return storeView<JobStore>(store, { entries: (query) => store.entries(query, { allowUnsynced: true }) }) as Store;
}
