import uPlot from 'uplot';
import { formatClock, formatDay, formatMinute } from '../format/time.js';
import type { TimeZone } from '../settings/time-zone.js';
import type { ChartColours } from './chart-colours.js';
import { type ChartData, largestOf, type Series, startOf } from './series.js';

/** The space around the plotted area, in CSS pixels. The right margin fits half of a time label. */
export const PLOT_MARGINS = { top: 20, right: 30, bottom: 30, left: 74 } as const;

/** 0.001, 0.002, 0.005, 0.01 and so on. */
const ROUND_VALUES = Array.from({ length: 15 }, (_, power) =>
  [1, 2, 5].map((digit) => (digit * 10 ** power) / 1_000),
).flat();

/** @param data Returns the current data, which changes during the life of a plot. */
export function chartOptions(
  data: () => ChartData,
  colours: ChartColours,
  zone: TimeZone,
): Omit<uPlot.Options, 'width' | 'height'> {
  return {
    ms: 1,
    ...(zone === 'utc' && { tzDate: (atMs: number) => uPlot.tzDate(new Date(atMs), 'Etc/UTC') }),
    padding: [PLOT_MARGINS.top, PLOT_MARGINS.right, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    hooks: { drawAxes: [(plot) => paintHeatmap(plot, data(), colours), (plot) => outlineLines(plot, data(), colours)] },
    scales: { x: { time: true, range: () => [data().fromMs, startOf(data(), data().length)] }, y: valueScale(data) },
    axes: [timeAxis(colours), valueAxis(colours, data)],
    series: [{}, ...data().series.map((line) => seriesOptions(line, colours))],
  };
}

function seriesOptions({ tone, shape }: Series, colours: ChartColours): uPlot.Series {
  if (tone === undefined) return { show: false };
  const colour = colours[tone];
  const bars = shape === 'bars' && uPlot.paths.bars?.({ size: [0.8, 24, 3] });
  if (bars) return { paths: bars, fill: colour, width: 0, points: { show: false } };
  return {
    stroke: colour,
    ...(shape === 'area' && { fill: `color-mix(in srgb, ${colour} 10%, transparent)` }),
    width: tone === 'muted' ? 1 : tone === 'text' ? 2 : 1.5,
    points: { show: true, size: 4, fill: colour, filter: (plot, index) => isolatedPoints(plot.data[index] ?? []) },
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
function valueScale(data: () => ChartData): uPlot.Scale {
  if (data().scale === 'linear') return { range: () => [0, Math.max(1, ...data().series.map(largestOf)) * 1.05] };
  return { distr: 3, log: 10, range: () => logRange(data()), clamp: (_plot, _value, min) => min };
}

function logRange({ heatmap, series }: ChartData): [min: number, max: number] {
  const values =
    heatmap?.edges ?? series.flatMap((line) => (line.tone ? line.values.flatMap((value) => value || []) : []));
  if (values.length === 0) return [1, 10];
  const margin = heatmap === undefined ? 2 : 1;
  return [Math.min(...values) / margin, Math.max(...values) * margin];
}

function timeAxis(colours: ChartColours): uPlot.Axis {
  return {
    ...axisStyle(colours),
    size: PLOT_MARGINS.bottom,
    grid: { show: false },
    space: 60,
    values: (_plot, splits, _axis, _space, stepMs) => splits.map(stepMs < 60_000 ? formatClock : minuteOrDay),
  };
}

function minuteOrDay(atMs: number): string {
  const minute = formatMinute(atMs);
  return minute === '00:00' ? formatDay(atMs) : minute;
}

function valueAxis(colours: ChartColours, data: () => ChartData): uPlot.Axis {
  return {
    ...axisStyle(colours),
    size: PLOT_MARGINS.left,
    gap: 2,
    space: 28,
    incrs: ROUND_VALUES.filter(Number.isInteger),
    ...(data().scale === 'log' && { splits: () => logTicks(...logRange(data())) }),
    filter: (_plot, splits) => splits,
    values: (_plot, splits) => splits.map((value) => data().format(value)),
  };
}

/** By default a log scale has a tick at every digit (1, 2, … 9, 10, 20, …), which is too dense. */
function logTicks(min: number, max: number): number[] {
  const ticks = ROUND_VALUES.filter((value) => value >= min && value <= max);
  return ticks.length > 6 ? ticks.filter(isPowerOfTen) : ticks;
}

/** Shades each cell by the logarithm of its count, so that rare values stay visible. */
function paintHeatmap({ ctx, bbox }: uPlot, { heatmap }: ChartData, colours: ChartColours): void {
  if (heatmap === undefined) return;
  const most = Math.max(...heatmap.counts.flat());
  const width = bbox.width / heatmap.counts.length;
  const height = bbox.height / (heatmap.edges.length - 1);
  const leftOf = (column: number) => Math.round(bbox.left + column * width);
  ctx.save();
  ctx.fillStyle = colours.accent;
  for (const [column, counts] of heatmap.counts.entries()) {
    for (const [row, count] of counts.entries()) {
      if (count === 0) continue;
      ctx.globalAlpha = 0.14 + 0.56 * (Math.log1p(count) / Math.log1p(most));
      const top = bbox.top + bbox.height - (row + 1) * height;
      ctx.fillRect(leftOf(column), top, leftOf(column + 1) - leftOf(column), height - 1);
    }
  }
  ctx.restore();
}

/** Clears a band along each line over a heatmap, because no colour stands out from all of its shades. */
function outlineLines(plot: uPlot, data: ChartData, colours: ChartColours): void {
  if (data.heatmap === undefined) return;
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.beginPath();
  for (const { values } of data.series.filter(({ tone }) => tone !== undefined)) {
    for (const [index, value] of values.entries()) {
      if (value === null) continue;
      const x = plot.valToPos(startOf(data, index + 0.5), 'x', true);
      const y = Math.min(plot.valToPos(value, 'y', true), bbox.top + bbox.height);
      if ((values[index - 1] ?? null) === null) ctx.moveTo(x, y);
      ctx.lineTo(x, y);
    }
  }
  Object.assign(ctx, {
    strokeStyle: colours.surface,
    lineWidth: 5 * uPlot.pxRatio,
    lineCap: 'round',
    lineJoin: 'round',
  });
  ctx.stroke();
  ctx.restore();
}

function axisStyle(colours: ChartColours): uPlot.Axis {
  const line = { stroke: colours.grid, width: 1 };
  return { stroke: colours.label, font: colours.font, grid: line, ticks: { ...line, size: 4 }, gap: 6 };
}

function isPowerOfTen(value: number): boolean {
  return Number.isInteger(Number(Math.log10(value).toFixed(6)));
}
