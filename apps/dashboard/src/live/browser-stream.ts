import type { ServerSentEvent } from '@holdfast/contract';
import { apiUrl, mountPath } from '../mount.js';
import { EventStream, type SourceListener, type StreamEnvironment, type TabMessage } from './event-stream.js';

const EVENTS: readonly ServerSentEvent['event'][] = ['hello', 'resync', 'counts', 'operation'];

/** Returns `undefined` if the browser lacks EventSource, BroadcastChannel or Web Locks. */
export function browserStream(onEvent: (event: ServerSentEvent) => void): EventStream | undefined {
  const supported = 'EventSource' in window && 'BroadcastChannel' in window && navigator.locks !== undefined;
  return supported ? new EventStream(browserEnvironment(), onEvent) : undefined;
}

/** The lock and channel names include the mount path, so two dashboards on one origin stay separate. */
function browserEnvironment(): StreamEnvironment {
  const name = `holdfast.brief-events ${mountPath()}`;
  const channel = new BroadcastChannel(name);
  return {
    whenLeader: (call) => void navigator.locks.request(name, call),
    openSource,
    post: (message) => channel.postMessage(message),
    onMessage: (listen) => {
      channel.onmessage = ({ data }: MessageEvent<TabMessage>) => listen(data);
    },
    every: (ms, call) => {
      const timer = setInterval(call, ms);
      return () => clearInterval(timer);
    },
    after: (ms, call) => setTimeout(call, ms),
    now: () => performance.now(),
  };
}

/** EventSource reconnects automatically and sends `Last-Event-ID`, unless the server rejected the request. */
function openSource(listener: SourceListener): EventSource {
  const source = new EventSource(apiUrl(['events'], { queues: false }));
  source.onopen = () => listener.onOpen();
  source.onerror = () => (source.readyState === EventSource.CLOSED ? listener.onRejected() : listener.onDisconnect());
  for (const event of EVENTS) {
    source.addEventListener(event, ({ data }: MessageEvent<string>) =>
      listener.onEvent({ event, data: JSON.parse(data) } as ServerSentEvent),
    );
  }
  return source;
}
