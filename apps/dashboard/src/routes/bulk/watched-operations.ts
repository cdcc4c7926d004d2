import { useSyncExternalStore } from 'react';

const WATCHED_MAX = 3;
let watched: readonly string[] = [];
const listeners = new Set<() => void>();

/** Shows a progress card for an operation that this tab started. Only the latest few are kept. */
export function watchOperation(id: string): void {
  change([...watched.filter((known) => known !== id), id].slice(-WATCHED_MAX));
}

export function unwatchOperation(id: string): void {
  change(watched.filter((known) => known !== id));
}

export function useWatchedOperations(): readonly string[] {
  return useSyncExternalStore(subscribe, () => watched);
}

function change(next: readonly string[]): void {
  watched = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
