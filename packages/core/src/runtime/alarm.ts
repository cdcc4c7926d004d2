import type { Clock } from '@holdfast/contract';

/** A sleep that can be cut short. A `ring` while nobody sleeps ends the next sleep immediately, so none is lost. */
export class Alarm {
  readonly #clock: Clock;
  readonly #unref: boolean;
  #hasRung = false;
  #wake: (() => void) | undefined;

  constructor(clock: Clock, unref: boolean) {
    this.#clock = clock;
    this.#unref = unref;
  }

  ring(): void {
    this.#hasRung = true;
    this.#wake?.();
  }

  /** Forgets earlier rings. Call it before reading what they announced. */
  reset(): void {
    this.#hasRung = false;
  }

  async sleep(ms: number): Promise<void> {
    if (!this.#hasRung && ms > 0) {
      await new Promise<void>((resolve) => {
        const timer = this.#clock.setTimer(ms, resolve, this.#unref);
        this.#wake = () => {
          this.#clock.clearTimer(timer);
          resolve();
        };
      });
    }
    this.#wake = undefined;
    this.#hasRung = false;
  }
}
