/**
 * Returns a function that reads one key. The calls that are made before the next microtask share one call of `read`,
 * and each receives all of its rows.
 */
export function readTogether<Key, Rows>(read: (keys: Key[]) => Promise<Rows>): (key: Key) => Promise<Rows> {
  const keys = new Set<Key>();
  let rows: Promise<Rows> | undefined;
  return (key) => {
    keys.add(key);
    rows ??= Promise.resolve().then(() => {
      const all = [...keys];
      keys.clear();
      rows = undefined;
      return read(all);
    });
    return rows;
  };
}
