import type { LimitScope, Starts } from '@holdfast/contract';
import { BodyReader, BodyWriter, type RecordBody, RecordError } from './record-body.js';

/*
 * USAGE  one or more items: change u8 · isLimiter u8 · queue or limiter str8 · group str8 (empty: none), followed by
 *   1 start  atMs u64 · cost u64 · perMs u64
 *   2 hold   heldUntilMs u64
 *   3 state  heldUntilMs u64 · count u16 · count × (atMs u64 · cost u64)
 * With the flag HAS_HELD_AT in `change`, heldAtMs u64 follows heldUntilMs.
 */
const CHANGE = { start: 1, hold: 2, state: 3 } as const;
/** The log must have `LOG_FEATURE.errorDetails` before it gets an item with this flag. */
const HAS_HELD_AT = 0x80;
const ITEM_HEAD_BYTES = 4;
const START_BYTES = 24;

export interface StoredHold {
  /** 0 means no hold. */
  readonly heldUntilMs: number;
  readonly heldAtMs?: number;
}

/** A change to the recent starts or the hold of one scope. */
export type UsageItem = { readonly scope: LimitScope } & (
  | /** Adds a start, after dropping those that are `perMs` or more older. */
  { readonly change: 'start'; readonly atMs: number; readonly cost: number; readonly perMs: number }
  | ({ readonly change: 'hold' } & StoredHold)
  /** Makes all earlier items of the scope obsolete. */
  | ({ readonly change: 'state'; readonly starts: Starts } & StoredHold)
);

/** @param nameBytes the length of the scope's name and group */
export function startItemBytes(nameBytes: number): number {
  return ITEM_HEAD_BYTES + nameBytes + START_BYTES;
}

export function stateItemBytes(nameBytes: number, state: StoredHold & { readonly starts: Starts }): number {
  return ITEM_HEAD_BYTES + nameBytes + holdBytes(state) + 2 + 8 * state.starts.length;
}

function holdBytes({ heldAtMs }: StoredHold): number {
  return heldAtMs ? 16 : 8;
}

export function usageItemBytes(item: UsageItem): number {
  const nameBytes = Buffer.byteLength(scopeName(item.scope)) + Buffer.byteLength(scopeGroup(item.scope));
  if (item.change === 'hold') return ITEM_HEAD_BYTES + nameBytes + holdBytes(item);
  return item.change === 'start' ? startItemBytes(nameBytes) : stateItemBytes(nameBytes, item);
}

export function usageBodyBytes(items: readonly UsageItem[]): number {
  return items.reduce((sum, item) => sum + usageItemBytes(item), 0);
}

/** The record is written with the flag SKIPPABLE, so that a hold needs no feature bit. */
export function encodeUsage(body: RecordBody, items: readonly UsageItem[]): void {
  const writer = new BodyWriter(body);
  for (const item of items) {
    const heldAtMs = item.change === 'start' ? undefined : item.heldAtMs;
    writer.u8(CHANGE[item.change] | (heldAtMs ? HAS_HELD_AT : 0)).u8(item.scope.kind === 'limiter' ? 1 : 0);
    writer.text8(scopeName(item.scope)).text8(scopeGroup(item.scope));
    if (item.change === 'start') writer.u64(item.atMs).u64(item.cost).u64(item.perMs);
    else writer.u64(item.heldUntilMs);
    if (heldAtMs) writer.u64(heldAtMs);
    if (item.change !== 'state') continue;
    writer.u16(item.starts.length / 2);
    for (const number of item.starts) writer.u64(number);
  }
}

/** @throws RecordError */
export function decodeUsage(body: RecordBody): { readonly items: readonly UsageItem[] } {
  const reader = new BodyReader(body);
  const items = [readItem(reader)];
  while (reader.left > 0) items.push(readItem(reader));
  return { items };
}

export function scopeName(scope: LimitScope): string {
  return scope.kind === 'limiter' ? scope.limiter : scope.queue;
}

/** Empty for the scope of a whole queue or limiter. */
export function scopeGroup(scope: LimitScope): string {
  return scope.kind === 'queue' ? '' : (scope.group ?? '');
}

/** The inverse of `scopeName` and `scopeGroup`. */
export function scopeOf(isLimiter: boolean, name: string, group: string): LimitScope {
  if (isLimiter) return group === '' ? { kind: 'limiter', limiter: name } : { kind: 'limiter', limiter: name, group };
  return group === '' ? { kind: 'queue', queue: name } : { kind: 'group', queue: name, group };
}

function readItem(reader: BodyReader): UsageItem {
  const change = reader.u8();
  const scope = scopeOf(reader.u8() !== 0, reader.str8(), reader.str8());
  const readHold = () => ({ heldUntilMs: reader.u64(), ...(change & HAS_HELD_AT && { heldAtMs: reader.u64() }) });
  switch (change) {
    case CHANGE.start:
      return { scope, change: 'start', atMs: reader.u64(), cost: reader.u64(), perMs: reader.u64() };
    case CHANGE.hold:
    case CHANGE.hold | HAS_HELD_AT:
      return { scope, change: 'hold', ...readHold() };
    case CHANGE.state:
    case CHANGE.state | HAS_HELD_AT: {
      const hold = readHold();
      const starts = Array.from({ length: 2 * reader.u16() }, () => reader.u64());
      return { scope, change: 'state', ...hold, starts };
    }
    default:
      throw new RecordError(`has the unknown kind of change ${change}`);
  }
}
