type OnError = (error: unknown) => void;

interface Service {
  on?(name: 'error', listener: (event: { readonly error: unknown }) => void): unknown;
  start(): unknown;
  stop(): void;
}

export interface Membership<Shared> {
  readonly service: Shared;
  /** The last member to leave stops the service. */
  leave(): void;
}

/** Runs one instance of a background service for all workers of a store. Its errors go to the oldest member. */
export class SharedServices<Shared extends Service> {
  readonly #byStore = new WeakMap<object, { readonly service: Shared; readonly members: Set<OnError> }>();

  join(store: object, create: () => Shared, onError: OnError = () => {}): Membership<Shared> {
    const { service, members } = this.#byStore.get(store) ?? this.#start(store, create());
    members.add(onError);
    const leave = (): void => {
      if (!members.delete(onError) || members.size > 0) return;
      this.#byStore.delete(store);
      service.stop();
    };
    return { service, leave };
  }

  #start(store: object, service: Shared): { service: Shared; members: Set<OnError> } {
    const members = new Set<OnError>();
    service.on?.('error', ({ error }) => {
      const [first] = members;
      first?.(error);
    });
    this.#byStore.set(store, { service, members });
    void service.start();
    return { service, members };
  }
}
