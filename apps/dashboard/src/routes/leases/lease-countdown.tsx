import { useReadOnly } from '../../api/meta.js';
import table from '../../components/data/table.module.css';
import { Countdown } from '../../components/text/countdown.js';
import { leasesText } from './leases-text.js';

interface LeaseCountdownProps {
  readonly endsAtMs: number;
  readonly lengthMs: number;
  readonly overdue: (text: string) => string;
}

/** The time left on a lease. Unknown for a read-only store, because renewals are not written to the log. */
export function LeaseCountdown(props: LeaseCountdownProps) {
  return useReadOnly() === undefined ? (
    <Countdown {...props} />
  ) : (
    <span className={table.muted}>{leasesText.endUnknown}</span>
  );
}
