import { unescape as percentDecode } from 'node:querystring';
import { InvalidArgumentError, type JobState, type JobsInState } from '@holdfast/contract';
import { checkText, describedValue, STORE_LIMITS } from '@holdfast/contract/internal';
import { Operator } from '@holdfast/core/internal/operator';
import type { GatewayParts } from '../../protocol-server.js';
import type { Client } from '../http/connections.js';
import { BOUNDS, type Input, integerOf, requiredText, textOf, textsOf } from '../input.js';
import { SqsError } from '../sqs-error.js';
import { isSettable, readQueueAttributes, unknownAttribute } from './queue-attributes.js';
import { ACCOUNT, type QueueRegistry, type SqsQueue } from './queue-registry.js';

/** The states in which a job is a message, in the order in which it passes through them. */
const COUNTED_STATES = {
  ApproximateNumberOfMessagesDelayed: 'scheduled',
  ApproximateNumberOfMessages: 'ready',
  ApproximateNumberOfMessagesNotVisible: 'leased',
} as const;

export function queueNameOf(input: Input): string {
  const url = requiredText(input, 'QueueUrl');
  return percentDecode(url.slice(url.lastIndexOf('/') + 1));
}

export class QueueActions {
  readonly #parts: GatewayParts;
  readonly #registry: QueueRegistry;
  #operator: Operator | undefined;

  constructor(parts: GatewayParts, registry: QueueRegistry) {
    this.#parts = parts;
    this.#registry = registry;
  }

  async create(input: Input, client: Client): Promise<object> {
    const name = requiredText(input, 'QueueName');
    checkText('QueueName', name, STORE_LIMITS.queueNameBytesMax);
    if (/\p{Cc}/u.test(name)) throw new InvalidArgumentError('QueueName', name, 'free of control characters');
    if (this.#parts.queues.get(name) === undefined) {
      throw new SqsError('AccessDenied', `The queue ${describedValue(name)} is not among the gateway's queues.`);
    }
    const given = readQueueAttributes(name, input);
    await this.#registry.update(name, (stored = given) => {
      const current = this.#registry.attributesOf(name, stored);
      const different = Object.keys(given).find((attribute) => given[attribute] !== current[attribute]);
      if (different === undefined) return stored;
      const problem = `The queue ${describedValue(name)} exists with a different ${different}.`;
      throw new SqsError('QueueNameExists', `${problem} Change it with SetQueueAttributes.`);
    });
    return { QueueUrl: urlOf(name, client) };
  }

  async getUrl(input: Input, client: Client): Promise<object> {
    const { name } = await this.#registry.get(requiredText(input, 'QueueName'));
    return { QueueUrl: urlOf(name, client) };
  }

  async list(input: Input, client: Client): Promise<object> {
    const prefix = textOf(input, 'QueueNamePrefix') ?? '';
    const after = Buffer.from(textOf(input, 'NextToken') ?? '', 'base64').toString();
    const limit = integerOf(input, 'MaxResults') ?? BOUNDS.MaxResults[1];
    const names = (await this.#registry.names()).filter((name) => name.startsWith(prefix) && name > after);
    return {
      QueueUrls: names.length === 0 ? undefined : names.slice(0, limit).map((name) => urlOf(name, client)),
      NextToken: names.length > limit ? Buffer.from(names[limit - 1]!).toString('base64') : undefined,
    };
  }

  async getAttributes(queue: SqsQueue, input: Input): Promise<object> {
    const names = textsOf(input, 'AttributeNames');
    const isRequested = (name: string): boolean => names.includes('All') || names.includes(name);
    const all: Record<string, string> = {
      ...queue.attributes,
      QueueArn: `arn:aws:sqs:us-east-1:${ACCOUNT}:${queue.name}`,
      CreatedTimestamp: String(Math.floor((queue.record?.createdAtMs ?? 0) / 1000)),
      LastModifiedTimestamp: String(Math.floor((queue.record?.modifiedAtMs ?? 0) / 1000)),
    };
    for (const [name, state] of Object.entries(COUNTED_STATES)) {
      if (isRequested(name)) all[name] = String(await this.#count(queue, state));
    }
    const unknown = names.find((name) => name !== 'All' && !Object.hasOwn(all, name) && !isSettable(name));
    if (unknown !== undefined) throw unknownAttribute(unknown);
    return {
      Attributes: Object.fromEntries(Object.entries(all).filter(([name, value]) => value && isRequested(name))),
    };
  }

  async setAttributes({ name }: SqsQueue, input: Input): Promise<object> {
    const given = readQueueAttributes(name, input);
    await this.#registry.update(name, (stored) => ({ ...stored, ...given }));
    return {};
  }

  async delete(queue: SqsQueue, client: Client): Promise<object> {
    await this.purge(queue, client, 'DeleteQueue');
    await this.#registry.update(queue.name, () => undefined);
    return {};
  }

  /** Removes waiting jobs and cancels running ones. The store notifies their flows. Finished jobs stay. */
  async purge(queue: SqsQueue, client: Client, reason = 'PurgeQueue'): Promise<object> {
    const { store, clock, reportError } = this.#parts;
    this.#operator ??= new Operator({ store, clock, warn: (message) => reportError(new Error(message)) });
    const { activity } = this.#operator;
    const by = { actor: client.name, reason };
    for (const all of Object.values(COUNTED_STATES).flatMap((state) => selectionsOf(queue, state))) {
      if ((await store.browse(all, { limit: 1 })).total.value === 0) continue;
      const action = all.state === 'leased' ? 'cancel' : 'remove';
      const run = () => store[action]({ all }, by);
      await activity.record({ ...by, role: 'admin' }, action, { filter: all }, run, (outcome) => ({ outcome }));
    }
    return {};
  }

  async #count(queue: SqsQueue, state: JobState): Promise<number> {
    const { store } = this.#parts;
    if (queue.jobs.options.names === undefined) return (await store.queues([queue.name]))[0]?.counts[state] ?? 0;
    const pages = await Promise.all(selectionsOf(queue, state).map((filter) => store.browse(filter, { limit: 1 })));
    return pages.reduce((sum, { total }) => sum + total.value, 0);
  }
}

/** The jobs in a state that clients may see. */
function selectionsOf({ name: queue, jobs }: SqsQueue, state: JobState): JobsInState[] {
  return jobs.options.names?.map((name) => ({ queue, state, name })) ?? [{ queue, state }];
}

function urlOf(name: string, { origin }: Client): string {
  return `${origin}/${ACCOUNT}/${encodeURIComponent(name)}`;
}
