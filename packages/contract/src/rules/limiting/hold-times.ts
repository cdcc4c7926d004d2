/** When a scope's hold was placed, and when it ends. */
export interface HoldTimes {
  /** 0 if that is unknown. */
  heldAtMs: number;
  heldUntilMs: number;
}

/** The end of a hold. One that was placed in the future, by a clock that has been set back, counts from now. */
export function holdEndMs({ heldAtMs, heldUntilMs }: HoldTimes, nowMs: number): number {
  return heldUntilMs - Math.max(0, heldAtMs - nowMs);
}

/**
 * Moves a hold that was placed in the future to now.
 * @returns whether it did. The change must then be kept, or the hold would never end on time.
 */
export function moveHoldBack(hold: HoldTimes, nowMs: number): boolean {
  if (hold.heldAtMs <= nowMs) return false;
  hold.heldUntilMs = holdEndMs(hold, nowMs);
  hold.heldAtMs = nowMs;
  return true;
}
