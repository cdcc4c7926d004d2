import { newRow, type RequestRows } from './request-rows.js';

const NO_ROW = -1;

/**
 * Sorts the replayed rows, oldest first, and keeps the newest `count`. Compaction puts old requests behind newer ones
 * and leaves copies, of which the last is kept. Works in place, because a copy would double the table's memory.
 */
export function keepNewest(rows: RequestRows, count: number): void {
  const orders = new Float64Array(rows.length);
  const fields = newRow();
  let isSorted = true;
  for (let index = 0; index < orders.length; index++) {
    orders[index] = rows.read(rows.first + index, fields).order;
    if (index > 0 && orders[index]! <= orders[index - 1]!) isSorted = false;
  }
  if (!isSorted) {
    const indexByRank = ranked(rows, orders.sort());
    const superseded = putSupersededFirst(indexByRank);
    rows.permute(indexByRank, orders);
    for (let left = superseded; left > 0; left--) rows.shift();
  }
  while (rows.length > count) rows.shift();
}

/**
 * Returns the rows' indexes in sorted order, with NO_ROW for each superseded copy. Sorting the bare numbers and looking
 * each row up in them is much faster than sorting with a comparator.
 */
function ranked(rows: RequestRows, orders: Float64Array): Int32Array {
  const indexByRank = new Int32Array(orders.length).fill(NO_ROW);
  const fields = newRow();
  const other = newRow();
  let rank = 0;
  for (let index = 0; index < orders.length; index++) {
    const { order, hash } = rows.read(rows.first + index, fields);
    rank = orders[rank + 1] === order && orders[rank]! < order ? rank + 1 : firstRank(orders, order);
    // Equal orders have consecutive ranks, so a different request with the same order finds a free one.
    while (indexByRank[rank] !== NO_ROW && rows.read(rows.first + indexByRank[rank]!, other).hash !== hash) rank++;
    indexByRank[rank] = index;
  }
  return indexByRank;
}

/** Turns the result of `ranked` into a permutation that starts with the superseded rows. @returns their number */
function putSupersededFirst(indexes: Int32Array): number {
  const isKept = new Uint8Array(indexes.length);
  let superseded = indexes.length;
  for (let rank = indexes.length - 1; rank >= 0; rank--) {
    const index = indexes[rank]!;
    if (index === NO_ROW) continue;
    isKept[index] = 1;
    indexes[--superseded] = index;
  }
  for (let index = 0, at = 0; at < superseded; index++) if (isKept[index] === 0) indexes[at++] = index;
  return superseded;
}

function firstRank(orders: Float64Array, order: number): number {
  let low = 0;
  let high = orders.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (orders[middle]! < order) low = middle + 1;
    else high = middle;
  }
  return low;
}
