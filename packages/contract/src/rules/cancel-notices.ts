/**
 * A store writes a notice when a waiting job is cancelled or expires, but only if a worker has recorded that it listens
 * for that. Otherwise it only counts expiries, in one entry for each queue and job name. All these entries share the
 * namespace of the death notices, where every release deletes an entry that it cannot read when that is due.
 */
import type { Cancellation } from '../cancellation.js';
import {
  type CancelNotice,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
  type DeathEntry,
  deathEntry,
  deathValue,
  eventOfCancellation,
  keyPrefixOf,
  parseDeath,
} from './death-notices.js';

export const LISTENED_EVENTS = ['cancelled', 'expired'] as const;
export type ListenedEvent = (typeof LISTENED_EVENTS)[number];

/** Workers renew a listener's entry daily, so it outlasts them by at least a week. */
const LISTENER_KEPT_MS = 8 * 86_400_000;

type NamedJob = Pick<CancelNotice['job'], 'queue' | 'name'>;

/** Sorts before the keys of notices. */
export function listenerPrefix(event: ListenedEvent): string {
  return `!${event}/`;
}

/** @param name is empty for a worker that handles all names */
export function listenerEntry(event: ListenedEvent, queue: string, name: string, nowMs: number): DeathEntry {
  const dueAtMs = Math.ceil(nowMs) + LISTENER_KEPT_MS;
  return { namespace: DEATHS_NAMESPACE, key: listenerKey(event, queue, name), value: '', dueAtMs };
}

/** The entries that `listenedUntilMs` looks up. */
export function listenerKeys(cancellation: Cancellation, { queue, name }: NamedJob): string[] {
  return ['', name].map((handled) => listenerKey(eventOfCancellation(cancellation), queue, handled));
}

/**
 * When the last listener for this cancellation lapses. Returns `undefined` if the job needs no notice.
 * @param dueAtMsOf returns the due time of an entry in the namespace of the death notices, if that entry exists
 */
export function listenedUntilMs(
  cancellation: Cancellation,
  job: NamedJob,
  nowMs: number,
  dueAtMsOf: (key: string) => number | undefined,
): number | undefined {
  const untilMs = Math.max(...listenerKeys(cancellation, job).map((key) => dueAtMsOf(key) || 0));
  return untilMs > nowMs ? untilMs : undefined;
}

/**
 * The notice is due when its listener lapses, so that none outlasts a listener that was removed.
 * @param serial See `deathEntry`.
 */
export function cancelEntry(notice: CancelNotice, untilMs: number, serial: string | number): DeathEntry {
  return { ...deathEntry(notice, 0, serial), dueAtMs: untilMs };
}

export function expiryCountKey(job: CancelNotice['job']): string {
  return `${keyPrefixOf({ job, cancellation: { by: 'expiry' }, count: 0 })}count`;
}

/**
 * Adds jobs that have no listener to the count of their name.
 * @param stored the value under `expiryCountKey`, if there is one
 */
export function expiryCountEntry(
  latest: CancelNotice['job'],
  added: number,
  stored: string | undefined,
  nowMs: number,
): DeathEntry {
  const { count = 0, claim } = (parseDeath(stored ?? '') ?? {}) as Partial<CancelNotice>;
  const value = deathValue({
    job: latest,
    cancellation: { by: 'expiry' },
    count: count + added,
    ...(claim && { claim }),
  });
  const dueAtMs = Math.ceil(nowMs) + DEATH_NOTICE_KEPT_MS;
  return { namespace: DEATHS_NAMESPACE, key: expiryCountKey(latest), value, dueAtMs };
}

function listenerKey(event: ListenedEvent, queue: string, name: string): string {
  return `${listenerPrefix(event)}${Buffer.byteLength(queue)}:${queue}/${name}`;
}
