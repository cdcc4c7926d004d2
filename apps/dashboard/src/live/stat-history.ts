import { useRef } from 'react';

const POINTS_MAX = 60;

/** Records one sample of each stat per response. Returns a lookup of a stat's recent samples, oldest first. */
export function useStatHistory(values: Readonly<Record<string, number>> | undefined, updatedAtMs: number) {
  const history = useRef({ updatedAtMs: 0, points: new Map<string, readonly number[]>() });
  const state = history.current;
  if (values !== undefined && updatedAtMs > state.updatedAtMs) {
    state.updatedAtMs = updatedAtMs;
    for (const [name, value] of Object.entries(values)) {
      state.points.set(name, [...(state.points.get(name) ?? []), value].slice(-POINTS_MAX));
    }
  }
  return (name: string): readonly number[] => state.points.get(name) ?? [];
}
