import {
  Controller,
  type DynamicModule,
  type FactoryProvider,
  Module,
  type NestModule,
  type OnModuleInit,
  type Type,
  type ValueProvider,
  VERSION_NEUTRAL,
} from '@nestjs/common';
import { HttpAdapterHost, ModuleRef, RouterModule } from '@nestjs/core';
import type { Connection } from '../connection/connection.js';
import { connectionToken } from '../holdfast.tokens.js';
import { optionalToken } from '../optional-dependency.js';
import { API_CONTROLLERS, mountProviders, SHARED_PROVIDERS } from './admin.providers.js';
import type { MountOptions } from './admin-options.js';
import { DevelopmentLogin } from './auth/development-login.js';
import { StaticAppController } from './dashboard/static-app.controller.js';
import { AdminReply } from './http/admin-reply.js';
import { BodyParserErrors } from './http/body-parser-errors.js';
import { ProblemFilter } from './http/problem.filter.js';
import { UnknownRouteController } from './http/unknown-route.controller.js';
import { mountedController } from './mounted-controller.js';
import { MountedStore } from './mounted-store.js';
import { prefixExclusionProvider } from './prefix-exclusion.js';
import { mapRoutesQuietly } from './quiet-routes.js';
import { wildcardOf } from './route-wildcards.js';

/** Mounts the page and the API once for each store. The mounts share their options, files and login. */
export function dashboardModule(
  { path, connections, imports, decorators }: Required<MountOptions>,
  options: ValueProvider | FactoryProvider,
): DynamicModule {
  const providers = [options, ...SHARED_PROVIDERS];
  const shared = { module: class HoldfastAdminShared {}, imports, providers, exports: providers };
  // The first store comes last, because its catch-all route covers the paths of the others.
  const stores = connections.map((connection) => new MountedStore(connection, connections)).reverse();
  return {
    module: class HoldfastDashboard {},
    imports: stores.map((store) => mountModule(path + store.path, store, [...imports, shared], decorators)),
    providers: [prefixExclusionProvider(path)],
  };
}

/** Nest stores the path of a module or controller on its class, so each mount declares its own classes. */
function mountModule(
  path: string,
  store: MountedStore,
  imports: NonNullable<DynamicModule['imports']>,
  decorators: Required<MountOptions>['decorators'],
): DynamicModule {
  const api = API_CONTROLLERS.map((controller) => mountedController(controller, decorators));
  // An application's global guard may recognize the dashboard by these class names.
  const unknownRoutes = mountedController(class UnknownRoutes extends UnknownRouteController {}, decorators);
  const staticApp = mountedController(class StaticApp extends StaticAppController {}, decorators);

  @Module({})
  class HoldfastAdminMount implements NestModule, OnModuleInit {
    readonly #adapterHost: HttpAdapterHost;
    readonly #moduleRef: ModuleRef;
    readonly #reply: AdminReply;
    #bodyParserErrors: BodyParserErrors | undefined;

    constructor(adapterHost: HttpAdapterHost, moduleRef: ModuleRef, reply: AdminReply) {
      this.#adapterHost = adapterHost;
      this.#moduleRef = moduleRef;
      this.#reply = reply;
    }

    /** The last hook that Nest calls before it maps routes. */
    configure(): void {
      const { httpAdapter } = this.#adapterHost;
      const framework = httpAdapter.getType();
      placeCatchAll(unknownRoutes, 'api', framework);
      placeCatchAll(staticApp, '', framework);
      mapRoutesQuietly(this.#moduleRef, { controllers: api, modulePath: path, before: 'api' });
      this.#bodyParserErrors = new BodyParserErrors(httpAdapter, path, new ProblemFilter(this.#reply));
      this.#bodyParserErrors.watchRoutes();
    }

    /** The first hook that Nest calls after it has mapped routes. */
    onModuleInit(): void {
      this.#bodyParserErrors?.handleErrors();
    }
  }

  return {
    module: HoldfastAdminMount,
    // Nest 10 serializes this object to identify the module, and warns if that is slow. The class is already unique.
    ...{ toJSON: () => path },
    imports: [...imports, RouterModule.register([{ path, module: HoldfastAdminMount }])],
    // Express matches routes in this order, so the catch-all controllers come last.
    controllers: [...api, unknownRoutes, staticApp],
    providers: [
      { provide: MountedStore, useValue: store },
      ...mountProviders(store.connection),
      bootLineProvider(path, store.connection),
    ],
  };
}

/** Adds the dashboard at `path` to the boot line of its connection, unless the application serves no HTTP. */
function bootLineProvider(path: string, name: string): FactoryProvider<OnModuleInit> {
  return {
    provide: 'HOLDFAST_ADMIN_ADDRESS',
    inject: [HttpAdapterHost, DevelopmentLogin, optionalToken(connectionToken(name))],
    useFactory: (host: HttpAdapterHost, login: DevelopmentLogin, connection: Connection | undefined) => ({
      onModuleInit(): void {
        if (host.httpAdapter) connection?.bootLine.dashboards.set(path, () => login.link(path));
      },
    }),
  };
}

/**
 * Routes the path `below` and everything under it to a controller. Express and Fastify use different wildcards, and the
 * framework is only known at startup: after modules are declared and before routes are mapped.
 */
function placeCatchAll(controller: Type, below: string, framework: string): void {
  Controller({ path: [below, `${below}/${wildcardOf(framework)}`], version: VERSION_NEUTRAL })(controller);
}
