/**
 * The name is a query parameter: browsers and proxies rewrite slashes, dots and percent signs in a path.
 * @param group The group to search for on that page.
 */
export function queueHref(queue: string, group?: string): string {
  return `/queue?name=${encodeURIComponent(queue)}${group === undefined ? '' : `&q=${encodeURIComponent(group)}`}`;
}
