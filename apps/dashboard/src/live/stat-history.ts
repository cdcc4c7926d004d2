import { useRef } from 'react';

const POINTS_MAX = 60;

/** Records one sample of each stat per response. Returns a lookup of a stat's recent samples, oldest first. */
export function useFigureHistory(values: Readonly<Record<string, number>> | undefined, answeredAtMs: number) {
  const history = useRef({ answeredAtMs: 0, points: new Map<string, readonly number[]>() });
  const kept = history.current;
  if (values !== undefined && answeredAtMs > kept.answeredAtMs) {
    kept.answeredAtMs = answeredAtMs;
    for (const [name, value] of Object.entries(values)) {
      kept.points.set(name, [...(kept.points.get(name) ?? []), value].slice(-POINTS_MAX));
    }
  }
  return (name: string): readonly number[] => kept.points.get(name) ?? [];
}
