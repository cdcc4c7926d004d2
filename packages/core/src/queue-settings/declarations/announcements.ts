/** What each process declares, and whose declaration applies. No I/O. */
import type { SettingValue, SettingValues } from './setting-table.js';

/** The entry that a process renews for as long as it runs. */
export interface Announcement {
  readonly id: string;
  /** For log lines, such as "process 4711 on web-1". */
  readonly process: string;
  /** Above that of every process that was running when this one finished its startup. 0 until then. */
  readonly rank: number;
  readonly declared: SettingValues;
  /** During startup: the values to restore if it fails. */
  readonly replaced: SettingValues;
  /** The queues for which it has job defaults. Those with the highest precedence apply. */
  readonly defaults?: readonly (readonly [queue: string, precedence: number])[];
}

export interface Announcements {
  readonly running: readonly Announcement[];
  readonly ended: readonly Announcement[];
}

/** Of the processes that declare a setting, the one that started last. */
export function winnerOf(setting: string, running: readonly Announcement[]): Announcement | undefined {
  const declarers = running.filter(({ declared }) => setting in declared);
  return declarers.sort(latestFirst)[0];
}

export function latestFirst(one: Announcement, other: Announcement): number {
  return other.rank - one.rank || (one.id < other.id ? -1 : 1);
}

/**
 * The value that a setting should have. Every process reaches the same result, so any of them can write it. A value
 * that no process announced stays, because its writer may be a caller of `Limits.declare` that still runs.
 */
export function settledValue(setting: string, stored: SettingValue, { running, ended }: Announcements): SettingValue {
  const winner = winnerOf(setting, running);
  if (winner === undefined || winner.rank === 0) return valueBeforeStartup(setting, stored, ended);
  const isAnnounced = [...running, ...ended].some(({ declared }) => declared[setting] === stored);
  return isAnnounced ? (winner.declared[setting] ?? null) : stored;
}

/** Undoes the write of a process that has not finished its startup, if the stored value comes from one. */
export function valueBeforeStartup(
  setting: string,
  stored: SettingValue,
  among: readonly Announcement[],
): SettingValue {
  const declarers = among.filter(({ declared }) => declared[setting] === stored);
  if (declarers.some(({ rank }) => rank > 0)) return stored;
  const writer = declarers.find(({ replaced }) => setting in replaced);
  return writer === undefined ? stored : (writer.replaced[setting] ?? null);
}
