import type { HistogramName } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useId, useMemo, useState } from 'react';
import { latencyQuery } from '../../../api/latency.js';
import { serverClock } from '../../../api/server-clock.js';
import chart from '../../../charts/chart-frame.module.css';
import { chartText } from '../../../charts/chart-text.js';
import { Button } from '../../../components/controls/button.js';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { storageText } from '../storage-text.js';
import { ColumnHistogram } from './column-histogram.js';
import { type Heatmap, heatmapOf } from './heatmap.js';
import styles from './heatmap.module.css';
import { HeatmapCanvas } from './heatmap-canvas.js';
import { HeatmapLegend } from './heatmap-legend.js';
import { HeatmapTable } from './heatmap-table.js';
import { boundsOf, type TimeRange } from './time-ranges.js';

interface HeatmapFrameProps {
  readonly title: ReactNode;
  readonly note: string;
  readonly measure: HistogramName;
  readonly span: TimeRange;
  readonly format: (value: number) => string;
  /** Describes the heatmap for screen readers. */
  readonly summary: (map: Heatmap) => string;
}

/** A distribution over time. It reveals what percentiles hide, such as two peaks or a long tail. */
export function HeatmapFrame(props: HeatmapFrameProps) {
  const { title, note, measure, span } = props;
  const [asTable, setAsTable] = useState(false);
  const titleId = useId();
  const fromMs = () => Math.floor(serverClock.now() - span.lengthMs);
  const latency = useQuery(latencyQuery(measure, span.stepMs, fromMs, useRefresh(SLOW_REFRESH_MS)));
  return (
    <section className={chart.frame} aria-labelledby={titleId}>
      <header className={chart.header}>
        <h2 id={titleId}>{title}</h2>
        <Button variant="quiet" size="small" onClick={() => setAsTable(!asTable)}>
          {asTable ? chartText.chart : chartText.table}
        </Button>
      </header>
      <p className={chart.note}>{note}</p>
      <QueryBoundary query={latency} loading={<Skeleton rows={7} label={storageText.loadingChart} />}>
        {({ points, serverTimeMs, stepMs }) =>
          points.length === 0 ? (
            <EmptyState title={chartText.empty} />
          ) : (
            <HeatmapContent {...props} points={points} stepMs={stepMs} nowMs={serverTimeMs} asTable={asTable} />
          )
        }
      </QueryBoundary>
    </section>
  );
}

interface HeatmapContentProps extends HeatmapFrameProps {
  readonly points: Parameters<typeof heatmapOf>[0];
  readonly stepMs: number;
  readonly nowMs: number;
  readonly asTable: boolean;
}

function HeatmapContent({ points, stepMs, nowMs, span, asTable, format, summary }: HeatmapContentProps) {
  const [cursor, setCursor] = useState<number | null>(null);
  const [fromMs, toMs] = boundsOf(span, points, nowMs);
  const map = useMemo(() => heatmapOf(points, stepMs, fromMs, toMs), [points, stepMs, fromMs, toMs]);
  if (asTable) return <HeatmapTable map={map} format={format} />;
  const shown = cursor ?? map.columns.findLastIndex((column) => column.histogram !== undefined);
  return (
    <>
      <HeatmapLegend map={map} at={shown} announce={cursor !== null} format={format} />
      <div className={styles.beside}>
        <HeatmapCanvas
          map={map}
          format={format}
          label={`${summary(map)} ${chartText.keys}`}
          cursor={cursor}
          onCursor={setCursor}
        />
        <ColumnHistogram map={map} at={shown} format={format} />
      </div>
    </>
  );
}
