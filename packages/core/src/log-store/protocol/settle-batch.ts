import type { Hold, JobError, LeaseRef, Payload, SettleResult } from '@holdfast/contract';
import type { CheckedNote } from '@holdfast/contract/internal';
import { invariant } from '../../runtime/invariant.js';
import type {
  EngineAck,
  EngineEndedLease,
  EngineExtend,
  EngineFail,
  EngineLeaseRef,
  EngineNote,
  EngineRelease,
} from '../engine/engine-calls.js';
import { formatId, formatToken } from '../identity.js';
import { Float64Column } from './number-columns.js';
import { PayloadColumnReader, PayloadColumnWriter } from './payload-column.js';
import type {
  AckBatch,
  EndedLeaseColumns,
  ExtendBatch,
  FailBatch,
  LeaseColumns,
  NoteBatch,
  ReleaseBatch,
  SettledBatch,
} from './store-messages.js';

/** Approximate bytes that one item costs the engine. */
const LEASE_WEIGHT = 64;

/** Collects the lease references of many calls of one kind. */
abstract class LeaseBatchWriter {
  readonly #ids = new Float64Column();
  readonly #tokens = new Float64Column();
  #extraWeight = 0;

  get count(): number {
    return this.#ids.count;
  }

  get weight(): number {
    return this.#ids.count * LEASE_WEIGHT + this.#extraWeight;
  }

  /**
   * Discards the items from `count` on.
   * @param weight The weight of the remaining items.
   */
  truncate(count: number, weight: number): void {
    this.#ids.truncate(count);
    this.#tokens.truncate(count);
    this.#extraWeight = weight - count * LEASE_WEIGHT;
  }

  protected addLease(id: number, token: number, extraWeight = 0): void {
    this.#ids.push(id);
    this.#tokens.push(token);
    this.#extraWeight += extraWeight;
  }

  protected takeLeases(): LeaseColumns {
    this.#extraWeight = 0;
    return { ids: this.#ids.take(), tokens: this.#tokens.take() };
  }
}

export class AckBatchWriter extends LeaseBatchWriter {
  readonly #results = new PayloadColumnWriter();
  #someResults = false;
  #lost: number[] = [];

  add(id: number, token: number, result: Payload | undefined): void {
    this.addLease(id, token, result?.length);
    this.#results.add(result);
    if (result !== undefined) this.#someResults = true;
  }

  addLost(id: number, token: number): void {
    this.#lost.push(this.count);
    this.add(id, token, undefined);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#results.truncate(count);
    this.#lost = this.#lost.filter((index) => index < count);
  }

  take(): AckBatch {
    const { ids, tokens } = this.takeLeases();
    const batch = this.#someResults ? { ids, tokens, results: this.#results.take() } : { ids, tokens };
    this.#results.truncate(0);
    this.#someResults = false;
    return this.#lost.length === 0 ? batch : { ...batch, lost: this.#lost.splice(0) };
  }
}

abstract class EndedLeaseBatchWriter extends LeaseBatchWriter {
  #unstarted: number[] = [];

  /** Applies to the item that was added last. */
  markUnstarted(): void {
    this.#unstarted.push(this.count - 1);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#unstarted = this.#unstarted.filter((index) => index < count);
  }

  protected override takeLeases(): EndedLeaseColumns {
    const leases = super.takeLeases();
    return this.#unstarted.length === 0 ? leases : { ...leases, unstarted: this.#unstarted.splice(0) };
  }
}

export class FailBatchWriter extends EndedLeaseBatchWriter {
  #errors: JobError[] = [];
  #thens: EngineFail['then'][] = [];

  add(id: number, token: number, error: JobError, next: EngineFail['then']): void {
    this.addLease(id, token, error.message.length + (error.stack?.length ?? 0));
    this.#errors.push(error);
    this.#thens.push(next);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#errors.length = count;
    this.#thens.length = count;
  }

  take(): FailBatch {
    const batch = { ...this.takeLeases(), errors: this.#errors, thens: this.#thens };
    this.#errors = [];
    this.#thens = [];
    return batch;
  }
}

export class ReleaseBatchWriter extends EndedLeaseBatchWriter {
  #delaysMs: number[] = [];
  #holds: (Hold | undefined)[] = [];

  add(id: number, token: number, delayMs: number, hold?: Hold): void {
    this.addLease(id, token);
    this.#delaysMs.push(delayMs);
    this.#holds.push(hold);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#delaysMs.length = count;
    this.#holds.length = count;
  }

