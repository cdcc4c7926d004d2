import { type ReactNode, useId, useState } from 'react';
import { classNames } from '../components/class-names.js';
import { Button } from '../components/controls/button.js';
import table from '../components/data/table.module.css';
import { ScrollRegion } from '../components/scroll-region.js';
import { formatClock, formatDayAndMinute } from '../format/time.js';
import styles from './chart-frame.module.css';
import { ChartOverlay } from './chart-overlay.js';
import { chartText } from './chart-text.js';
import { type Marker, MarkerLegend } from './markers.js';
import { type ChartData, type Period, type Series, startOf } from './series.js';
import { TimeChart } from './time-chart.js';

export interface ChartFrameProps {
  readonly title: string;
  readonly note: string;
  /** Describes the chart for screen readers. */
  readonly summary: string;
  readonly data: ChartData;
  readonly markers: readonly Marker[];
  readonly onZoom: (period: Period) => void;
  /** Controls beside the title. */
  readonly tools?: ReactNode;
  readonly footer?: ReactNode;
}

/** A time chart with a title, a legend that shows the values at the cursor, and an alternative table view. */
export default function ChartFrame({ title, note, summary, data, markers, onZoom, tools, footer }: ChartFrameProps) {
  const [asTable, setAsTable] = useState(false);
  const [cursor, setCursor] = useState<number | null>(null);
  const titleId = useId();
  const shown = cursor ?? indexesWithValues(data).at(-1) ?? data.length - 1;
  return (
    <section className={styles.frame} aria-labelledby={titleId}>
      <header className={styles.header}>
        <h2 id={titleId}>{title}</h2>
        {tools}
        <Button variant="quiet" size="small" onClick={() => setAsTable(!asTable)}>
          {asTable ? chartText.chart : chartText.table}
        </Button>
      </header>
      <div className={styles.note}>
        <p>{note}</p>
        {!asTable && <MarkerLegend markers={markers} />}
      </div>
      {asTable ? (
        <ChartTable title={title} data={data} />
      ) : (
        <>
          <Legend data={data} at={shown} announce={cursor !== null} />
          <div className={styles.plot}>
            <TimeChart data={data}>
              <ChartOverlay
                data={data}
                markers={markers}
                label={`${summary} ${chartText.keys}`}
                cursor={cursor}
                onCursor={setCursor}
                onZoom={onZoom}
              />
            </TimeChart>
            {data.heatmap !== undefined && <Distribution counts={data.heatmap.counts[shown] ?? []} />}
          </div>
        </>
      )}
      {footer !== undefined && <div className={styles.footer}>{footer}</div>}
    </section>
  );
}

interface LegendProps {
  readonly data: ChartData;
  readonly at: number;
  /**
   * Whether screen readers announce changes. True only while the cursor is active: the latest values change constantly.
   */
  readonly announce: boolean;
}

function Legend({ data, at, announce }: LegendProps) {
  return (
    <p className={styles.legend} aria-live={announce ? 'polite' : 'off'}>
      <span className={styles.time}>{timeAt(data, at)}</span>
      {data.series.map((line) => (
        <span key={line.label} className={styles.item}>
          {line.tone && <span className={classNames(styles.swatch, styles[line.tone])} aria-hidden="true" />}
          {line.label} <strong>{valueAt(data, line, at)}</strong>
        </span>
      ))}
    </p>
  );
}

/** One column of a heatmap, as bars beside its rows. */
function Distribution({ counts }: { readonly counts: readonly number[] }) {
  const most = Math.max(1, ...counts);
  return (
    <div className={styles.distribution} aria-hidden="true">
      {[...counts.entries()].map(([row, count]) => (
        <span key={row} style={{ width: `${(count / most) * 100}%` }} />
      ))}
    </div>
  );
}

/** Newest first. Intervals without data are omitted. */
function ChartTable({ title, data }: Pick<ChartFrameProps, 'title' | 'data'>) {
  return (
    <ScrollRegion className={styles.scroll} label={chartText.tableOf(title)}>
      <table className={classNames(table.table, table.figures, styles.table)}>
        <thead>
          <tr>
            <th scope="col">{chartText.time}</th>
            {data.series.map(({ label }) => (
              <th key={label} scope="col" className={table.number}>
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {indexesWithValues(data)
            .toReversed()
            .map((at) => (
              <tr key={startOf(data, at)}>
                <td>{timeAt(data, at)}</td>
                {data.series.map((line) => (
                  <td key={line.label} className={table.number}>
                    {valueAt(data, line, at)}
                  </td>
                ))}
              </tr>
            ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function indexesWithValues({ length, series }: ChartData): number[] {
  return Array.from({ length }, (_, index) => index).filter((at) => series.some(({ values }) => values[at] !== null));
}

function timeAt(data: ChartData, index: number): string {
  const atMs = startOf(data, index);
  return data.stepMs < 60_000 ? formatClock(atMs) : formatDayAndMinute(atMs);
}

function valueAt(data: ChartData, { values, format = data.format }: Series, index: number): string {
  const value = values[index] ?? null;
  return value === null ? chartText.noValue : format(value);
}
