import { useMemo, useState } from 'react';

/** The selected jobs of a list. The selection persists across pages, so it can include jobs that are not visible. */
export interface JobSelection {
  readonly size: number;
  /** The jobs that are selected individually. Empty with `all`. */
  readonly ids: readonly string[];
  /** Whether all jobs that match the filter are selected, including those on pages that were never loaded. */
  readonly all: boolean;
  /** With `all`: the jobs that have been deselected. */
  readonly except: readonly string[];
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
  readonly all: boolean;
  /** The jobs whose checkbox differs from `all`. */
  readonly toggled: ReadonlySet<string>;
  readonly last: string | undefined;
}

/** The selection is cleared when `filterKey` changes. */
export function useJobSelection(filterKey: string): JobSelection {
  const [state, setState] = useState(emptySelection(filterKey));
  if (state.filterKey !== filterKey) setState(emptySelection(filterKey));
  return useMemo(() => {
    const { all, toggled } = state;
    const has = (id: string) => all !== toggled.has(id);
    const set = (ids: readonly string[], selected: boolean, last?: string) =>
      setState({ ...state, toggled: withIds(toggled, ids, selected !== all), last });
    const [ids, except] = all ? [[], [...toggled]] : [[...toggled], []];
    return {
      ...{ size: ids.length, ids, all, except, has, set },
      selectAll: () => setState({ ...emptySelection(state.filterKey), all: true }),
      toggle: (id) => set([id], !has(id), id),
      toggleRange: (id, order) => set(between(state.last ?? id, id, order), !has(id), id),
      clear: () => setState(emptySelection(state.filterKey)),
    };
  }, [state]);
}

function emptySelection(filterKey: string): SelectionState {
  return { filterKey, all: false, toggled: new Set(), last: undefined };
}

function withIds(ids: ReadonlySet<string>, changed: readonly string[], isIncluded: boolean): ReadonlySet<string> {
  const next = new Set(ids);
  for (const id of changed) {
    if (isIncluded) next.add(id);
    else next.delete(id);
  }
  return next;
}

/** The IDs in `order` between `from` and `to`, inclusive. Returns only `to` if `from` is on another page. */
function between(from: string, to: string, order: readonly string[]): readonly string[] {
  const ends = [order.indexOf(from), order.indexOf(to)];
  return ends.includes(-1) ? [to] : order.slice(Math.min(...ends), Math.max(...ends) + 1);
}
