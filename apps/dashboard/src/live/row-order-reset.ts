import { useSyncExternalStore } from 'react';

let releases = 0;
const listeners = new Set<() => void>();

/** Makes frozen lists show their current order once. Called after an action, when the user expects rows to move. */
export function releaseRows(): void {
  releases += 1;
  for (const listener of listeners) listener();
}

export function useReleases(): number {
  return useSyncExternalStore(subscribe, () => releases);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
