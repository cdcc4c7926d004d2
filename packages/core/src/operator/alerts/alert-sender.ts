import type { AlertMessage, AlertNotification, Clock } from '@holdfast/contract';
import type { BackgroundTask } from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import { messageOf, testMessage, toNotification } from './alert-message.js';
import { announce } from './alert-state.js';
import type { AlertStorage, Draft } from './alert-storage.js';

const TIMEOUT_MS = 10_000;
/** The least time between two messages. It exceeds the timeout, so it also keeps two processes from sending one. */
const GAP_MS = 25_000;
const RETRY_STEP_MS = 10_000;
const RETRY_MS_MAX = 60_000;
/** A message that the receiver always rejects must not block the later ones forever. */
const GIVE_UP_MS = 86_400_000;
/** Age alone proves nothing, because the application may have been stopped. */
const GIVE_UP_ATTEMPTS_MIN = 100;

/** Delivers a message, or throws. The signal is aborted when nobody waits for the outcome any more. */
export type Deliver = (message: AlertMessage, signal: AbortSignal, notification: AlertNotification) => unknown;

export interface SenderOptions {
  readonly deliver: Deliver;
  readonly label: string;
  readonly dashboardUrl?: string | undefined;
  readonly clock: Clock;
  /** Returns a text that is safe to store and to log. */
  readonly describeError: (error: unknown) => string;
}

/** Delivers each change at least once and in order. Any number of senders can share a storage. */
export class AlertSender {
  readonly #storage: AlertStorage;
  readonly #task: BackgroundTask;
  readonly #options: SenderOptions;

  constructor(storage: AlertStorage, task: BackgroundTask, options: SenderOptions) {
    this.#storage = storage;
    this.#task = task;
    this.#options = options;
  }

  /** Makes at most one attempt. Rejects only if the storage does. */
  async sendDue(): Promise<void> {
    const message = await this.#storage.update((draft) => claimTest(draft, this.#options.label) ?? this.#claim(draft));
    if (message === undefined) return;
    const error = await this.#attempt(message);
    if (error === undefined) this.#task.succeeded();
    else if (message.alerts.length > 0) this.#task.failed(new Error(error));
    await this.#storage.update((draft) => recordOutcome(draft, message.id, error));
  }

  #claim({ state, nowMs }: Draft): AlertMessage | undefined {
    // Another process may have delivered the message that failed here.
    if (state.outgoing === undefined) this.#task.succeeded();
    // A longer wait means that the clock was set back.
    if (state.nextSendAtMs > nowMs && state.nextSendAtMs <= nowMs + RETRY_MS_MAX) return undefined;
    const { outgoing, unsent } = state;
    const isAbandoned =
      outgoing?.error !== undefined &&
      nowMs - outgoing.createdAtMs > GIVE_UP_MS &&
      outgoing.attempts >= GIVE_UP_ATTEMPTS_MIN;
    if (unsent.length > 0 && (outgoing === undefined || isAbandoned)) {
      const abandoned = outgoing ? toNotification(outgoing.message).alerts : [];
      // The receiver still has to learn which alerts have ended.
      const ended = abandoned.filter(({ clearedAtMs }) => clearedAtMs !== undefined);
      unsent.unshift(...ended.map(({ plainText, ...alert }) => ({ ...alert, text: plainText })));
      const omitted = state.omitted + abandoned.length - ended.length;
      state.outgoing = {
        message: messageOf(this.#options.label, unsent, omitted, this.#options.dashboardUrl),
        createdAtMs: nowMs,
        attempts: 0,
      };
      state.unsent = [];
      state.omitted = 0;
      // The receiver may only be down, so the pages that it has missed follow in a message of their own.
      for (const { alert } of state.firing)
        if (alert.severity === 'critical' && abandoned.some(({ id }) => id === alert.id)) announce(state, alert);
    }
    if (state.outgoing === undefined) return undefined;
    state.outgoing.attempts++;
    state.nextSendAtMs = nowMs + GAP_MS;
    return state.outgoing.message;
  }

  /** @returns why the attempt failed, if it did */
  async #attempt(message: AlertMessage): Promise<string | undefined> {
    const { deliver, clock, describeError } = this.#options;
    const timeout = new AbortController();
    const { id, text, alerts } = structuredClone(message);
    const delivery = Promise.resolve().then(() =>
      deliver({ id, text, alerts }, timeout.signal, toNotification(message)),
    );
    if (await endsWithin(clock, TIMEOUT_MS, delivery)) return delivery.then(() => undefined, describeError);
    timeout.abort();
    return `The delivery did not finish within ${TIMEOUT_MS / 1000} seconds.`;
  }
}

function claimTest({ state: { test }, nowMs }: Draft, label: string): AlertMessage | undefined {
  if (test === undefined || test.isClaimed || test.untilMs <= nowMs) return undefined;
  test.isClaimed = true;
  return testMessage(label, test.id);
}

function recordOutcome({ state, nowMs }: Draft, id: string, error: string | undefined): void {
  const { test, outgoing } = state;
  if (test?.id === id) test.outcome = error === undefined ? { delivered: true } : { delivered: false, error };
  if (outgoing?.message.id !== id) return;
  if (error === undefined) {
    delete state.outgoing;
  } else {
    outgoing.error = error;
    state.nextSendAtMs = nowMs + Math.min(RETRY_MS_MAX, RETRY_STEP_MS * outgoing.attempts);
  }
}
