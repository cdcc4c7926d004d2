import { showTimesIn } from '../format/time.js';
import { StoredSetting, useSetting } from './stored-setting.js';

export type TimeZone = 'local' | 'utc';

export const timeZoneSetting = new StoredSetting<TimeZone>(
  'timeZone',
  'local',
  (value): value is TimeZone => value === 'local' || value === 'utc',
);

showTimesIn(timeZoneSetting.get());

/** The IANA name of the zone in which times are shown. */
export function displayedZone(zone = timeZoneSetting.get()): string {
  return zone === 'utc' ? 'UTC' : new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

export function useDisplayedZone(): string {
  return displayedZone(useSetting(timeZoneSetting));
}

export function toggleTimeZone(): void {
  const zone = timeZoneSetting.get() === 'utc' ? 'local' : 'utc';
  // Update the formatters first, because subscribers re-render immediately.
  showTimesIn(zone);
  timeZoneSetting.set(zone);
}
