export interface DurationFormat {
  /**
   * - `rounded`, the default, suits a measurement: `840 µs`, `1.25 ms`, `12.3 s`, `4 min 12 s`.
   * - `exact` suits a setting, and has every unit: `1 h 30 min 5 s`.
   * - `coarse` suits an age. It has one unit and is rounded down: `4 s`, `12 min`, `47 h`, `2 d`.
   */
  readonly precision?: 'rounded' | 'exact' | 'coarse';
  /** Writes `1 hour 30 minutes` instead of `1 h 30 min`. */
  readonly inWords?: boolean;
}

const DAY = { ms: 86_400_000, symbol: 'd', word: 'day' };
const HOUR = { ms: 3_600_000, symbol: 'h', word: 'hour' };
const MINUTE = { ms: 60_000, symbol: 'min', word: 'minute' };
const SECOND = { ms: 1000, symbol: 's', word: 'second' };
const MILLISECOND = { ms: 1, symbol: 'ms', word: 'millisecond' };
const MICROSECOND = { ms: 0.001, symbol: 'µs', word: 'microsecond' };

type Part = readonly [count: number, unit: typeof DAY];

/** Formats a duration for people. A negative one, as from clocks that differ, counts as zero. */
export function formatDuration(ms: number, { precision = 'rounded', inWords = false }: DurationFormat = {}): string {
  return { rounded, exact, coarse }
    [precision](Math.max(0, ms))
    .map(
      ([count, unit]) =>
        `${count.toLocaleString('en-US')} ${inWords ? unit.word + (count === 1 ? '' : 's') : unit.symbol}`,
    )
    .join(' ');
}

function exact(ms: number): Part[] {
  let restMs = ms;
  const parts = [DAY, HOUR, MINUTE, SECOND, MILLISECOND].flatMap((unit): Part[] => {
    const count = Math.floor(restMs / unit.ms);
    restMs %= unit.ms;
    return count === 0 ? [] : [[count, unit]];
  });
  return parts.length === 0 ? [[0, SECOND]] : parts;
}

/** Three significant digits below a minute, and two units from then on. */
function rounded(ms: number): Part[] {
  const roundedMs = Number(ms.toPrecision(3));
  if (roundedMs < MINUTE.ms) {
    const unit = roundedMs >= SECOND.ms ? SECOND : roundedMs >= 1 || ms === 0 ? MILLISECOND : MICROSECOND;
    return [[roundedMs / unit.ms, unit]];
  }
  const last = ms < HOUR.ms ? SECOND : ms < DAY.ms ? MINUTE : HOUR;
  return exact(Math.round(ms / last.ms) * last.ms);
}

function coarse(ms: number): Part[] {
  const unit = ms >= 2 * DAY.ms ? DAY : ([HOUR, MINUTE].find((one) => ms >= one.ms) ?? SECOND);
  return [[Math.floor(ms / unit.ms), unit]];
}
