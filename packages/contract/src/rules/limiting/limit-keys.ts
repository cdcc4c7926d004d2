import type { LimitScope } from '../../limit-store.js';
import type { LimitTarget } from '../../limits.js';

/** The entries in this namespace hold `LimitSettings` as JSON. Stores enforce them. */
export const LIMITS_NAMESPACE = 'holdfast.limits';

/**
 * The stored key of a target or scope. Names may contain any character, so a name that is followed by a group is
 * preceded by its length. With an empty group, the result is the prefix of the keys of all groups.
 */
export function limitKey(of: LimitTarget | LimitScope): string {
  if (of.kind === 'group') return `group/${of.queue.length}/${of.queue}/${of.group}`;
  if (of.kind !== 'limiter') return `${of.kind}/${of.queue}`;
  const { limiter, group } = of as Extract<LimitScope, { kind: 'limiter' }>;
  return group === undefined ? `limiter/${limiter}` : `limiter-group/${limiter.length}/${limiter}/${group}`;
}

/** The inverse of `limitKey`. Returns `undefined` for any other text. */
export function parseLimitKey(key: string): LimitTarget | LimitScope | undefined {
  const [, kind, rest = ''] = /^([a-z-]+)\/(.+)$/s.exec(key) ?? [];
  if (kind === 'queue' || kind === 'groups') return { kind, queue: rest };
  if (kind === 'limiter') return { kind, limiter: rest };
  const [, length, text = ''] = /^([1-9]\d*)\/(.+)$/s.exec(rest) ?? [];
  const name = text.slice(0, Number(length));
  const group = text.slice(name.length + 1);
  if (text[name.length] !== '/' || group === '') return undefined;
  if (kind === 'group') return { kind, queue: name, group };
  return kind === 'limiter-group' ? { kind: 'limiter', limiter: name, group } : undefined;
}
