import { useMemo, useState } from 'react';

/** The selected jobs of a list. The selection persists across pages, so it can include jobs that are not visible. */
export interface JobSelection {
  readonly size: number;
  readonly ids: readonly string[];
  /** Whether all jobs that match the filter are selected, including those on pages that were never loaded. */
  readonly all: boolean;
  selectAll(): void;
  has(id: string): boolean;
  toggle(id: string): void;
  /** Toggles `id`, and gives every job between it and the last toggled job the same state. */
  toggleRange(id: string, order: readonly string[]): void;
  set(ids: readonly string[], selected: boolean): void;
  clear(): void;
}

interface SelectionState {
  readonly filterKey: string;
  readonly ids: ReadonlySet<string>;
  readonly last: string | undefined;
  readonly all: boolean;
}

/** The selection is cleared when `filterKey` changes. */
export function useJobSelection(filterKey: string): JobSelection {
  const [state, setState] = useState<SelectionState>(emptySelection(filterKey));
  const current = useMemo(
    () => (state.filterKey === filterKey ? state : emptySelection(filterKey)),
    [state, filterKey],
  );
  return useMemo(() => {
    const change = (ids: ReadonlySet<string>, last: string | undefined) =>
      setState({ filterKey, ids, last, all: false });
    const set = (ids: readonly string[], selected: boolean, last?: string) =>
      change(withIds(current.ids, ids, selected), last);
    const clear = () => change(new Set(), undefined);
    return {
      size: current.ids.size,
      ids: [...current.ids],
      all: current.all,
      selectAll: () => setState({ ...current, all: true }),
      has: (id) => current.all || current.ids.has(id),
      // The API cannot express "all except one", so deselecting a job clears an all-matching selection.
      toggle: (id) => (current.all ? clear() : set([id], !current.ids.has(id), id)),
      toggleRange: (id, order) =>
        current.all ? clear() : set(between(current.last ?? id, id, order), !current.ids.has(id), id),
      set: (ids, selected) => (current.all ? clear() : set(ids, selected)),
      clear,
    };
  }, [current, filterKey]);
}

function emptySelection(filterKey: string): SelectionState {
  return { filterKey, ids: new Set(), last: undefined, all: false };
}

function withIds(ids: ReadonlySet<string>, changed: readonly string[], selected: boolean): ReadonlySet<string> {
  const next = new Set(ids);
  for (const id of changed) {
    if (selected) next.add(id);
    else next.delete(id);
  }
  return next;
}

/** The IDs in `order` between `from` and `to`, inclusive. Returns only `to` if `from` is on another page. */
function between(from: string, to: string, order: readonly string[]): readonly string[] {
  const ends = [order.indexOf(from), order.indexOf(to)];
  return ends.includes(-1) ? [to] : order.slice(Math.min(...ends), Math.max(...ends) + 1);
}
