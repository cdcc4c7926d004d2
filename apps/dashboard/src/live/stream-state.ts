import { useSyncExternalStore } from 'react';
import type { EventStream } from './event-stream.js';

let stream: EventStream | undefined;
const listeners = new Set<() => void>();

/** Sets the stream whose state `useStreamConnected` reports. */
export function setStream(next: EventStream | undefined): void {
  stream = next;
  stream?.subscribe(notify);
  notify();
}

/** Whether the event stream is connected, in which case queries can poll less often. */
export function useStreamConnected(): boolean {
  return useSyncExternalStore(subscribe, () => stream?.live() ?? false);
}

function notify(): void {
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
