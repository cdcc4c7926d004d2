import { realTime } from '@holdfast/contract/internal';

interface Timer {
  readonly dueAtMs: number;
  readonly fire: () => void;
}

/** A shorter timeout is a pause, which a call in progress may be waiting for. */
const DEADLINE_MS_MIN = 1000;

/**
 * Lets a test skip time on the timers of every SQL store in this thread. The timers also fire in real time, so a call
 * that pauses before a retry needs no help from the test.
 */
export class SkippingTimers {
  readonly #real = { ...realTime };
  readonly #pending = new Map<NodeJS.Timeout, Timer>();
  readonly #elapsedMs: () => number;
  #skippedMs = 0;

  /** @param elapsedMs the real time so far that counts toward the clock and toward deadlines */
  constructor(elapsedMs: () => number = realTime.monotonicMs) {
    this.#elapsedMs = elapsedMs;
  }

  install(): void {
    Object.assign(realTime, {
      setTimeout: (call: () => void, ms: number) => this.#set(call, ms, false),
      setInterval: (call: () => void, ms: number) => this.#set(call, ms, true),
      clearTimeout: (handle: NodeJS.Timeout) => this.#clear(handle),
      clearInterval: (handle: NodeJS.Timeout) => this.#clear(handle),
      monotonicMs: () => this.#countedMs() + this.#skippedMs,
    });
  }

  uninstall(): void {
    Object.assign(realTime, this.#real);
  }

  /** Fires each timer that becomes due once, as if the process had been suspended for `ms`. */
  skip(ms: number): void {
    this.#skippedMs += ms;
    const due = [...this.#pending].filter(([, { dueAtMs }]) => dueAtMs <= this.#skippedMs);
    due.sort(([, one], [, other]) => one.dueAtMs - other.dueAtMs);
    for (const [handle] of due) this.#pending.get(handle)?.fire();
  }

  /** Whole milliseconds, because a rounding error could make a timer miss the skip that should fire it. */
  #countedMs(): number {
    return Math.floor(this.#elapsedMs());
  }

  #set(call: () => void, ms: number, repeats: boolean): NodeJS.Timeout {
    const arm = () => this.#pending.set(handle, { dueAtMs: this.#skippedMs + ms, fire });
    const fire = (): void => {
      if (repeats) arm();
      else this.#clear(handle);
      call();
    };
    const deadlineMs = this.#countedMs() + ms;
    const fireIfDue = (): void => {
      if (this.#countedMs() >= deadlineMs) fire();
    };
    const isDeadline = !repeats && ms >= DEADLINE_MS_MIN;
    const handle = isDeadline ? this.#real.setInterval(fireIfDue, DEADLINE_MS_MIN) : this.#real.setInterval(fire, ms);
    arm();
    return handle;
  }

  #clear(handle: NodeJS.Timeout): void {
    this.#pending.delete(handle);
    this.#real.clearInterval(handle);
  }
}

/** Closes a store whose server is unresponsive, with its time limits running about twenty times as fast. */
export async function closeUnresponsive(store: { close(): Promise<void> }): Promise<void> {
  const timers = new SkippingTimers();
  timers.install();
  const skipping = setInterval(() => timers.skip(100), 5);
  try {
    await store.close();
  } finally {
    clearInterval(skipping);
    timers.uninstall();
  }
}
