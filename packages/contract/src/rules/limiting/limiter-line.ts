/** The queues that a limiter has turned down, in the order in which it will serve them. */

/** A queue loses its place when nobody has claimed from it for this long. */
export const LINE_PATIENCE_MS = 2000;

export interface LinePlace {
  readonly queue: string;
  /** The last time that a claim on the queue was turned down, or was still waiting. */
  seenAtMs: number;
  /** Identifies the job names of the claim that was last turned down. Absent if it asked for all names. */
  namesKey?: string | undefined;
}

/** Equal for claims that ask for the same job names. */
export function namesKeyOf(names: Iterable<string> | undefined): string | undefined {
  return names && JSON.stringify([...new Set(names)].sort());
}

/** Whether a claim with these names holds the queue's place. Other claims see other jobs, and cannot give it up. */
export function holdsPlace(line: readonly LinePlace[], queue: string, namesKey: string | undefined): boolean {
  return line.some((place) => place.queue === queue && place.namesKey === namesKey);
}

/** Drops the queues that have lost their place, and returns whether no other queue is ahead of this one. */
export function isFirstInLine(line: LinePlace[], queue: string, nowMs: number): boolean {
  while (line.length > 0 && line[0]!.queue !== queue && Math.abs(nowMs - line[0]!.seenAtMs) >= LINE_PATIENCE_MS) {
    line.shift();
  }
  return line.length === 0 || line[0]!.queue === queue;
}

/** Call when the limiter turns the queue down. A queue that is already in line keeps its place. */
export function joinLine(line: LinePlace[], queue: string, nowMs: number, namesKey?: string): void {
  const place = line.find((other) => other.queue === queue);
  if (place === undefined) line.push({ queue, seenAtMs: nowMs, namesKey });
  else Object.assign(place, { seenAtMs: nowMs, namesKey });
}

/** Call when the queue has had its turn, or has no job that waits for this limiter. */
export function leaveLine(line: LinePlace[], queue: string): void {
  const index = line.findIndex((place) => place.queue === queue);
  if (index >= 0) line.splice(index, 1);
}
