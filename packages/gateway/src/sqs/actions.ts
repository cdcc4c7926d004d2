import type { GatewayParts } from '../protocol-server.js';
import type { Client } from './http/connections.js';
import type { Input } from './input.js';
import { entriesOf, runBatch } from './messages/batch.js';
import { Receiver } from './messages/receiver.js';
import { sendMessage, sendMessageBatch } from './messages/send.js';
import { QueueActions, queueNameOf } from './queues/queue-actions.js';
import type { QueueRegistry, SqsQueue } from './queues/queue-registry.js';

export type Action = (input: Input, client: Client) => Promise<object>;
type QueueAction = (queue: SqsQueue, input: Input, client: Client) => Promise<object>;

/** The supported actions, by the value of the `X-Amz-Target` header. */
export function createActions(parts: GatewayParts, registry: QueueRegistry): ReadonlyMap<string, Action> {
  const queues = new QueueActions(parts, registry);
  const receiver = new Receiver(parts);
  const onQueue =
    (action: QueueAction): Action =>
    async (input, client) =>
      action(await registry.get(queueNameOf(input)), input, client);
  const onEntries = (action: QueueAction): Action =>
    onQueue((queue, input, client) =>
      runBatch(entriesOf(input), (entry) => action(queue, entry, client), parts.reportError),
    );
  const actions: Record<string, Action> = {
    SendMessage: onQueue((queue, input) => sendMessage(parts, queue, input)),
    SendMessageBatch: onQueue((queue, input) => sendMessageBatch(parts, queue, input)),
    ReceiveMessage: onQueue((queue, input, client) => receiver.receive(queue, input, client)),
    DeleteMessage: onQueue((queue, input) => receiver.delete(queue, input)),
    DeleteMessageBatch: onEntries((queue, entry) => receiver.delete(queue, entry)),
    ChangeMessageVisibility: onQueue((queue, input) => receiver.changeVisibility(queue, input)),
    ChangeMessageVisibilityBatch: onEntries((queue, entry) => receiver.changeVisibility(queue, entry)),
    CreateQueue: (input, client) => queues.create(input, client),
    GetQueueUrl: (input, client) => queues.getUrl(input, client),
    ListQueues: (input, client) => queues.list(input, client),
    GetQueueAttributes: onQueue((queue, input) => queues.getAttributes(queue, input)),
    SetQueueAttributes: onQueue((queue, input) => queues.setAttributes(queue, input)),
    PurgeQueue: onQueue((queue, _, client) => queues.purge(queue, client)),
    DeleteQueue: onQueue((queue, _, client) => queues.delete(queue, client)),
  };
  return new Map(Object.entries(actions).map(([name, action]) => [`AmazonSQS.${name}`, action]));
}
