import type uPlot from 'uplot';
import { formatMinute } from '../format/time.js';
import type { ChartColours } from './chart-colours.js';
import type { Series } from './series.js';

/** Axis steps (0.1, 0.2, 0.5, 1, 2, …) that a rate label can show without rounding. */
const VALUE_STEPS = Array.from({ length: 10 }, (_, power) =>
  [1, 2, 5].map((digit) => (digit * 10 ** power) / 10),
).flat();
/** The labels show minutes, so ticks are at least a minute apart. */
const TIME_STEPS_SECONDS = [60, 120, 300, 600, 900, 1_800, 3_600];

interface ChartSetup {
  readonly width: number;
  readonly height: number;
  readonly colours: ChartColours;
  readonly series: readonly Series[];
  readonly scale: 'linear' | 'log';
  readonly format: (value: number) => string;
  readonly onCursor: (index: number | null) => void;
}

export function chartOptions(setup: ChartSetup): uPlot.Options {
  const { colours } = setup;
  return {
    width: setup.width,
    height: setup.height,
    legend: { show: false },
    cursor: { y: false, points: { size: 6 }, drag: { x: false, y: false } },
    hooks: { setCursor: [(plot) => setup.onCursor(plot.cursor.idx ?? null)] },
    scales: { x: { time: true }, y: valueScale(setup.scale) },
    axes: [timeAxis(colours), valueAxis(colours, setup)],
    series: [
      {},
      ...setup.series.map((line) => ({
        label: line.label,
        stroke: colours[line.tone],
        width: line.tone === 'muted' ? 1 : 1.5,
        points: { show: true, size: 3, filter: (plot: uPlot, index: number) => isolatedPoints(plot.data[index] ?? []) },
      })),
    ],
  };
}

/** Indexes of values with a gap on both sides. No line reaches them, so they are drawn as dots. */
function isolatedPoints(values: ArrayLike<number | null | undefined>): number[] {
  const isEmpty = (index: number) => (values[index] ?? null) === null;
  return Array.from(values, (_, index) => index).filter(
    (index) => !isEmpty(index) && isEmpty(index - 1) && isEmpty(index + 1),
  );
}

/** Latencies span orders of magnitude and use a log scale. Counts use a linear scale that starts at zero. */
function valueScale(scale: 'linear' | 'log'): uPlot.Scale {
  if (scale === 'log') return { distr: 3, log: 10 };
  return { range: (_plot, _min, max) => [0, Math.max(1, max * 1.1)] };
}

function timeAxis(colours: ChartColours): uPlot.Axis {
  return {
    ...axisStyle(colours),
    size: 30,
    grid: { show: false },
    space: 56,
    incrs: TIME_STEPS_SECONDS,
    values: (_plot, splits) => splits.map((seconds) => formatMinute(seconds * 1_000)),
  };
}

function valueAxis(colours: ChartColours, { scale, format }: ChartSetup): uPlot.Axis {
  const style = axisStyle(colours);
  return {
    ...style,
    size: 62,
    space: 36,
    ...(scale === 'log' ? onlyPowersOfTen(style) : { incrs: VALUE_STEPS }),
    values: (_plot, splits) => splits.map((value) => (value === null ? '' : format(value))),
  };
}

/** By default a log scale has a tick at every digit (1, 2, … 9, 10, 20, …), which is too dense. */
function onlyPowersOfTen({ grid, ticks }: uPlot.Axis): uPlot.Axis {
  const filter: uPlot.Axis.Filter = (_plot, splits) => splits.map((value) => (isPowerOfTen(value) ? value : null));
  return { filter, grid: { ...grid, filter }, ticks: { ...ticks, filter } };
}

function axisStyle(colours: ChartColours): uPlot.Axis {
  const line = { stroke: colours.grid, width: 1 };
  return { stroke: colours.text, font: colours.font, grid: line, ticks: { ...line, size: 4 }, gap: 6 };
}

function isPowerOfTen(value: number): boolean {
  return Number.isInteger(Number(Math.log10(value).toFixed(6)));
}
