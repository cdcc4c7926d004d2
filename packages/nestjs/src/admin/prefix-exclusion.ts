import { type FactoryProvider, HttpStatus, RequestMethod, type Type } from '@nestjs/common';
import {
  type AbstractHttpAdapter,
  ApplicationConfig,
  HttpAdapterHost,
  ModuleRef,
  type NestContainer,
} from '@nestjs/core';
import { RoutesMapper } from '@nestjs/core/middleware/routes-mapper.js';
import { mapToExcludeRoute } from '@nestjs/core/middleware/utils.js';
import { isRouteExcluded } from '@nestjs/core/router/utils/exclude-route.util.js';
import { EscapingLogger } from '../escaping-logger.js';
import { MountedStore } from './mounted-store.js';
import { subtreePattern, wildcardOf } from './route-wildcards.js';

type Exclusion = ReturnType<typeof mapToExcludeRoute>[number];

/**
 * Nest excludes single routes from the global prefix, but the page finds its files and its API by relative URLs. So an
 * exclusion of the page is extended to everything below `path`. That happens within `setGlobalPrefix`, before any
 * module configures middleware, so that the application's middleware follows the routes.
 */
export function prefixExclusionProvider(path: string): FactoryProvider<void> {
  return {
    provide: 'HOLDFAST_ADMIN_PREFIX_EXCLUSION',
    inject: [ApplicationConfig, ModuleRef, HttpAdapterHost],
    useFactory(config: ApplicationConfig, moduleRef: ModuleRef, host: HttpAdapterHost) {
      let hasRedirect = false;
      const setOptions = config.setGlobalPrefixOptions.bind(config);
      config.setGlobalPrefixOptions = (options) => {
        const { exclude = [] } = options;
        if (!config.getGlobalPrefix() || !splitsDashboard(exclude, path)) return setOptions(options);
        const routes = applicationRoutes(Reflect.get(moduleRef, 'container'), config);
        const all = extended(exclude, path, routes);
        setOptions({ ...options, exclude: all });
        if (all === exclude || hasRedirect) return;
        hasRedirect = true;
        redirectPrefixed(host.httpAdapter, config.getGlobalPrefix(), path);
      };
    },
  };
}

/** Keeps the URLs that Nest would have given the routes. A second copy of them would bypass the middleware. */
function redirectPrefixed(adapter: AbstractHttpAdapter, prefix: string, path: string): void {
  const segments = prefix.split('/').filter((segment) => segment !== '');
  const prefixed = `${['', ...segments].join('/')}${path}/`;
  if (prefixed.startsWith(`${path}/`)) return;
  adapter.all(prefixed + wildcardOf(adapter.getType()), (request: unknown, response: unknown) => {
    const url: string = adapter.getRequestUrl(request);
    // The location is relative, in case a proxy has removed a prefix of its own.
    const root = '../'.repeat(url.split('?', 1)[0]!.split('/').length - 2);
    const unprefixed = url.split('/').slice(segments.length + 1);
    adapter.redirect(response, HttpStatus.TEMPORARY_REDIRECT, root + unprefixed.join('/'));
  });
}

/** Whether the exclusions match the page, its files and the API's actions, respectively. */
function excludedParts(exclusions: Exclusion[], path: string): boolean[] {
  return [
    isRouteExcluded(exclusions, `${path}/`, RequestMethod.GET),
    isRouteExcluded(exclusions, `${path}/*`, RequestMethod.GET),
    isRouteExcluded(exclusions, `${path}/api/v1/*`, RequestMethod.POST),
  ];
}

function splitsDashboard(exclusions: Exclusion[], path: string): boolean {
  return new Set(excludedParts(exclusions, path)).size > 1;
}

/** Never moves a route of the application, nor a dashboard that a pattern such as `:slug` matches by accident. */
function extended(exclusions: Exclusion[], path: string, routes: readonly string[]): Exclusion[] {
  const subtree = mapToExcludeRoute([subtreePattern(path)]);
  const specific = exclusions.filter((exclusion) => fixedPart(exclusion) !== '');
  const foreign = routes.find((route) => isRouteExcluded(subtree, route));
  if (foreign === undefined && excludedParts(specific, path).includes(true)) {
    // Nest 11 runs a middleware once for each exclusion that matches a request.
    return [...exclusions.filter((exclusion) => fixedPart(exclusion) !== path), ...subtree];
  }
  const advice =
    foreign === undefined
      ? `Add '${subtreePattern(path)}' to the exclude option of setGlobalPrefix, or choose a path that no exclusion matches.`
      : `Give it a path that it does not share with your route ${foreign}.`;
  new EscapingLogger('HoldfastAdmin').warn(
    `The dashboard at ${path || '/'} cannot work, because only a part of it is excluded from the global prefix. ${advice}`,
  );
  return exclusions;
}

/** The path before the first parameter or wildcard, in the form of a mount path. */
function fixedPart({ path }: Exclusion): string {
  return path.replace(/^\/?/, '/').replace(/\/?([{(*:].*)?$/, '');
}

/** The paths of all routes outside dashboards, without the prefix and the version. */
function applicationRoutes(container: NestContainer, config: ApplicationConfig): string[] {
  const mapper = new RoutesMapper(container, config);
  return [...container.getModules().values()]
    .filter(({ providers }) => !providers.has(MountedStore))
    .flatMap(({ controllers }) => [...controllers.values()])
    .flatMap(({ metatype }) => mapper.mapRouteToRouteInfo(metatype as Type))
    .map(({ path }) => path);
}
