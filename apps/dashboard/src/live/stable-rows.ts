import { useReducer, useRef } from 'react';
import { useRowOrderResets } from './row-order-reset.js';

export interface StableRows<Row> {
  readonly rows: readonly Row[];
  /** The number of rows that arrived after the order was frozen and are not shown. */
  readonly newer: number;
  /** IDs of rows that have left the list but are still shown, with their last known data. */
  readonly removed: ReadonlySet<string>;
}

export interface ResettableRows<Row> extends StableRows<Row> {
  /** Shows the current order once, even while frozen. */
  resetOrder(): void;
}

/**
 * Keeps rows in place while `frozen` is true, for example during hover or selection. Cells still update, but new rows
 * are only counted. The order resets when `listKey` changes and after every action.
 */
export function useStableRows<Row extends { readonly id: string }>(
  listKey: string,
  fresh: readonly Row[],
  frozen: boolean,
): ResettableRows<Row> {
  const list = `${useRowOrderResets()} ${listKey}`;
  const shown = useRef({ list, rows: fresh });
  const [, rerender] = useReducer((times: number) => times + 1, 0);
  const isFrozen = frozen && shown.current.list === list && shown.current.rows.length > 0;
  const stable = isFrozen ? mergeInPlace(shown.current.rows, fresh) : inFreshOrder(fresh);
  shown.current = { list, rows: stable.rows };
  const resetOrder = () => {
    shown.current = { list, rows: fresh };
    rerender();
  };
  return { ...stable, resetOrder };
}

/** Updates the rows of `shown` from `fresh` without reordering them. Rows missing from `fresh` keep their last data. */
function mergeInPlace<Row extends { readonly id: string }>(
  shown: readonly Row[],
  fresh: readonly Row[],
): StableRows<Row> {
  const byId = new Map(fresh.map((row) => [row.id, row]));
  const rows = shown.map((row) => byId.get(row.id) ?? row);
  const known = new Set(shown.map((row) => row.id));
  const removed = new Set(shown.filter((row) => !byId.has(row.id)).map((row) => row.id));
  return { rows, newer: fresh.filter((row) => !known.has(row.id)).length, removed };
}

function inFreshOrder<Row>(rows: readonly Row[]): StableRows<Row> {
  return { rows, newer: 0, removed: new Set() };
}
