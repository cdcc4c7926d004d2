import type { HistoryEvent, HistoryEventsResponse, HistoryResponse, ServerTime } from '@holdfast/contract';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { getJson } from '../api/http.js';
import { useIsMetaLoading } from '../api/meta.js';
import { serverClock } from '../api/server-clock.js';
import { type RefreshOptions, SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import type { QueryParameters } from '../mount.js';
import { DEFAULT_RANGE, isZoomed, periodAt } from './time-range.js';
import { useTimeRange } from './use-time-range.js';

/** Longer ranges and fixed periods hardly change, so they are polled rarely and never make the page stale. */
const MAX_LIVE_RANGE_MS = 3_600_000;
const RARE_REFRESH_MS = 60_000;
/** Lease expiries can come by the thousand, and have their own chart and list. */
const EVENT_KINDS: readonly HistoryEvent['kind'][] = [
  'started',
  'stopped',
  'crashed',
  'takeover',
  'diskFull',
  'alert',
  'action',
];

/**
 * Reads a route for the page's time range. The previous range stays visible until the new one has loaded.
 * @param refresh Default: depends on the range.
 * @param startOfData Where the data begins, if the start of the range has none. The default range shrinks to that.
 */
export function useRangeQuery<Data extends ServerTime>(
  route: readonly string[],
  params: QueryParameters,
  refresh?: RefreshOptions,
  startOfData?: (data: Data) => number | undefined,
) {
  const { range } = useTimeRange();
  const isLive = !isZoomed(range) && range.lengthMs <= MAX_LIVE_RANGE_MS;
  const polling = useRefresh(isLive ? SLOW_REFRESH_MS : RARE_REFRESH_MS);
  const bounds = () => periodAt(range, Math.ceil(serverClock.now()));
  return useQuery({
    queryKey: [...route, params, range],
    async queryFn({ signal }) {
      const data = await getJson<Data>(route, { ...params, ...bounds() }, signal);
      const fromMs = range === DEFAULT_RANGE ? startOfData?.(data) : undefined;
      return fromMs === undefined ? data : getJson<Data>(route, { ...params, ...bounds(), fromMs }, signal);
    },
    // The server's clock is unknown until its first response.
    enabled: !useIsMetaLoading(),
    placeholderData: keepPreviousData,
    ...(refresh ?? { ...polling, meta: { ...polling.meta, live: isLive } }),
  });
}

/** @param queue Default: all queues. */
export function useHistory(queue?: string) {
  return useRangeQuery<HistoryResponse>(
    ['history'],
    { queue, queues: false },
    undefined,
    ({ points, fromMs, stepMs }) => {
      // A line needs two points.
      const first = Math.min(
        points.findIndex((point) => point !== null),
        points.length - 2,
      );
      return first > 0 ? fromMs + first * stepMs : undefined;
    },
  );
}

export function useHistoryEvents(queue?: string) {
  return useRangeQuery<HistoryEventsResponse>(['history', 'events'], { queue, kind: EVENT_KINDS.join() });
}
