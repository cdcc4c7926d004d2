import { CursorInvalidError, InvalidArgumentError } from '../errors.js';
import type { EventsRequest, StoreEvent, StoreEventData, StoreEventKind } from '../store-event.js';
import { checkOneOf } from './validation/calls.js';

/** The kinds that can be requested: all except `gap`. */
const KINDS: ReadonlySet<string> = new Set<Exclude<StoreEventKind, 'gap'>>([
  'enqueued',
  'completed',
  'cancelled',
  'redriven',
  'removed',
  'retried',
  'dead',
  'leaseExpired',
  'paused',
  'resumed',
  'clockJumped',
]);
const RUN_DIGITS = 6;
const NUMBER_DIGITS = 11;
const CURSOR = /^[0-9a-f]{6}\.[0-9a-f]{11}$/;

export type CheckedEvents = Pick<EventsRequest, 'after' | 'kinds'>;

/** @throws InvalidArgumentError, CursorInvalidError */
export function checkedEvents({ after, kinds, signal }: EventsRequest): CheckedEvents {
  if (after !== undefined && (typeof after !== 'string' || !CURSOR.test(after))) throw new CursorInvalidError();
  if (kinds !== undefined) checkKinds(kinds);
  if (signal !== undefined && !(signal instanceof AbortSignal)) {
    throw new InvalidArgumentError('events.signal', signal, 'an AbortSignal');
  }
  return { ...(after === undefined ? {} : { after }), ...(kinds === undefined ? {} : { kinds: [...kinds] }) };
}

function checkKinds(kinds: readonly string[]): void {
  const argument = 'events.kinds';
  if (!Array.isArray(kinds)) throw new InvalidArgumentError(argument, kinds, 'an array of event kinds');
  kinds.forEach((kind, index) => {
    checkOneOf({ argument, path: `${argument}[${index}]` }, kind, [...KINDS]);
  });
}

/** A page of store events. */
export interface EventsPage {
  readonly events: readonly StoreEvent[];
  /** The cursor for reading the next page. */
  readonly cursor: string;
}

/**
 * A ring buffer of the latest events since the store was opened. A reader that missed events receives a `gap` event.
 */
export class EventBuffer {
  readonly #run: string;
  readonly #kept: number;
  readonly #events: StoreEvent[] = [];
  /** The sequence number of the latest event. */
  #number = 0;
  /** Events up to and including this sequence number have been dropped. */
  #gone = 0;

  /** @param run Identifies this opening of the store. Must be greater than that of every earlier opening. */
  constructor(run: number, kept: number) {
    this.#run = run.toString(16).padStart(RUN_DIGITS, '0');
    this.#kept = kept;
  }

  /** The cursor of the latest event. */
  get cursor(): string {
    return this.#cursorOf(this.#number);
  }

  record(event: StoreEventData, atMs: number): void {
    const number = ++this.#number;
    this.#events[number % this.#kept] = { ...event, cursor: this.#cursorOf(number), atMs };
    this.#gone = Math.max(this.#gone, number - this.#kept);
  }

  /** Marks a pause in recording. Readers that resume from an earlier cursor receive a gap. */
  interrupt(): void {
    this.#gone = ++this.#number;
    this.#events.length = 0;
  }

  /** Returns up to `limit` events after the cursor, optionally filtered by kind. */
  read({ after = this.cursor, kinds }: CheckedEvents, limit: number, nowMs: number): EventsPage {
    const events: StoreEvent[] = [];
    let number = after.startsWith(`${this.#run}.`) ? Number.parseInt(after.slice(RUN_DIGITS + 1), 16) : -1;
    if (number < this.#gone || number > this.#number) {
      number = this.#gone;
      events.push({ kind: 'gap', cursor: this.#cursorOf(number), atMs: nowMs });
    }
    for (; number < this.#number && events.length < limit; number++) {
      const event = this.#events[(number + 1) % this.#kept]!;
      if (event.kind === 'gap' || kinds === undefined || kinds.includes(event.kind)) events.push(event);
    }
    return { events, cursor: this.#cursorOf(number) };
  }

  #cursorOf(number: number): string {
    return `${this.#run}.${number.toString(16).padStart(NUMBER_DIGITS, '0')}`;
  }
}
