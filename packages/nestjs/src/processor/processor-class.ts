import { type Type } from '@nestjs/common';
import { type DiscoveryService, ModuleRef } from '@nestjs/core';
import { type JobScope } from './job-scope.js';

/** Nest's `InstanceWrapper`. */
export type Provider = ReturnType<DiscoveryService['getProviders']>[number];

export type Method = (...args: readonly unknown[]) => unknown;

/** A processor instance, typed so that its methods can be looked up by name. */
export type Methods = Record<string, Method>;

/** A processor class and the provider that supplies its instances. */
export class ProcessorClass {
  readonly type: Type<Methods>;
  readonly moduleRef: ModuleRef;
  readonly #provider: Provider;

  constructor(provider: Provider, type: Type<Methods>) {
    this.type = type;
    this.#provider = provider;
    // Resolves dependencies in the module that provides the processor.
    this.moduleRef = provider.host!.getProviderByKey<ModuleRef>(ModuleRef).instance;
  }

  get name(): string {
    return this.type.name;
  }

  /** Distinguishes several providers of the same class. */
  get id(): string {
    return this.#provider.id;
  }

  /** Nest's key for the module that provides the class. */
  get moduleKey(): string {
    return this.#provider.host!.token;
  }

  /** The singleton instance, or `undefined` if the processor is request-scoped, durable or transient. */
  get instance(): Methods | undefined {
    return this.#provider.isDependencyTreeStatic() && !this.#provider.isTransient ? this.#provider.instance : undefined;
  }

  /** The context id under which this attempt's instances are resolved. */
  contextId(scope: JobScope): ReturnType<JobScope['contextId']> {
    return scope.contextId(this.#provider.isDependencyTreeDurable(), this.moduleRef);
  }

  /** Creates the instance on first use. Later calls with the same scope return the same instance. */
  async instanceFor(scope: JobScope): Promise<Methods> {
    return (
      this.instance ?? this.moduleRef.resolve(this.#provider.token as Type, this.contextId(scope), { strict: true })
    );
  }
}
