import { lazy, Suspense, useId, useState } from 'react';
import { classNames } from '../components/class-names.js';
import { Button } from '../components/controls/button.js';
import table from '../components/data/table.module.css';
import { EmptyState } from '../components/feedback/empty-state.js';
import { ScrollRegion } from '../components/scroll-region.js';
import { chunkLoadFailed } from '../errors/chunk-load-error.js';
import { formatClock } from '../format/time.js';
import styles from './chart-frame.module.css';
import { chartText } from './chart-text.js';
import { type TimeSeries, withGaps } from './series.js';

const TimeChart = lazy(() => import('./time-chart.js').catch(chunkLoadFailed));

interface ChartFrameProps {
  readonly title: string;
  readonly note: string;
  /** Describes the chart for screen readers. */
  readonly summary: string;
  readonly stepMs: number;
  readonly scale: 'linear' | 'log';
  readonly format: (value: number) => string;
  readonly data: TimeSeries;
  /** `columns` and `rows` hold the same data for the table view. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** Wraps a time chart with a title, a legend that shows the values at the cursor, and an alternative table view. */
export function ChartFrame(props: ChartFrameProps) {
  const [asTable, setAsTable] = useState(false);
  const [cursor, setCursor] = useState<number | null>(null);
  const titleId = useId();
  const data = withGaps(props.data, props.stepMs);
  const empty = props.data.timesMs.length === 0;
  return (
    <section className={styles.frame} aria-labelledby={titleId}>
      <header className={styles.header}>
        <h2 id={titleId}>{props.title}</h2>
        {!empty && (
          <Button variant="quiet" size="small" onClick={() => setAsTable(!asTable)}>
            {asTable ? chartText.chart : chartText.table}
          </Button>
        )}
      </header>
      <p className={styles.note}>{props.note}</p>
      {empty ? (
        <EmptyState title={chartText.empty} />
      ) : asTable ? (
        <ChartTable {...props} />
      ) : (
        <>
          <Legend data={data} at={cursor ?? data.timesMs.length - 1} announce={cursor !== null} format={props.format} />
          <Suspense fallback={<div className={styles.plot} />}>
            <TimeChart
              data={data}
              scale={props.scale}
              format={props.format}
              label={`${props.summary} ${chartText.keys}`}
              cursor={cursor}
              onCursor={setCursor}
            />
          </Suspense>
        </>
      )}
    </section>
  );
}

interface LegendProps {
  readonly data: TimeSeries;
  readonly at: number;
  /**
   * Whether screen readers announce changes. True only while the cursor is active: the latest values change constantly.
   */
  readonly announce: boolean;
  readonly format: (value: number) => string;
}

function Legend({ data, at, announce, format }: LegendProps) {
  const atMs = data.timesMs[at];
  return (
    <p className={styles.legend} aria-live={announce ? 'polite' : 'off'}>
      <span className={styles.time}>{atMs === undefined ? chartText.noData : formatClock(atMs)}</span>
      {data.series.toReversed().map((line) => {
        const value = line.values[at];
        return (
          <span key={line.label} className={styles.item}>
            <span className={classNames(styles.swatch, styles[line.tone])} aria-hidden="true" />
            {line.label} <strong>{value === null || value === undefined ? chartText.noData : format(value)}</strong>
          </span>
        );
      })}
    </p>
  );
}

function ChartTable({ title, columns, rows }: ChartFrameProps) {
  return (
    <ScrollRegion className={styles.scroll} label={chartText.tableOf(title)}>
      <table className={classNames(table.table, styles.table)}>
        <thead>
          <tr>
            {columns.map((column, index) => (
              <th key={column} scope="col" className={index === 0 ? undefined : table.number}>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.toReversed().map((row, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: rows are stateless.
            <tr key={index}>
              {row.map((cell, column) => (
                <td key={columns[column]} className={column === 0 ? undefined : table.number}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
