import type { Clock, TimerHandle } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';

/** The longest delay of `setTimeout`; a longer one would fire at once. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

class SystemTimer implements TimerHandle {
  readonly brand = 'timer';
  #timeout: NodeJS.Timeout | undefined;
  readonly #onStop: (() => void) | undefined;

  constructor(onStop?: () => void) {
    this.#onStop = onStop;
  }

  start(ms: number, call: () => void, unref: boolean): void {
    const rest = ms - TIMEOUT_MS_MAX;
    const next = rest > 0 ? () => this.start(rest, call, unref) : call;
    // `setTimeout` truncates fractions, so it could fire up to a millisecond early.
    this.#timeout = realTime.setTimeout(next, Math.ceil(Math.min(Math.max(ms, 0), TIMEOUT_MS_MAX)));
    if (unref) this.#timeout.unref();
  }

  stop(): void {
    realTime.clearTimeout(this.#timeout);
    this.#onStop?.();
  }
}

export const systemClock: Clock = {
  now: () => realTime.now(),
  monotonicMs() {
    // Unlike `performance.now()`, this counts from the same start in all threads of a process.
    const [seconds, nanoseconds] = realTime.hrtime();
    return seconds * 1000 + nanoseconds / 1e6;
  },
  setTimer(ms, call, unref = false) {
    const timer = new SystemTimer();
    timer.start(ms, call, unref);
    return timer;
  },
  clearTimer(timer) {
    if (timer instanceof SystemTimer) timer.stop();
  },
};

/** The system clock, except that a test can also fire its timers by advancing fake ones. */
export const applicationClock: Clock = {
  ...systemClock,
  setTimer(ms, call, unref) {
    const { setTimeout: set, clearTimeout: clear } = globalThis;
    if (set === realTime.setTimeout || ms > TIMEOUT_MS_MAX) return systemClock.setTimer(ms, call, unref);
    const timer = new SystemTimer(() => clear(fake));
    const fire = (): void => {
      timer.stop();
      call();
    };
    const fake = set(fire, Math.ceil(ms));
    timer.start(ms, fire, unref ?? false);
    return timer;
  },
};
