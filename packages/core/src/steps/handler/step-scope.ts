import { StepFailedError } from '@holdfast/contract';
import { aggregatedErrors, causesOf } from '../../errors/error-cause.js';

const CAUSES_MAX = 10;

/** One call of a step. */
export interface CalledStep {
  readonly name: string;
  readonly scope: StepScope;
  /** The failures that the calling code had seen, and that may be the reason for this call. */
  readonly caught: readonly SeenFailure[];
  isAwaited(): boolean;
  /** What its callback last threw in this run. */
  thrown?: { readonly error: unknown };
  failure?: SeenFailure;
}

/** An error that a step has thrown at its caller, or the unsuccessful outcomes that a `spawn` has returned. */
export interface SeenFailure {
  readonly step: CalledStep;
  readonly error?: unknown;
  /** Whether later runs replay it even after an operator has retried the job. */
  isFinal: boolean;
}

/** The steps that a handler, or one call of a callback, has called directly. It decides what their errors lead to. */
export class StepScope {
  /** The step whose callback this is. */
  readonly owner: CalledStep | undefined;
  steps: CalledStep[] = [];
  failures: SeenFailure[] = [];
  running = 0;
  /** Set once the code has ended with an error. Parallel steps may still be running, and may start others. */
  thrown: { readonly error: unknown } | undefined;
  /** What a step threw although it has attempts left. No further step starts, because it could be a fallback. */
  interruption: StepScope['thrown'];
  /** The failures that caused `thrown`. */
  sources: SeenFailure[] = [];
  #lastEnded: CalledStep | undefined;
  #earlierNames: ReadonlySet<string> | undefined;

  constructor(owner?: CalledStep) {
    this.owner = owner;
  }

  start(name: string, isAwaited: () => boolean): CalledStep {
    if (this.#earlierNames?.has(name)) {
      // An interceptor is calling the handler again.
      this.#earlierNames = undefined;
      this.failures = [];
    }
    this.running++;
    const step = { name, scope: this, caught: this.#caught(), isAwaited };
    this.steps.push(step);
    return step;
  }

  end(step: CalledStep): void {
    this.running--;
    this.#lastEnded = step;
    if (step.failure !== undefined) this.failures.push(step.failure);
  }

  /** An error that wraps no step's error is attributed to the step that has just failed, if there is one. */
  fail(error: unknown): void {
    this.thrown = { error };
    const chain = [error, ...causesOf(error, CAUSES_MAX)].flatMap((link) => [link, ...aggregatedErrors(link)]);
    // Steps can throw the same object, and then the last counts.
    this.sources = chain.flatMap((link) => this.failures.findLast((failure) => isErrorOf(failure, link)) ?? []);
    const { thrown, failure } = this.#lastEnded ?? {};
    if (this.sources.length === 0 && thrown && failure) this.sources = [failure];
  }

  /** Continues with the interceptors and filters around a handler that has thrown, which may call steps too. */
  reopen(): void {
    if (this.steps.length > 0) this.#earlierNames = new Set(this.steps.map(({ name }) => name));
    this.steps = [];
    this.#lastEnded = undefined;
    this.thrown = undefined;
  }

  /** After `Promise.all` has rejected, only a branch that continues directly from an error has caught it. */
  #caught(): SeenFailure[] {
    if (this.thrown === undefined) return this.failures.filter(({ step }) => step.isAwaited());
    const failure = this.#lastEnded?.failure;
    return failure === undefined || this.sources.includes(failure) ? [] : [failure];
  }
}

/** The causes of a `StepFailedError` count too, because a handler may throw the callback's error in its place. */
function isErrorOf({ error }: SeenFailure, thrown: unknown): boolean {
  return error === thrown || (error instanceof StepFailedError && causesOf(error, CAUSES_MAX).includes(thrown));
}

/** From the innermost callback to the handler. */
export function scopesAround({ scope }: CalledStep): StepScope[] {
  return scope.owner === undefined ? [scope] : [scope, ...scopesAround(scope.owner)];
}
