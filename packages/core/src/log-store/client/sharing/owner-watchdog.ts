import type { Clock, TimerHandle } from '@holdfast/contract';
import { SOCKET_LIMITS } from '../../protocol/socket/socket-messages.js';

/** The owner counts as unresponsive after this many heartbeats are missing. */
const MISSED_HEARTBEATS_MAX = 5;
export const SILENCE_MS_MAX = MISSED_HEARTBEATS_MAX * SOCKET_LIMITS.heartbeatMs;

/**
 * Reports when nothing arrives from the owner. It counts its own ticks instead of measuring time, so that a blocked
 * event loop in this process is not blamed on the owner.
 */
export class OwnerWatchdog {
  readonly #clock: Clock;
  readonly #onChange: (isSilent: boolean) => void;
  #timer: TimerHandle | undefined;
  #missed = 0;

  constructor(clock: Clock, onChange: (isSilent: boolean) => void) {
    this.#clock = clock;
    this.#onChange = onChange;
  }

  get isSilent(): boolean {
    return this.#missed > MISSED_HEARTBEATS_MAX;
  }

  /** Call for every message from the owner. The first call starts the watchdog. */
  heard(): void {
    const wasSilent = this.isSilent;
    this.#missed = 0;
    if (this.#timer === undefined) this.#setTimer();
    if (wasSilent) this.#onChange(false);
  }

  stop(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
  }

  #setTimer(): void {
    const tick = (): void => {
      this.#setTimer();
      if (++this.#missed === MISSED_HEARTBEATS_MAX + 1) this.#onChange(true);
    };
    this.#timer = this.#clock.setTimer(SOCKET_LIMITS.heartbeatMs, tick, true);
  }
}
