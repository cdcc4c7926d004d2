import { largestOf } from '../../charts/series.js';
import styles from './sparkline.module.css';

export interface SparkSeries {
  readonly tone: 'muted' | 'accent' | 'danger' | 'caution' | 'text';
  /** `null` is a gap. */
  readonly values: readonly (number | null)[];
}

interface SparklineProps {
  readonly series: readonly SparkSeries[];
  readonly width: number;
  readonly height: number;
  /** Describes the chart for screen readers. */
  readonly label: string;
}

/** A small line chart. All series share a scale that starts at zero. */
export function Sparkline({ series, width, height, label }: SparklineProps) {
  const top = Math.max(0, ...series.map(largestOf)) || 1;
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
      {series.map(({ tone, values }) => {
        const { lines, dots } = pathsOf(values, top, width, height);
        return (
          <g key={tone} className={styles[tone]}>
            <path className={styles.line} d={lines} />
            <path className={styles.dot} d={dots} />
          </g>
        );
      })}
    </svg>
  );
}

/** No line reaches a value that has a gap on both sides, so it becomes a dot. */
function pathsOf(values: SparkSeries['values'], top: number, width: number, height: number) {
  const paths = { lines: '', dots: '' };
  for (const [index, value] of values.entries()) {
    if (value === null) continue;
    const x = (values.length === 1 ? 1 : index / (values.length - 1)) * (width - 2) + 1;
    const y = height - 1.5 - (value / top) * (height - 3);
    const point = `${x.toFixed(1)},${y.toFixed(1)}`;
    if (typeof values[index - 1] === 'number') paths.lines += `L${point}`;
    else if (typeof values[index + 1] === 'number') paths.lines += `M${point}`;
    else paths.dots += `M${point}h0`;
  }
  return paths;
}
