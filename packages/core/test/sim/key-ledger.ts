import type { Enqueued } from '@holdfast/contract';
import type { CheckedDedupe } from '../../src/engine/engine-calls.js';
import type { Checks } from './invariants.js';

/** Jobs with keys have a queue of their own: what such a job is changes, which the ledger of the others rules out. */
export const KEYED_QUEUE = 'keyed';

/** One job of an enqueue, as it was asked for. A window, where it has one, is longer than any life. */
export interface KeyedSpec extends CheckedDedupe {
  readonly payload: string;
  /** Calls and answers are numbered in the order in which they happen. */
  readonly askedAt: number;
}

/** A live job of that queue as an open shows it. */
export interface FoundKeyed {
  readonly id: number;
  readonly payload: string;
}

interface Holder {
  readonly id: number;
  /** The last that was confirmed, or that an open showed. */
  spec: KeyedSpec;
  /** It may have been created beside a leased one, to run once more. */
  readonly isSecond: boolean;
  /** Enqueues that were asked for after this did not meet it leased. */
  leasedUntil: number;
  mayHaveEnded: boolean;
  mayHaveFreedKey: boolean;
  /** When an answer said that it has given up its key. */
  freedAt: number;
}

/** `ack` leaves a window standing; `drop` is a death, a cancellation or a removal. */
export type KeyedEnd = 'ack' | 'drop';

const NEVER = Number.POSITIVE_INFINITY;

/** Who holds which dedupe key with which payload, from calls and answers alone. */
export class KeyLedger {
  readonly holders = new Map<number, Holder>();
  readonly #checks: Checks;
  /** Without an answer, or answered as unknown. */
  #open: readonly KeyedSpec[] = [];
  #now = 0;

  constructor(checks: Checks) {
    this.#checks = checks;
  }

  copy(): KeyLedger {
    const copy = new KeyLedger(this.#checks);
    for (const [id, holder] of this.holders) copy.holders.set(id, { ...holder });
    copy.#open = this.#open;
    copy.#now = this.#now;
    return copy;
  }

  asked(dedupe: CheckedDedupe, payload: string): KeyedSpec {
    const spec = { ...dedupe, payload, askedAt: ++this.#now };
    this.#open = [...this.#open, spec];
    return spec;
  }

  /** Every crash state from now on must have the job that is named: that is how an answer before the sync is found out. */
  answered(spec: KeyedSpec, id: number, outcome: Enqueued['outcome']): void {
    this.close(spec);
    if (outcome === 'created') this.#created(spec, id);
    else this.#met(spec, id, outcome);
  }

  /** Nothing more will come of it. */
  close(spec: KeyedSpec): void {
    this.#open = this.#open.filter((other) => other !== spec);
  }

  delivered(id: number, payload: string): void {
    const holder = this.holders.get(id);
    const isEarly = this.#open.some((spec) => spec.payload === payload);
    this.#checks.that(3, !isEarly, () => `job ${id} runs as ${payload} before that was answered`);
    this.#checks.that(
      12,
      holder?.spec.payload === payload,
      () => `job ${id} runs as ${payload}, not as ${holder?.spec.payload}`,
    );
    holder!.leasedUntil = NEVER;
  }

  waitsAgain(id: number): void {
    this.holders.get(id)!.leasedUntil = ++this.#now;
  }

  /** @returns what to call if the answer says that it was done */
  endAsked(id: number, end: KeyedEnd): () => void {
    const holder = this.holders.get(id)!;
    const frees = end === 'drop' || holder.spec.forMs === 0;
    holder.mayHaveEnded = true;
    holder.mayHaveFreedKey ||= frees;
    return () => {
      if (frees) holder.freedAt = Math.min(holder.freedAt, ++this.#now);
    };
  }

  /** Changes nothing. */
  checkReopened(found: readonly FoundKeyed[]): void {
    const live = found.map((job) => this.#asFound(job));
    for (const { id, spec, mayHaveEnded } of this.holders.values()) {
      const isThere = mayHaveEnded || live.some((job) => job.id === id);
      this.#checks.that(1, isThere, () => `job ${id} was named as the holder of ${spec.key}, and is gone`);
    }
    for (const { id, spec, isSecond } of live) {
      const older = live.find((other) => other.id < id && other.spec.key === spec.key);
      this.#checks.that(12, older === undefined || isSecond, () => `jobs ${older?.id} and ${id} hold ${spec.key}`);
    }
  }

  /** What the open found is how things are from now on. A window outlasts its job. */
  adoptReopened(found: readonly FoundKeyed[]): void {
    const live = found.map((job) => this.#asFound(job));
    for (const { id, spec } of this.holders.values()) if (spec.forMs === 0) this.holders.delete(id);
    for (const holder of this.holders.values()) holder.leasedUntil = 0;
    for (const holder of live) this.holders.set(holder.id, holder);
    this.#open = [];
  }

  #created(spec: KeyedSpec, id: number): void {
    const isSecond = spec.onConflict === 'runOnceMore';
    this.#checks.that(7, !this.holders.has(id), () => `id ${id} is used again`);
    for (const other of this.holders.values()) {
      if (other.spec.key !== spec.key) continue;
      const isAllowed = other.mayHaveFreedKey || (isSecond && other.leasedUntil > spec.askedAt);
      this.#checks.that(12, isAllowed, () => `job ${id} is created while job ${other.id} holds ${spec.key}`);
    }
    this.holders.set(id, waitingHolder(id, spec, isSecond));
  }

  #met(spec: KeyedSpec, id: number, outcome: 'duplicate' | 'replaced'): void {
    const holder = this.holders.get(id);
    const holds = holder?.spec.key === spec.key && holder.freedAt > spec.askedAt;
    this.#checks.that(12, holds, () => `job ${id} is named as ${outcome}, and does not hold ${spec.key}`);
    const replaces = spec.onConflict === 'replace';
    const fits = outcome === 'replaced' ? replaces : !replaces || holder!.leasedUntil > spec.askedAt;
    this.#checks.that(12, fits, () => `${spec.onConflict} of job ${id} is answered as ${outcome}`);
    if (outcome === 'replaced') holder!.spec = spec;
  }

  /** A live job is what was last confirmed, or what an enqueue without an answer has made of it. */
  #asFound({ id, payload }: FoundKeyed): Holder {
    const known = this.holders.get(id);
    const spec = [known?.spec, ...this.#open].find((one) => one?.payload === payload);
    if (known === undefined) {
      this.#checks.that(2, spec !== undefined, () => `job ${id} (${payload}) was never created, or had ended`);
      const isSecond = this.#open.some(({ key, onConflict }) => key === spec!.key && onConflict === 'runOnceMore');
      return waitingHolder(id, spec!, isSecond);
    }
    const fits = spec === known.spec || (spec?.key === known.spec.key && spec.onConflict === 'replace');
    this.#checks.that(12, fits, () => `job ${id} was confirmed as ${known.spec.payload}, and is ${payload}`);
    return waitingHolder(id, spec!, known.isSecond);
  }
}

function waitingHolder(id: number, spec: KeyedSpec, isSecond: boolean): Holder {
  return { id, spec, isSecond, leasedUntil: 0, mayHaveEnded: false, mayHaveFreedKey: false, freedAt: NEVER };
}
