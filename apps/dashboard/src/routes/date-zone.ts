import { clausesOf } from '@holdfast/contract/internal/filter';

/** Their clocks are 26 hours apart, so even `today` always differs between them. */
const DISTANT_ZONES = ['Etc/GMT+12', 'Etc/GMT-14'];

/**
 * The `tz` parameter for a URL with this filter, which makes its dates mean the same to every reader. Returns
 * `undefined` if the filter needs none.
 * @param current The zone that the URL has. It stays while the filter is edited, so that its dates do not shift.
 * @param initial the zone of a filter's first date
 */
export function zoneOfDates(filter: string, current: string | undefined, initial: string): string | undefined {
  const nowMs = Date.now();
  const [west = [], east] = DISTANT_ZONES.map((timeZone) => clausesOf(filter, { nowMs, timeZone }));
  if (JSON.stringify(west) !== JSON.stringify(east)) return current ?? initial;
  // An invalid term may be a date that is being edited.
  return west.some(({ meaning }) => typeof meaning === 'string') ? current : undefined;
}
