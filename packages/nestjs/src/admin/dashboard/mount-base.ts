import { type AdminRequest, rawPath, routePattern } from '../http/admin-request.js';

const FORWARDED_PREFIX = /^(\/[\w.~-]+)+\/?$/;
const FORWARDED_PREFIX_LENGTH_MAX = 256;
const PATH_CHARACTERS = /[^\w\-.~%!$&'()*+,;=:@/]/g;

/** A request path, split at the dashboard's mount point. `tail` is not decoded and has no leading slash. */
export interface MountedPath {
  readonly mount: string;
  readonly tail: string;
}

/**
 * Takes the number of mount segments from the route pattern and their values from the request. This handles global
 * prefixes, prefixes with parameters and differences in case.
 */
export function mountedPath(request: AdminRequest): MountedPath {
  const pattern = routePattern(request)
    .split('/')
    .filter((segment) => segment !== '');
  const wildcard = pattern.findIndex((segment) => segment.startsWith('*'));
  const mountSegments = wildcard === -1 ? pattern.length : wildcard;
  const segments = rawPath(request).split('/').slice(1);
  return {
    mount: segments
      .slice(0, mountSegments)
      .map((segment) => `/${segment}`)
      .join(''),
    tail: segments.slice(mountSegments).join('/'),
  };
}

/** The value of `<base href>`: the mount path as the browser sees it, with a trailing slash. Always same-origin. */
export function baseHref(request: AdminRequest): string {
  const path = `${forwardedPrefix(request)}${mountedPath(request).mount}/`;
  // `//name` and `/\name` would lead to another origin.
  return path.replace(PATH_CHARACTERS, encodeURIComponent).replace(/^\/{2,}/, '/');
}

/** The prefix that a proxy stripped, from `X-Forwarded-Prefix`. Ignored unless it is a plain path. */
function forwardedPrefix(request: AdminRequest): string {
  const given = request.headers['x-forwarded-prefix'];
  if (typeof given !== 'string' || given.length > FORWARDED_PREFIX_LENGTH_MAX || !FORWARDED_PREFIX.test(given))
    return '';
  const segments = given.split('/').filter((segment) => segment !== '');
  if (segments.some((segment) => segment === '.' || segment === '..')) return '';
  return segments.map((segment) => `/${segment}`).join('');
}