  take(): ReleaseBatch {
    const delaysMs = this.#delaysMs;
    const holds = this.#holds;
    this.#delaysMs = [];
    this.#holds = [];
    return {
      ...this.takeLeases(),
      ...(delaysMs.some((delayMs) => delayMs > 0) && { delaysMs: Float64Array.from(delaysMs) }),
      ...(holds.some((hold) => hold !== undefined) && { holds }),
    };
  }
}

export class ExtendBatchWriter extends LeaseBatchWriter {
  #leasesMs: number[] = [];

  add(id: number, token: number, leaseMs: number): void {
    this.addLease(id, token);
    this.#leasesMs.push(leaseMs);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#leasesMs.length = count;
  }

  take(): ExtendBatch {
    const batch = { ...this.takeLeases(), leasesMs: Float64Array.from(this.#leasesMs) };
    this.#leasesMs = [];
    return batch;
  }
}

export class NoteBatchWriter extends LeaseBatchWriter {
  #notes: CheckedNote[] = [];

  add(id: number, token: number, note: CheckedNote): void {
    const lines = note.lines.reduce((sum, { text }) => sum + text.length, 0);
    this.addLease(id, token, lines + (note.progress?.length ?? 0));
    this.#notes.push(note);
  }

  override truncate(count: number, weight: number): void {
    super.truncate(count, weight);
    this.#notes.length = count;
  }

  take(): NoteBatch {
    const batch = { ...this.takeLeases(), notes: this.#notes };
    this.#notes = [];
    return batch;
  }
}

export function readAckBatch(batch: AckBatch): EngineAck[] {
  const results = batch.results === undefined ? undefined : new PayloadColumnReader(batch.results);
  const acks = eachLease<EngineAck>(batch, (id, token) => ({ id, token, result: results?.next() }));
  for (const index of batch.lost ?? []) acks[index] = { ...acks[index]!, resultLost: true };
  return acks;
}

export function readFailBatch(batch: FailBatch): EngineFail[] {
  return eachEndedLease<EngineFail>(batch, (id, token, index) => {
    const error = batch.errors[index];
    const next = batch.thens[index];
    invariant(error !== undefined && next !== undefined, 'every failed attempt has an error and a next step');
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    return { id, token, error, then: next };
  });
}

export function readReleaseBatch(batch: ReleaseBatch): EngineRelease[] {
  return eachEndedLease<EngineRelease>(batch, (id, token, index) => ({
    id,
    token,
    delayMs: batch.delaysMs?.[index],
    hold: batch.holds?.[index],
  }));
}

export function readExtendBatch(batch: ExtendBatch): EngineExtend[] {
  return eachLease(batch, (id, token, index) => ({ id, token, leaseMs: batch.leasesMs[index]! }));
}

export function readNoteBatch(batch: NoteBatch): EngineNote[] {
  return eachLease(batch, (id, token, index) => ({ id, token, note: batch.notes[index]! }));
}

function eachEndedLease<Item extends EngineEndedLease>(
  batch: EndedLeaseColumns,
  read: (id: number, token: number, index: number) => Item,
): Item[] {
  const items = eachLease(batch, read);
  for (const index of batch.unstarted ?? []) items[index] = { ...items[index]!, unstarted: true };
  return items;
}

function eachLease<Item>(batch: LeaseColumns, read: (id: number, token: number, index: number) => Item): Item[] {
  const items: Item[] = [];
  for (let index = 0; index < batch.ids.length; index++) {
    items.push(read(batch.ids[index]!, batch.tokens[index]!, index));
  }
  return items;
}

/** Indexed by the codes in `SettledBatch`. */
const SETTLE_RESULTS: readonly SettleResult[] = ['ok', 'stale', 'missing', 'cancelled', 'okWithoutResult', 'postponed'];

export function writeSettled(results: readonly SettleResult[]): SettledBatch {
  if (results.every((result) => result === 'ok')) return {};
  return { codes: Uint8Array.from(results, (result) => SETTLE_RESULTS.indexOf(result)) };
}

export function settleResultAt(batch: SettledBatch, index: number): SettleResult {
  return SETTLE_RESULTS[batch.codes?.[index] ?? 0] ?? 'missing';
}

export function writeLeases(leases: readonly EngineLeaseRef[]): LeaseColumns {
  return { ids: Float64Array.from(leases, ({ id }) => id), tokens: Float64Array.from(leases, ({ token }) => token) };
}

export function readLeases({ ids, tokens }: LeaseColumns, storeTag: string): LeaseRef[] {
  return Array.from(ids, (id, index) => ({ id: formatId(storeTag, id), token: formatToken(tokens[index]!) }));
}
