/** One end of an ordered, bidirectional channel for structured-cloneable messages, between threads or within one. */
export interface Port {
  /** Whether a posted message needs this thread's event loop to be sent. */
  readonly hasUnsent?: boolean;
  /** Whether the port is holding back a message that has arrived. */
  readonly hasUnread?: boolean;
  /** The `transfer` buffers are moved instead of copied, and are detached afterwards. */
  post(message: unknown, transfer?: readonly ArrayBuffer[]): void;
  /** Sets the message handler, once. A message is never delivered synchronously from `post`. */
  listen(onMessage: (message: unknown) => void): void;
  /**
   * Takes the next message that has arrived but has not been delivered to the handler; `undefined` if there is none.
   */
  receive(): unknown;
  /** Messages posted before the close are still delivered. */
  close(): void;
  /** Calls back after one event loop iteration. Absent on in-thread ports, which must not depend on the event loop. */
  yieldToEventLoop?(then: () => void): void;
}
