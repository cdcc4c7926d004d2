import { systemClock } from '../runtime/system-clock.js';
import { OutboxRelay, type OutboxRelayOptions } from './outbox-relay.js';

/**
 * The options of `startOutboxRelay`.
 * @interface
 */
export type StartOutboxRelayOptions = Omit<OutboxRelayOptions, 'clock'> & Partial<Pick<OutboxRelayOptions, 'clock'>>;

/**
 * Starts moving jobs from an outbox table into a queue. The relay polls immediately, on `wake`, and every
 * `pollIntervalMs`, until it is closed.
 * @throws InvalidArgumentError if an option is invalid
 * @example
 * const relay = startOutboxRelay({ queue, outbox, onError: console.error });
 */
export function startOutboxRelay(options: StartOutboxRelayOptions): OutboxRelay {
  return OutboxRelay.start({ clock: systemClock, ...options });
}
