import type { HistoryResponse } from '@holdfast/contract';
import { formatCount } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';
import { type ChartContent, HistoryChart } from '../../history/history-chart.js';
import { axisOf, byMinute, valuesOf } from '../../history/history-series.js';
import { useHistory } from '../../history/use-history.js';
import { ZoomLinks } from '../../history/zoom-links.js';
import { storageText } from './storage-text.js';

const text = storageText.latency;

/** The recorded latency of commits, for a store that cannot provide a heatmap. */
export function SyncChart() {
  const query = useHistory();
  return query.data?.recording === false ? null : <HistoryChart query={query} topic="storage" content={syncChart} />;
}

function syncChart(response: HistoryResponse, rangeName: string): ChartContent {
  const history = byMinute(response);
  const total = history.totals.sync;
  return {
    title: text.title,
    note: text.note,
    summary: text.summary(text.title, rangeName, total && formatDuration(total.maxMs)),
    data: {
      ...axisOf(history),
      scale: 'log',
      format: formatDuration,
      series: [
        { label: text.p50, tone: 'accent', values: valuesOf(history, ({ sync }) => sync?.p50Ms) },
        { label: text.p99, tone: 'caution', values: valuesOf(history, ({ sync }) => sync?.p99Ms) },
        { label: text.max, values: valuesOf(history, ({ sync }) => sync?.maxMs) },
        { label: text.samples, format: formatCount, values: valuesOf(history, ({ sync }) => sync?.count) },
      ],
    },
    footer: <SyncFooter history={history} />,
  };
}

export function SyncFooter({ history: { totals } }: { readonly history: HistoryResponse }) {
  return (
    <>
      {totals.sync !== undefined && <p>{text.totals(totals.sync)}</p>}
      <ZoomLinks />
    </>
  );
}
