import { invalidValue, optionOf } from '@holdfast/contract/internal';
import {
  type CanActivate,
  type ExecutionContext,
  Inject,
  Injectable,
  type OnModuleInit,
  Scope,
  type Type,
} from '@nestjs/common';
import {
  PARAMTYPES_METADATA,
  PROPERTY_DEPS_METADATA,
  SCOPE_OPTIONS_METADATA,
  SELF_DECLARED_DEPS_METADATA,
} from '@nestjs/common/constants.js';
import { type ContextId, ContextIdFactory, ModuleRef, ModulesContainer } from '@nestjs/core';
import { isObservable, lastValueFrom } from 'rxjs';
import { ADMIN_MODULE } from '../../option-rules.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';

type GuardResolver = (contextId: ContextId) => CanActivate | Promise<CanActivate>;

/** Runs the `guards` option. `@UseGuards` cannot, because a factory returns guards after Nest has scanned for them. */
@Injectable()
export class ApplicationGuards implements OnModuleInit {
  readonly #guards: NonNullable<HoldfastAdminOptions['guards']>;
  readonly #hasDecorators: boolean;
  readonly #moduleRef: ModuleRef;
  readonly #modules: ModulesContainer;
  #resolvers: Promise<GuardResolver[]> | undefined;

  constructor(
    @Inject(ADMIN_OPTIONS) { guards = [], decorators = [] }: HoldfastAdminOptions,
    moduleRef: ModuleRef,
    modules: ModulesContainer,
  ) {
    this.#guards = guards;
    this.#hasDecorators = decorators.length > 0;
    this.#moduleRef = moduleRef;
    this.#modules = modules;
  }

  /** Fails the boot if a guard cannot be created. */
  async onModuleInit(): Promise<void> {
    await this.#prepare();
  }

  /** Whether every guard admits the request. @throws whatever a guard throws */
  async allow(context: ExecutionContext): Promise<boolean> {
    if (this.#guards.length === 0) return true;
    const request = context.switchToHttp().getRequest<object>();
    const contextId = ContextIdFactory.getByRequest(request);
    this.#moduleRef.registerRequestByContextId(request, contextId);
    // A decorator may make these guards stricter, as `Roles()` does, but `Public()` must not turn them off.
    const contexts = this.#hasDecorators ? [undecorated(context), context] : [context];
    for (const resolve of await this.#prepare()) {
      const guard = await resolve(contextId);
      for (const each of contexts) {
        const result = await guard.canActivate(each);
        if (!(isObservable(result) ? await lastValueFrom(result) : result)) return false;
      }
    }
    return true;
  }

  #prepare(): Promise<GuardResolver[]> {
    this.#resolvers ??= Promise.all(
      this.#guards.map((guard) => (typeof guard === 'function' ? this.#resolverOf(guard) : () => guard)),
    );
    return this.#resolvers;
  }

  async #resolverOf(type: Type<CanActivate & Partial<OnModuleInit>>): Promise<GuardResolver> {
    // `overrideGuard` replaces the guards that Nest has found on the application's own routes.
    const overridden = [...this.#modules.values()]
      .flatMap(({ injectables }) => injectables.get(type) ?? [])
      .find((wrapper) => wrapper.metatype !== type && wrapper.isDependencyTreeStatic());
    if (overridden !== undefined) return () => overridden.instance as CanActivate;
    const [owner, ...others] = [...this.#modules.values()].filter(({ providers }) => providers.has(type));
    // Several providers of one class may check different credentials, so none of them is chosen.
    if (owner !== undefined && others.length === 0) {
      const ownerRef = owner.getProviderByKey<ModuleRef>(ModuleRef).instance;
      return (contextId) => ownerRef.resolve(type, contextId, { strict: true });
    }
    if (this.#isRequestScoped(type)) return (contextId) => this.#moduleRef.create(type, contextId);
    const guard = await this.#moduleRef.create(type).catch((cause: unknown) => {
      const advice = 'If it has dependencies, add the modules that export them to imports.';
      throw new Error(`HoldfastAdminModule cannot create the guard ${type.name}. ${advice}`, { cause });
    });
    if (typeof guard.canActivate !== 'function') {
      throw invalidValue(optionOf(ADMIN_MODULE, 'guards'), type.name, 'classes with a canActivate method');
    }
    await guard.onModuleInit?.();
    return () => guard;
  }

  /** Whether the class declares the request scope, or inherits it from a dependency. */
  #isRequestScoped(type: Type): boolean {
    if (Reflect.getMetadata(SCOPE_OPTIONS_METADATA, type)?.scope === Scope.REQUEST) return true;
    const listed = <Item>(key: string): Item[] => Reflect.getMetadata(key, type) ?? [];
    const dependencies = [
      ...listed<Type>(PARAMTYPES_METADATA),
      ...listed<{ param: Type }>(SELF_DECLARED_DEPS_METADATA).map(({ param }) => param),
      ...listed<{ type: Type }>(PROPERTY_DEPS_METADATA).map((property) => property.type),
    ];
    return [...this.#modules.values()].some(({ providers }) =>
      dependencies.some((token) => providers.get(token)?.isDependencyTreeStatic() === false),
    );
  }
}

/** The context with the controller that `mountedController` has extended, and a handler without metadata. */
function undecorated(context: ExecutionContext): ExecutionContext {
  const handler = (): void => {};
  return Object.assign(Object.create(context), {
    getClass: () => Object.getPrototypeOf(context.getClass()),
    getHandler: () => handler,
  });
}
