import { classNames } from '../class-names.js';
import styles from './sparkline.module.css';

export interface SparkSeries {
  readonly tone: 'muted' | 'accent' | 'danger' | 'caution' | 'text';
  readonly values: readonly number[];
}

interface SparklineProps {
  readonly series: readonly SparkSeries[];
  readonly width: number;
  readonly height: number;
  /** The number of points that fill the width. A shorter series is aligned to the right. */
  readonly slots?: number;
  /** Describes the chart for screen readers. */
  readonly label: string;
}

/** A small line chart. All series share a scale that starts at zero. */
export function Sparkline({ series, width, height, slots, label }: SparklineProps) {
  const top = Math.max(1, ...series.flatMap((line) => line.values));
  const slotCount = Math.max(2, slots ?? 0, ...series.map((line) => line.values.length));
  return (
    <svg
      role="img"
      aria-label={label}
      className={styles.spark}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
    >
      <line className={styles.floor} x1={0} x2={width} y1={height - 1} y2={height - 1} />
      {series.map((line) => (
        <polyline
          key={line.tone}
          className={classNames(styles.line, styles[line.tone])}
          points={points(line.values, slotCount, top, width, height)}
        />
      ))}
      {/* A dot on the latest value. Without it, a series of one or two points is barely visible. */}
      {series
        .filter(({ values }) => slots !== undefined || values.length === 1)
        .map((line) => {
          const now = points(line.values.slice(-1), slotCount, top, width, height);
          return (
            <polyline key={line.tone} className={classNames(styles.end, styles[line.tone])} points={`${now} ${now}`} />
          );
        })}
    </svg>
  );
}

function points(values: readonly number[], slotCount: number, top: number, width: number, height: number): string {
  const from = slotCount - values.length;
  return values
    .map((value, index) => {
      const x = ((from + index) / (slotCount - 1)) * (width - 2) + 1;
      const y = height - 1.5 - (value / top) * (height - 3);
      return `${x.toFixed(1)},${y.toFixed(1)}`;
    })
    .join(' ');
}
