import { mapToExcludeRoute } from '@nestjs/core/middleware/utils.js';

/** Nest 10 and its Express 4 have no named wildcards. Nest does not export its version, so this tests the syntax. */
const HAS_NAMED_WILDCARDS = mapToExcludeRoute(['/*path'])[0]!.pathRegex.test('/any');

/** The last segment of a route that matches the rest of the URL. */
export function wildcardOf(framework: string): string {
  return framework === 'fastify' || !HAS_NAMED_WILDCARDS ? '*' : '*path';
}

/**
 * An exclusion from the global prefix that matches `path` and everything below it. Nest also mounts middleware on this
 * pattern. With the usual `/(.*)` of Nest 10, Express 4 would not match it, and would skip the middleware.
 */
export function subtreePattern(path: string): string {
  return path + (HAS_NAMED_WILDCARDS ? '{/*path}' : '/:path([^#]+)?');
}
