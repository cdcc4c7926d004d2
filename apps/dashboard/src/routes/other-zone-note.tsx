import { Link, useLocation, useSearch } from 'wouter';
import { visibleText } from '../format/untrusted-text.js';
import { useDisplayedZone } from '../settings/time-zone.js';
import styles from './other-zone-note.module.css';
import { withParams } from './search-params.js';

const text = {
  note: (zone: string) => `The dates in this filter are in the time zone ${zone}.`,
  change: (zone: string) => `Use ${zone} instead`,
} as const;

/** Says when the dates of a filter are in another zone than the times on the page, as in a colleague's link. */
export function OtherZoneNote({ zone }: { readonly zone: string | undefined }) {
  const [path] = useLocation();
  const search = useSearch();
  const displayed = useDisplayedZone();
  if (zone === undefined || zone === displayed) return null;
  return (
    <p className={styles.note}>
      {text.note(visibleText(zone))}{' '}
      <Link href={`${path}${withParams(search, { tz: displayed, cursor: undefined })}`}>{text.change(displayed)}</Link>
    </p>
  );
}
