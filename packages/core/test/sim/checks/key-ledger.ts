import type { Enqueued } from '@holdfast/contract';
import type { CheckedDedupe } from '../../../src/log-store/engine/engine-calls.js';
import type { Checks } from './invariants.js';

/** Deduplicated jobs get their own queue, because their payloads can be replaced and the main ledger forbids that. */
export const KEYED_QUEUE = 'keyed';

/** One requested job of an enqueue. Its dedupe window, if any, outlasts the run. */
export interface KeyedSpec extends CheckedDedupe {
  readonly payload: string;
  /** A logical timestamp: calls and results are numbered in the order in which they occur. */
  readonly requestedAt: number;
}

/** A live job found in the keyed queue after an open. */
export interface FoundKeyed {
  readonly id: number;
  readonly payload: string;
}

interface Holder {
  readonly id: number;
  /** The job's latest known contents: from a confirmed enqueue, or as found after reopening the store. */
  spec: KeyedSpec;
  /** The `replace` calls since then that found it leased. The end of a lease may have applied one. */
  corrections: readonly KeyedSpec[];
  /** Whether runOnceMore may have created it alongside a leased job. */
  readonly isSecond: boolean;
  /** Enqueues called after this logical time cannot have found the job leased. */
  leasedUntil: number;
  mayHaveEnded: boolean;
  mayHaveFreedKey: boolean;
  /** The logical time at which a result confirmed that the job released its key. */
  freedAt: number;
}

/** `ack` leaves a dedupe window in place. `drop` means dead-lettered, cancelled or removed. */
export type KeyedEnd = 'ack' | 'drop';

const NEVER = Number.POSITIVE_INFINITY;

/** Models which job holds each dedupe key, and with which payload, using only calls and their results. */
export class KeyLedger {
  readonly holders = new Map<number, Holder>();
  readonly #checks: Checks;
  /** Enqueues that are pending or whose outcome is unknown. */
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

