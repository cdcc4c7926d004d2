import { Controller, RequestMethod, type Type } from '@nestjs/common';
import { type ApplicationConfig, GraphInspector, type ModuleRef, type NestContainer } from '@nestjs/core';
import { RoutePathFactory } from '@nestjs/core/router/route-path-factory.js';
import { RoutesResolver } from '@nestjs/core/router/routes-resolver.js';
import { modulesOf } from '../lifecycle/nest-internals.js';

/*
 * Nest logs every controller and route, and has no option to leave out those of a library. So the application's route
 * resolver skips the admin API, and a second resolver without a logger maps it at the same position. The routes are
 * ordinary Nest routes in every other way. This relies on internals of Nest 10 to 12, and changes no globals.
 */

export interface QuietRoutes {
  readonly controllers: readonly Type[];
  /** The module's path in `RouterModule`. */
  readonly modulePath: string;
  /** The path of an `@All()` route that follows `controllers` in the module. They are mapped just before it. */
  readonly before: string;
}

@Controller([])
class WithoutRoutes {}

/** Keeps some controllers of a module out of the startup log. Call it from the module's `configure` hook. */
export function mapRoutesQuietly(moduleRef: ModuleRef, { controllers, modulePath, before }: QuietRoutes): void {
  const container: NestContainer = Reflect.get(moduleRef, 'container');
  const [module] = modulesOf(container.getModules(), moduleRef);
  const config = container.applicationConfig;
  if (module === undefined || config === undefined || comparesRoutes(config)) return;

  const resolver = new RoutesResolver(
    container,
    config,
    Reflect.get(moduleRef, 'injector'),
    new GraphInspector(container),
  );
  for (const source of [resolver, Reflect.get(resolver, 'routerExplorer')]) source.logger.log = () => {};

  const wrappers = new Map(controllers.map((controller) => [controller, module.controllers.get(controller)!]));
  for (const wrapper of wrappers.values()) wrapper.metatype = WithoutRoutes;

  const globalPrefix = config.getGlobalPrefix();
  const [nextPath] = new RoutePathFactory(config).create(
    { globalPrefix, modulePath, ctrlPath: before },
    RequestMethod.ALL,
  );
  const adapter = container.getHttpAdapterRef();
  const { all } = adapter;
  adapter.all = (...route: unknown[]) => {
    if (route[0] === nextPath) {
      for (const [controller, wrapper] of wrappers) wrapper.metatype = controller;
      resolver.registerRouters(wrappers, module.token, globalPrefix, modulePath, adapter);
      wrappers.clear();
    }
    return Reflect.apply(all, adapter, route);
  };
}

/** Nest 12 can sort routes or check them for conflicts. Its own resolver must then see all of them. */
function comparesRoutes(config: Partial<ApplicationConfig>): boolean {
  return config.getRouteResolutionStrategy?.() === 'specificity' || config.getRouteConflictPolicy?.() !== undefined;
}
