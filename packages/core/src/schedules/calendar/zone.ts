import { InvalidArgumentError } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';

export const DAY_MS = 86_400_000;

/** Returns how far the zone's wall clock is ahead of UTC at an instant. */
export type Zone = (atMs: number) => number;

const OFFSET = /GMT(?:([+−-])(\d+):(\d+)(?::(\d+))?)?$/;
/** Creating a formatter takes far longer than using one. */
const zones = new LruMap<string, Zone>(1000);

/** @throws InvalidArgumentError if this version of Node does not know the zone */
export function zoneNamed(name: string): Zone {
  if (name === 'UTC') return () => 0;
  const zone = zones.get(name) ?? createZone(name);
  zones.set(name, zone, 1);
  return zone;
}

/**
 * Returns the first instant after `fromMs`, up to and including `toMs`, at which the zone's offset changes. It checks
 * once a day, because no zone changes its offset and changes it back within one.
 */
export function firstChange(zone: Zone, fromMs: number, toMs: number): number | undefined {
  const offsetMs = zone(fromMs);
  for (let sameMs = fromMs; sameMs < toMs; sameMs += DAY_MS) {
    let changedMs = Math.min(sameMs + DAY_MS, toMs);
    if (zone(changedMs) === offsetMs) continue;
    while (changedMs - sameMs > 1) {
      const middleMs = Math.floor((sameMs + changedMs) / 2);
      if (zone(middleMs) === offsetMs) sameMs = middleMs;
      else changedMs = middleMs;
    }
    return changedMs;
  }
  return undefined;
}

function createZone(name: string): Zone {
  const formatter = formatterFor(name);
  if (formatter === undefined) {
    throw new InvalidArgumentError('zone', name, "an IANA time zone such as 'Europe/Berlin' or 'UTC'");
  }
  return (atMs) => {
    const [, sign, hours = 0, minutes = 0, seconds = 0] = OFFSET.exec(formatter.format(atMs))!;
    return (sign === '+' ? 1000 : -1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) || 0;
  };
}

function formatterFor(timeZone: string): Intl.DateTimeFormat | undefined {
  // An offset such as +01:00 is rejected, because it would not follow daylight saving time.
  if (typeof timeZone !== 'string' || !/^[a-z]/i.test(timeZone)) return undefined;
  try {
    return new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  } catch {
    return undefined;
  }
}