  requested(dedupe: CheckedDedupe, payload: string): KeyedSpec {
    const spec = { ...dedupe, payload, requestedAt: ++this.#now };
    this.#open = [...this.#open, spec];
    return spec;
  }

  /** From now on every crash state must contain the returned job, which detects results sent before the sync. */
  confirmed(spec: KeyedSpec, id: number, outcome: Enqueued['outcome']): void {
    this.close(spec);
    if (outcome === 'created') this.#created(spec, id);
    else this.#met(spec, id, outcome);
  }

  /** Marks an enqueue as no longer pending. */
  close(spec: KeyedSpec): void {
    this.#open = this.#open.filter((other) => other !== spec);
  }

  delivered(id: number, payload: string): void {
    const holder = this.holders.get(id);
    const correction = holder?.corrections.find((spec) => spec.payload === payload);
    if (correction !== undefined) overwrite(holder!, correction);
    const isEarly = this.#open.some((spec) => spec.payload === payload);
    this.#checks.that(
      'durable before visible',
      !isEarly,
      () => `job ${id} runs with ${payload} before that was confirmed`,
    );
    this.#checks.that(
      'one job per key',
      holder?.spec.payload === payload,
      () => `job ${id} runs as ${payload}, not as ${holder?.spec.payload}`,
    );
    holder!.leasedUntil = NEVER;
  }

  mayHaveCorrection(id: number): boolean {
    const { spec, corrections } = this.holders.get(id)!;
    return (
      corrections.length > 0 || this.#open.some(({ key, onConflict }) => key === spec.key && onConflict === 'replace')
    );
  }

  waitsAgain(id: number): void {
    this.holders.get(id)!.leasedUntil = ++this.#now;
  }

  /** @returns a callback to run if the result confirms that the job ended */
  endRequested(id: number, end: KeyedEnd): () => void {
    const holder = this.holders.get(id)!;
    const frees = end === 'drop' || holder.spec.forMs === 0;
    holder.mayHaveEnded = true;
    holder.mayHaveFreedKey ||= frees;
    return () => {
      if (frees) holder.freedAt = Math.min(holder.freedAt, ++this.#now);
    };
  }

  /** Checks the recovered jobs without updating the ledger. */
  checkReopened(found: readonly FoundKeyed[]): void {
    const live = found.map((job) => this.#asFound(job));
    for (const { id, spec, mayHaveEnded } of this.holders.values()) {
      const isThere = mayHaveEnded || live.some((job) => job.id === id);
      this.#checks.that('no loss', isThere, () => `job ${id} was named as the holder of ${spec.key}, and is gone`);
    }
    for (const { id, spec, isSecond } of live) {
      const older = live.find((other) => other.id < id && other.spec.key === spec.key);
      this.#checks.that(
        'one job per key',
        older === undefined || isSecond,
        () => `jobs ${older?.id} and ${id} hold ${spec.key}`,
      );
    }
  }

  /** Makes the recovered jobs the new baseline. A dedupe window outlives its job. */
  adoptReopened(found: readonly FoundKeyed[]): void {
    const live = found.map((job) => this.#asFound(job));
    for (const { id, spec } of this.holders.values()) if (spec.forMs === 0) this.holders.delete(id);
    for (const holder of this.holders.values()) holder.leasedUntil = 0;
    for (const holder of live) this.holders.set(holder.id, holder);
    this.#open = [];
  }

  #created(spec: KeyedSpec, id: number): void {
    const isSecond = spec.onConflict === 'runOnceMore';
    this.#checks.that('ids', !this.holders.has(id), () => `ID ${id} is reused`);
    for (const other of this.holders.values()) {
      if (other.spec.key !== spec.key) continue;
      const isAllowed = other.mayHaveFreedKey || (isSecond && other.leasedUntil > spec.requestedAt);
      this.#checks.that(
        'one job per key',
        isAllowed,
        () => `job ${id} is created while job ${other.id} holds ${spec.key}`,
      );
    }
    this.holders.set(id, waitingHolder(id, spec, isSecond));
  }

  #met(spec: KeyedSpec, id: number, outcome: 'duplicate' | 'replaced'): void {
    const holder = this.holders.get(id);
    const holds = holder?.spec.key === spec.key && holder.freedAt > spec.requestedAt;
    this.#checks.that(
      'one job per key',
      holds,
      () => `job ${id} is named as ${outcome}, and does not hold ${spec.key}`,
    );
    const replaces = spec.onConflict === 'replace';
    const fits = outcome === 'replaced' ? replaces : !replaces || holder!.leasedUntil > spec.requestedAt;
    this.#checks.that('one job per key', fits, () => `${spec.onConflict} of job ${id} returned ${outcome}`);
    if (outcome === 'replaced') overwrite(holder!, spec);
    else if (replaces) holder!.corrections = [...holder!.corrections, spec];
  }

  /** A live job must match its last confirmed spec, a later correction, or the spec of an unconfirmed enqueue. */
  #asFound({ id, payload }: FoundKeyed): Holder {
    const known = this.holders.get(id);
    const spec = [known?.spec, ...(known?.corrections ?? []), ...this.#open].find((one) => one?.payload === payload);
    if (known === undefined) {
      this.#checks.that(
        'no phantom',
        spec !== undefined,
        () => `job ${id} (${payload}) was never created, or had ended`,
      );
      const isSecond = this.#open.some(({ key, onConflict }) => key === spec!.key && onConflict === 'runOnceMore');
      return waitingHolder(id, spec!, isSecond);
    }
    const fits = spec === known.spec || (spec?.key === known.spec.key && spec.onConflict === 'replace');
    this.#checks.that(
      'one job per key',
      fits,
      () => `job ${id} was confirmed as ${known.spec.payload}, and is ${payload}`,
    );
    return waitingHolder(id, spec!, known.isSecond);
  }
}

function overwrite(holder: Holder, spec: KeyedSpec): void {
  holder.spec = spec;
  holder.corrections = holder.corrections.filter(({ requestedAt }) => requestedAt > spec.requestedAt);
}

function waitingHolder(id: number, spec: KeyedSpec, isSecond: boolean): Holder {
  return {
    id,
    spec,
    corrections: [],
    isSecond,
    leasedUntil: 0,
    mayHaveEnded: false,
    mayHaveFreedKey: false,
    freedAt: NEVER,
  };
}
