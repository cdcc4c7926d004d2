/** Returns the figures of each round. */
export async function repeat<Figures>(
  rounds: number,
  measure: (round: number) => Promise<Figures>,
): Promise<Figures[]> {
  const figures: Figures[] = [];
  while (figures.length < rounds) figures.push(await measure(figures.length));
  return figures;
}

/** Divides the first duration by the second. Which one is measured first alternates with the round. */
export async function ratioInTurns(
  round: number,
  overMs: () => Promise<number>,
  underMs: () => Promise<number>,
): Promise<number> {
  if (round % 2 === 0) return (await overMs()) / (await underMs());
  return 1 / ((await underMs()) / (await overMs()));
}

/** Returns the duration in milliseconds. */
export async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

export function rotated<Item>(items: readonly Item[], by: number): Item[] {
  return items.map((_, index) => items[(index + by) % items.length]!);
}
