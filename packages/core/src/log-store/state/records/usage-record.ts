import type { LimitScope, Starts } from '@holdfast/contract';
import { BodyReader, BodyWriter, type RecordBody, RecordError } from './record-body.js';

/*
 * USAGE  one or more items: change u8 · isLimiter u8 · queue or limiter str8 · group str8 (empty: none), followed by
 *   1 start  atMs u64 · cost u64 · perMs u64
 *   2 hold   heldUntilMs u64
 *   3 state  heldUntilMs u64 · count u16 · count × (atMs u64 · cost u64)
 */
const CHANGE = { start: 1, hold: 2, state: 3 } as const;
const ITEM_HEAD_BYTES = 4;
const START_BYTES = 24;

/** A change to the recent starts or the hold of one scope. A `heldUntilMs` of 0 means no hold. */
export type UsageItem = { readonly scope: LimitScope } & (
  | /** Adds a start, after dropping those that are `perMs` or more older. */
  { readonly change: 'start'; readonly atMs: number; readonly cost: number; readonly perMs: number }
  | { readonly change: 'hold'; readonly heldUntilMs: number }
  /** Makes all earlier items of the scope obsolete. */
  | { readonly change: 'state'; readonly heldUntilMs: number; readonly starts: Starts }
);

/** @param nameBytes the length of the scope's name and group */
export function startItemBytes(nameBytes: number): number {
  return ITEM_HEAD_BYTES + nameBytes + START_BYTES;
}

export function stateItemBytes(nameBytes: number, starts: Starts): number {
  return ITEM_HEAD_BYTES + nameBytes + 8 + 2 + 8 * starts.length;
}

export function usageItemBytes(item: UsageItem): number {
  const nameBytes = Buffer.byteLength(scopeName(item.scope)) + Buffer.byteLength(scopeGroup(item.scope));
  if (item.change === 'hold') return ITEM_HEAD_BYTES + nameBytes + 8;
  return item.change === 'start' ? startItemBytes(nameBytes) : stateItemBytes(nameBytes, item.starts);
}

export function usageBodyBytes(items: readonly UsageItem[]): number {
  return items.reduce((sum, item) => sum + usageItemBytes(item), 0);
}

/** The record is written with the flag SKIPPABLE, so that a hold needs no feature bit. */
export function encodeUsage(body: RecordBody, items: readonly UsageItem[]): void {
  const writer = new BodyWriter(body);
  for (const item of items) {
    writer.u8(CHANGE[item.change]).u8(item.scope.kind === 'limiter' ? 1 : 0);
    writer.text8(scopeName(item.scope)).text8(scopeGroup(item.scope));
    if (item.change === 'start') writer.u64(item.atMs).u64(item.cost).u64(item.perMs);
    else writer.u64(item.heldUntilMs);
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
  switch (change) {
    case CHANGE.start:
      return { scope, change: 'start', atMs: reader.u64(), cost: reader.u64(), perMs: reader.u64() };
    case CHANGE.hold:
      return { scope, change: 'hold', heldUntilMs: reader.u64() };
    case CHANGE.state: {
      const heldUntilMs = reader.u64();
      const starts = Array.from({ length: 2 * reader.u16() }, () => reader.u64());
      return { scope, change: 'state', heldUntilMs, starts };
    }
    default:
      throw new RecordError(`has the unknown kind of change ${change}`);
  }
}
