/**
 * The queues that a limiter has turned down, in the order in which it will serve them.
 *
 * A queue passes its limiters in name order, and waits in one line at a time. Other queues use the limiters that it
 * has passed meanwhile. If one of those is full when its turn comes, the queue *reserves* all that it has reached, or it
 * might never find them free together. Reservations are at the front of a line, and in the same order in all lines, so
 * two queues never wait for each other.
 */
import type { LimitBounds } from '../../limits.js';

/** A queue loses its place when nobody has claimed from it for this long. */
export const LINE_PATIENCE_MS = 2000;

/** How often a waiting claim asks again in order to keep its places. */
export const LINE_RENEWAL_MS = LINE_PATIENCE_MS / 4;

/** Slots are kept idle for at most this long before a rate or hold allows the job. */
const SLOT_LEAD_MS = 10_000;

export interface LinePlace {
  readonly queue: string;
  /** The last time that a claim on the queue was turned down, or was still waiting. */
  seenAtMs: number;
  /** Identifies the job names of the claim that was last turned down. Absent if it asked for all names. */
  namesKey?: string | undefined;
  /** Makes the place a reservation. Until this time, it lets other queues pass. */
  reservedFromMs?: number | undefined;
}

/** One of a job's limiters. */
export interface LimiterState {
  readonly limits: LimitBounds;
  /** When the limits allow the job, regardless of the line. Infinity if time alone will not allow it. */
  readonly freeMs: number;
  /** Without the places that have lapsed. */
  readonly line: readonly LinePlace[];
}

/** Where a queue waits for its limiters. */
export interface LimiterWait {
  /** The last limiter that the queue has reached. */
  readonly index: number;
  /** When to ask again, or Infinity if only a change can help. */
  readonly retryAtMs: number;
  /** The place that the queue waits for, if the limiter has capacity. */
  readonly behind?: LinePlace;
  /** Present if the queue reserves the limiters up to `index`: `reservedFromMs` for each of them. */
  readonly reservations?: readonly number[];
}

type Obstacle = Pick<LimiterWait, 'retryAtMs' | 'behind'>;

/** Equal for claims that ask for the same job names. */
export function namesKeyOf(names: Iterable<string> | undefined, exceptNames?: Iterable<string>): string | undefined {
  if (exceptNames !== undefined) return `except ${namesKeyOf(exceptNames)}`;
  return names && JSON.stringify([...new Set(names)].sort());
}

/** Whether a claim with these names holds the queue's place. Other claims see other jobs, and cannot give it up. */
export function holdsPlace(line: readonly LinePlace[], queue: string, namesKey: string | undefined): boolean {
  return line.some((place) => place.queue === queue && place.namesKey === namesKey);
}

/** Call before a claim on `queue` asks the limiter. Drops the other queues that have lost their place. */
export function dropLapsedPlaces(line: LinePlace[], queue: string, nowMs: number): void {
  for (let index = line.length - 1; index >= 0; index--) {
    const place = line[index]!;
    if (place.queue !== queue && Math.abs(nowMs - place.seenAtMs) >= LINE_PATIENCE_MS) line.splice(index, 1);
  }
}

/**
 * Returns `undefined` if a job of the queue may start. Otherwise, pass the result to `takePlaces`.
 * @param limiters those that count the job's queue as a whole, or those that count its group, in name order
 */
export function askLimiters(limiters: readonly LimiterState[], queue: string, nowMs: number): LimiterWait | undefined {
  const reached = limiters.findLastIndex(({ line }) => placeOf(line, queue) !== undefined);
  const obstacles = limiters.map((limiter, index) => obstacleOf(limiter, queue, index < reached, nowMs));
  const first = obstacles.findIndex((obstacle) => obstacle !== undefined);
  const obstacle = obstacles[first];
  if (obstacle === undefined) return undefined;
  if (first > reached) return { ...obstacle, index: first };
  const awaited = obstacles[reached];
  if (awaited !== undefined && !isReservation(placeOf(limiters[reached]!.line, queue)!)) {
    return { ...awaited, index: reached };
  }
  return {
    ...obstacle,
    index: reached,
    retryAtMs: Math.min(obstacle.retryAtMs, nowMs + LINE_RENEWAL_MS),
    reservations: reservationTimes(limiters.slice(0, reached + 1), nowMs),
  };
}

/**
 * Gives a queue the places of `wait`, and removes its others. If it already has those places, it keeps its position.
 * @param lines of the limiters that were passed to `askLimiters`
 * @returns the indexes of the lines in which it gave up a place, which may let another queue go
 */
export function takePlaces<Place extends LinePlace>(
  lines: readonly Place[][],
  wait: LimiterWait,
  place: Place,
): number[] {
  const { index: last, reservations } = wait;
  const reserves = reservations !== undefined;
  const isWanted = (index: number) => (reserves ? index <= last : index === last);
  const known = lines.map((line) => placeOf(line, place.queue));
  const stays = known.every((old, index) => !isWanted(index) || (old !== undefined && isReservation(old) === reserves));
  const left: number[] = [];
  for (const [index, line] of lines.entries()) {
    const renewed = { ...place, reservedFromMs: reservations?.[index] };
    if (stays && isWanted(index)) {
      Object.assign(known[index]!, renewed);
      continue;
    }
    if (known[index] !== undefined) left.push(index);
    leaveLine(line, place.queue);
    if (isWanted(index)) line.splice(reserves ? line.filter(isReservation).length : line.length, 0, renewed);
  }
  return left;
}

/** Call when the queue has had its turn, or has no job that waits for this limiter. */
export function leaveLine(line: LinePlace[], queue: string): void {
  const index = line.findIndex((place) => place.queue === queue);
  if (index >= 0) line.splice(index, 1);
}

/** @param isPassed whether the queue has had its turn in this line. It then waits only for reservations. */
function obstacleOf(
  { freeMs, line }: LimiterState,
  queue: string,
  isPassed: boolean,
  nowMs: number,
): Obstacle | undefined {
  if (freeMs > nowMs) return { retryAtMs: freeMs };
  for (const place of line) {
    if (place.queue === queue) break;
    const blocks = place.reservedFromMs === undefined ? !isPassed : place.reservedFromMs <= nowMs;
    if (blocks) return { retryAtMs: place.seenAtMs + LINE_PATIENCE_MS, behind: place };
  }
  return undefined;
}

/** If a rate or hold delays the job anyway, each limiter is reserved only in time to be free by then. */
function reservationTimes(limiters: readonly LimiterState[], nowMs: number): number[] {
  const dueMs = Math.max(nowMs, ...limiters.map(({ freeMs }) => freeMs).filter(Number.isFinite));
  return limiters.map(({ limits }) => dueMs - Math.max(limits.rate?.perMs ?? 0, limits.concurrency ? SLOT_LEAD_MS : 0));
}

function placeOf<Place extends LinePlace>(line: readonly Place[], queue: string): Place | undefined {
  return line.find((place) => place.queue === queue);
}

function isReservation({ reservedFromMs }: LinePlace): boolean {
  return reservedFromMs !== undefined;
}
