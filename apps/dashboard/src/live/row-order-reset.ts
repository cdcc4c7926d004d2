import { useSyncExternalStore } from 'react';

let resets = 0;
const listeners = new Set<() => void>();

/** Makes frozen lists show their current order once. Called after an action, when the user expects rows to move. */
export function resetRowOrder(): void {
  resets += 1;
  for (const listener of listeners) listener();
}

export function useRowOrderResets(): number {
  return useSyncExternalStore(subscribe, () => resets);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
