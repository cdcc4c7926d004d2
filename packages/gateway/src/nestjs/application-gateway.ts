import { InvalidArgumentError } from '@holdfast/contract';
import type { Connection, ConnectionGateway } from '@holdfast/nestjs/internal';
import type { GatewayOptions, GatewayQueueOptions } from '../gateway-options.js';
import type { Registration } from '../queues/gateway-queues.js';
import { describeAddresses, type Gateway, startGateway } from '../start-gateway.js';

/** Runs a gateway on the store and the registered queues of a connection. */
export class ApplicationGateway implements ConnectionGateway {
  readonly #connection: Connection;
  readonly #options: GatewayOptions;
  readonly #queues: readonly [name: string, options: GatewayQueueOptions][];
  /** By the queues' names in the store. */
  #registrations: ReadonlyMap<string, Registration> = new Map();

  constructor(connection: Connection, options: GatewayOptions) {
    this.#connection = connection;
    this.#options = options;
    this.#queues = Object.entries(options.queues === '*' ? { '*': {} } : options.queues);
  }

  namesOf(queue: string): readonly string[] | 'all' {
    const options = this.#optionsOf(queue) ?? this.#optionsOf('*');
    return options === undefined ? [] : (options.names ?? 'all');
  }

  async start(): Promise<Gateway | undefined> {
    const { store, overrides, logger, gateways } = this.#connection;
    const options = { ...this.#options, queues: this.#queuesByStoreName() };
    if (overrides !== undefined) return undefined;
    const registrationOf = (queue: string): Registration | undefined => this.#registrationOf(queue);
    const processors = () => gateways.processors;
    // The connection runs its own scheduler, unless the application has turned that off.
    const gateway = await startGateway(options, { store, registrationOf, processors, scheduler: false });
    logger.log(`Serving ${describeAddresses(gateway.addresses)}`);
    return gateway;
  }

  #optionsOf(queue: string): GatewayQueueOptions | undefined {
    return this.#queues.find(([name]) => this.#storeName(name) === queue)?.[1];
  }

  #queuesByStoreName(): Record<string, GatewayQueueOptions> {
    const queues = new Map<string, GatewayQueueOptions>();
    for (const [name, options] of this.#queues) {
      const queue = this.#storeName(name);
      if (queues.has(queue)) {
        const problem = `The gateway lists the queue "${queue}" by both its name and its queueName.`;
        throw new InvalidArgumentError(`queues.${name}`, `${problem} Remove one of them.`);
      }
      queues.set(queue, options);
    }
    return Object.fromEntries(queues);
  }

  #storeName(name: string): string {
    return this.#connection.queues.settings(name)?.queueName ?? name;
  }

  /** A lazily loaded module can register more queues, but cannot change existing ones. */
  #registrationOf(queue: string): Registration | undefined {
    const { queues } = this.#connection;
    if (queues.names.length !== this.#registrations.size) {
      this.#registrations = new Map([...queues.byStoreName()].map(([name, { settings }]) => [name, settings]));
    }
    return this.#registrations.get(queue);
  }
}
