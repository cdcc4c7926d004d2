import { isoTime } from '../../format/time.js';
import type { TimeZone } from '../../settings/time-zone.js';
import styles from './action-form.module.css';

interface TimeFieldProps {
  readonly label: string;
  readonly value: string;
  readonly autoFocus?: boolean;
  readonly onValue: (value: string) => void;
}

export function TimeField({ label, onValue, ...rest }: TimeFieldProps) {
  return (
    <label className={styles.field}>
      <span>{label}</span>
      <input {...rest} type="datetime-local" onChange={(event) => onValue(event.target.value)} />
    </label>
  );
}

/** `NaN` if the field is empty or incomplete. */
export function parseField(value: string, zone: TimeZone): number {
  return value === '' ? Number.NaN : Date.parse(zone === 'utc' ? `${value}Z` : value);
}

/** Rounds down to the minute. */
export function fieldValue(atMs: number, zone: TimeZone): string {
  const offsetMs = zone === 'utc' ? 0 : new Date(atMs).getTimezoneOffset() * 60_000;
  return isoTime(atMs - offsetMs)?.slice(0, 16) ?? '';
}
