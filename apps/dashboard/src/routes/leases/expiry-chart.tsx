import type { HistoryResponse } from '@holdfast/contract';
import { formatCount } from '../../format/number.js';
import { type ChartContent, HistoryChart } from '../../history/history-chart.js';
import { axisOf, byMinute, hasData, valuesOf } from '../../history/history-series.js';
import { historyText } from '../../history/history-text.js';
import { useHistory } from '../../history/use-history.js';
import { ZoomLinks } from '../../history/zoom-links.js';
import { leasesText } from './leases-text.js';

const text = leasesText.chart;

export function ExpiryChart() {
  const query = useHistory();
  return query.data?.recording === false ? null : <HistoryChart query={query} topic="leases" content={expiryChart} />;
}

function expiryChart(response: HistoryResponse, rangeName: string): ChartContent {
  const history = byMinute(response);
  const total = hasData(history) ? text.total(history.totals) : historyText.noData;
  const values = valuesOf(history, (point) => point.leaseExpiries);
  const interrupted = {
    label: text.interrupted,
    tone: 'danger',
    shape: 'bars',
    values: valuesOf(history, (point) => point.interruptedLeases ?? 0),
  } as const;
  return {
    title: text.title,
    note: text.note(history.stepMs),
    summary: `${text.title}, ${rangeName}: ${total ?? text.none}.`,
    data: {
      ...axisOf(history),
      scale: 'linear',
      format: formatCount,
      series: [
        { label: text.series, tone: 'caution', shape: 'bars', values },
        ...(history.totals.interruptedLeases ? [interrupted] : []),
      ],
    },
    footer: (
      <>
        {total !== undefined && <p>{total}</p>}
        <ZoomLinks />
      </>
    ),
  };
}
