import { useReducer, useRef } from 'react';
import { useReleases } from './row-order-reset.js';

export interface SteadyRows<Row> {
  readonly rows: readonly Row[];
  /** The number of rows that arrived after the order was frozen and are not shown. */
  readonly newer: number;
  /** IDs of rows that have left the list but are still shown, with their last known data. */
  readonly gone: ReadonlySet<string>;
}

export interface HeldRows<Row> extends SteadyRows<Row> {
  /** Shows the current order once, even while frozen. */
  release(): void;
}

/**
 * Keeps rows in place while `frozen` is true, for example during hover or selection. Cells still update, but new rows
 * are only counted. The order resets when `listKey` changes and after every action.
 */
export function useSteadyRows<Row extends { readonly id: string }>(
  family: string,
  fresh: readonly Row[],
  held: boolean,
): HeldRows<Row> {
  const list = `${useReleases()} ${family}`;
  const shown = useRef({ list, rows: fresh });
  const [, showAgain] = useReducer((times: number) => times + 1, 0);
  const holds = held && shown.current.list === list && shown.current.rows.length > 0;
  const steady = holds ? mergeInPlace(shown.current.rows, fresh) : inFreshOrder(fresh);
  shown.current = { list, rows: steady.rows };
  const release = () => {
    shown.current = { list, rows: fresh };
    showAgain();
  };
  return { ...steady, release };
}

/** Updates the rows of `shown` from `fresh` without reordering them. Rows missing from `fresh` keep their last data. */
export function mergeInPlace<Row extends { readonly id: string }>(
  shown: readonly Row[],
  fresh: readonly Row[],
): SteadyRows<Row> {
  const byId = new Map(fresh.map((row) => [row.id, row]));
  const rows = shown.map((row) => byId.get(row.id) ?? row);
  const known = new Set(shown.map((row) => row.id));
  const gone = new Set(shown.filter((row) => !byId.has(row.id)).map((row) => row.id));
  return { rows, newer: fresh.filter((row) => !known.has(row.id)).length, gone };
}

function inFreshOrder<Row>(rows: readonly Row[]): SteadyRows<Row> {
  return { rows, newer: 0, gone: new Set() };
}
