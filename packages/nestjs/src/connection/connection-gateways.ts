import type { WorkerSummary } from '@holdfast/contract';

/** A server through which other programs process the jobs of a connection. `@holdfast/gateway` implements it. */
export interface ConnectionGateway {
  /** The job names that its clients can receive from a queue. `all` excludes those that the application handles. */
  namesOf(queue: string): readonly string[] | 'all';
  /** Called at most once. Under `HoldfastTestingModule`, it opens no port and returns `undefined`. */
  start(): Promise<{ close(): Promise<void> } | undefined>;
}

/**
 * Gateways start just before the workers, but close only with the store. Their clients do not depend on the
 * application's providers, so they can finish jobs throughout the shutdown.
 */
export class ConnectionGateways {
  readonly #gateways = new Map<ConnectionGateway, ReturnType<ConnectionGateway['start']> | undefined>();
  readonly #processed = new Map<string, readonly string[] | 'all'>();
  #isListening = false;

  get isListening(): boolean {
    return this.#isListening;
  }

  /** The jobs that the application's processors handle, also with `workers: false`. */
  get processors(): Pick<WorkerSummary, 'queues' | 'names'>[] {
    return Array.from(this.#processed, ([queue, names]) => ({ queues: [queue], ...(names !== 'all' && { names }) }));
  }

  setProcessed(queue: string, names: readonly string[] | 'all'): void {
    this.#processed.set(queue, names);
  }

  add(gateway: ConnectionGateway): void {
    this.#gateways.set(gateway, undefined);
  }

  /** Whether clients can receive jobs with this name or, without a name, any job of the queue. */
  delivers(queue: string, name?: string): boolean {
    return this.#namesOf(queue).some((names) => names === 'all' || names.some((one) => one === (name ?? one)));
  }

  /** Whether the name is explicitly assigned to clients. A queue without `names` may be open only for producers. */
  lists(queue: string, name: string): boolean {
    return this.#namesOf(queue).some((names) => names !== 'all' && names.includes(name));
  }

  /** Idempotent. A gateway that fails is removed, so that it does not fail modules that are loaded later. */
  async start(): Promise<void> {
    for (const [gateway, started = gateway.start()] of this.#gateways) {
      this.#gateways.set(gateway, started);
      try {
        if (await started) this.#isListening = true;
      } catch (error) {
        this.#gateways.delete(gateway);
        throw error;
      }
    }
  }

  async close(): Promise<void> {
    const started = [...this.#gateways.values()];
    this.#gateways.clear();
    this.#isListening = false;
    await Promise.allSettled(started.map(async (gateway) => (await gateway)?.close()));
  }

  #namesOf(queue: string): (readonly string[] | 'all')[] {
    return [...this.#gateways.keys()].map((gateway) => gateway.namesOf(queue));
  }
}
