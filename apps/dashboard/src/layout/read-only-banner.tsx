import { useQuery } from '@tanstack/react-query';
import { useReadOnly } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { Banner } from '../components/feedback/banner.js';
import { VisibleText } from '../components/text/visible-text.js';
import { formatClock } from '../format/time.js';
import { SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { layoutText } from './layout-text.js';

/** Explains why the store is read-only and when its data was read. */
export function ReadOnlyBanner() {
  const readOnly = useReadOnly();
  const asOfMs = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data?.health.asOfMs;
  if (readOnly === undefined) return null;
  const title = asOfMs === undefined ? layoutText.readOnly : layoutText.readOnlyAsOf(formatClock(asOfMs));
  return (
    <Banner tone="caution" title={title}>
      <VisibleText text={readOnly.because} lines />
    </Banner>
  );
}
