import chart from '../../../charts/chart-frame.module.css';
import { classNames } from '../../../components/class-names.js';
import { percentile } from '../../../format/histogram.js';
import { formatCount } from '../../../format/number.js';
import { formatClock } from '../../../format/time.js';
import { storageText } from '../storage-text.js';
import type { Heatmap } from './heatmap.js';
import styles from './heatmap.module.css';

/** High percentiles are unreliable with fewer samples than this. */
export const SAMPLES_FEW = 20;

interface HeatmapLegendProps {
  readonly map: Heatmap;
  readonly at: number;
  /**
   * Whether screen readers announce changes. True only while the cursor is active: the latest values change constantly.
   */
  readonly announce: boolean;
  readonly format: (value: number) => string;
}

/** Percentiles, maximum and sample count of the selected column. */
export function HeatmapLegend({ map, at, announce, format }: HeatmapLegendProps) {
  const column = map.columns[at];
  const histogram = column?.histogram;
  const few = histogram !== undefined && histogram.count < SAMPLES_FEW;
  const value = (percent: number) => {
    const read = histogram === undefined ? undefined : percentile(histogram, percent);
    return read === undefined ? storageText.noData : format(read);
  };
  return (
    <p className={classNames(chart.legend, few && styles.few)} aria-live={announce ? 'polite' : 'off'}>
      <span className={chart.time}>{column === undefined ? storageText.noData : formatClock(column.atMs)}</span>
      <span className={chart.item}>
        <span className={classNames(chart.swatch, styles.median)} aria-hidden="true" />
        p50 <strong>{value(50)}</strong>
      </span>
      <span className={chart.item}>
        <span className={classNames(chart.swatch, chart.caution)} aria-hidden="true" />
        p99 <strong>{value(99)}</strong>
      </span>
      <span className={chart.item}>
        max <strong>{histogram === undefined ? storageText.noData : format(histogram.max)}</strong>
      </span>
      <span className={chart.item}>
        samples <strong>{formatCount(histogram?.count ?? 0)}</strong> {few && storageText.few}
      </span>
    </p>
  );
}
