import { useLocation, useSearch } from 'wouter';
import { withParams } from '../routes/search-params.js';
import { parseTimeRange, rangeParams, type TimeRange } from './time-range.js';

const PAGES_WITH_RANGE = ['/', '/queues', '/queue', '/leases', '/storage'];

/** The time range in the URL. Each change adds a browser history entry, so Back undoes it. */
export function useTimeRange() {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const hrefOf = (range: TimeRange) => `${path}${withParams(search, rangeParams(range))}`;
  return { ...parseTimeRange(search), hrefOf, setRange: (range: TimeRange) => navigate(hrefOf(range)) };
}

/** Returns a function that adds the current time range to a link, if both pages have one. */
export function useKeepRange(): (href: string) => string {
  const [current] = useLocation();
  const { range } = useTimeRange();
  return (href) => {
    const [path = '', search = ''] = href.split('?');
    const isShared = PAGES_WITH_RANGE.includes(current) && PAGES_WITH_RANGE.includes(path);
    return isShared ? `${path}${withParams(search, rangeParams(range))}` : href;
  };
}
