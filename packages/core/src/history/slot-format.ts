/**
 * A stored slot is a JSON array of strings: its own figures, then the name and the figures of each part. Figures are a
 * sequence of integers in the order of `integersOf`. Missing integers are zero, and further ones are ignored.
 */
import { newDistribution } from './distribution.js';
import { addCount, BACKLOG, COUNTERS, DURATIONS, type Figures, type Slot } from './slots.js';

/**
 * An integer is written in base 32, lowest digit first. The last digit has its own range of characters, so most
 * histogram buckets take one byte. JSON escapes neither range.
 */
const BASE = 32;
const LAST_ZERO = '0'.charCodeAt(0);
const OTHER_ZERO = '^'.charCodeAt(0);

export function formatSlot(slot: Slot): string {
  return JSON.stringify([
    formatFigures(slot),
    ...[...slot.parts].flatMap(([name, part]) => [name, formatFigures(part)]),
  ]);
}

export function parseSlot(value: string): Slot {
  const texts = JSON.parse(value) as string[];
  const parts = new Map<string, Figures>();
  for (let index = 1; index < texts.length; index += 2) parts.set(texts[index]!, parseFigures(texts[index + 1]!));
  return { ...parseFigures(texts[0]!), parts };
}

function integersOf(figures: Figures): number[] {
  const integers = [
    ...COUNTERS.map((name) => figures[name] ?? 0),
    ...BACKLOG.map((name) => figures.backlog?.[name] ?? 0),
  ];
  for (const name of DURATIONS) {
    const { sum, max, first, counts } = figures[name] ?? newDistribution();
    integers.push(counts.length, sum, max, first, ...counts);
  }
  while (integers.at(-1) === 0) integers.pop();
  return integers;
}

function formatFigures(figures: Figures): string {
  const codes: number[] = [];
  for (const integer of integersOf(figures)) {
    let rest = Math.max(0, Math.round(integer));
    for (; rest >= BASE; rest = Math.floor(rest / BASE)) codes.push(OTHER_ZERO + (rest % BASE));
    codes.push(LAST_ZERO + rest);
  }
  return String.fromCharCode(...codes);
}

function parseFigures(text: string): Figures {
  let position = 0;
  function next(): number {
    for (let value = 0, weight = 1; position < text.length; weight *= BASE) {
      const code = text.charCodeAt(position++);
      if (code < OTHER_ZERO) return value + (code - LAST_ZERO) * weight;
      value += (code - OTHER_ZERO) * weight;
    }
    return 0;
  }

  const figures: Figures = {};
  for (const name of COUNTERS) addCount(figures, name, next());
  if (position === text.length) return figures;
  for (const name of BACKLOG) {
    const value = next();
    if (value > 0) figures.backlog = { ...figures.backlog, [name]: value };
  }
  for (const name of DURATIONS) {
    const counts = new Array<number>(next());
    const distribution = { sum: next(), max: next(), first: next(), counts };
    for (let index = 0; index < counts.length; index++) counts[index] = next();
    if (counts.length > 0) figures[name] = distribution;
  }
  return figures;
}
