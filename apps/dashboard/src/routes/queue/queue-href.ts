/**
 * The name is a query parameter: browsers and proxies rewrite slashes, dots and percent signs in a path.
 * @param group The group to search for on that page.
 */
export function queueHref(queue: string, group?: string): string {
  return `/queue?name=${encodeURIComponent(queue)}${group === undefined ? '' : `&q=${encodeURIComponent(group)}`}`;
}

/** The queue's page, listing only the groups that a dead job holds. */
export function heldGroupsHref(queue: string): string {
  return `${queueHref(queue)}&groups=held`;
}
