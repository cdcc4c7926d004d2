const OWN_PREFIX = 'holdfast.';

/** Whether Holdfast uses the queue internally. The server rejects actions on such queues. */
export function isOwnQueue(queue: string): boolean {
  return queue.startsWith(OWN_PREFIX);
}
