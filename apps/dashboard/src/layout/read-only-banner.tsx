import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { metaQuery } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { Banner } from '../components/feedback/banner.js';
import { VisibleText } from '../components/text/visible-text.js';
import { formatClock } from '../format/time.js';
import { SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { layoutText } from './layout-text.js';

/** Explains why the store is read-only and when its data was read. */
export function ReadOnlyBanner() {
  const { data: meta, refetch } = useQuery(metaQuery);
  const health = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data?.health;
  const readOnly = meta?.readOnly;
  const asOfMs = health?.asOfMs;
  // `holdfast dashboard` is read-only while the application is stopped. The health shows this long before `meta` does.
  const isMetaStale = meta !== undefined && health !== undefined && (readOnly === undefined) !== (asOfMs === undefined);
  useEffect(() => {
    if (isMetaStale) void refetch();
  }, [isMetaStale, refetch]);
  if (readOnly === undefined) return null;
  const title = asOfMs === undefined ? layoutText.readOnly : layoutText.readOnlyAsOf(formatClock(asOfMs));
  return (
    <Banner tone="caution" title={title}>
      <VisibleText text={readOnly.because} lines />
    </Banner>
  );
}
