// A browser may forbid even a read of `sessionStorage`. Node has one too, which all users of a server would share, so
// it is read from `window`.

export function load<Value>(key: string): Value | undefined {
  try {
    return JSON.parse(window.sessionStorage[key]);
  } catch {
    return undefined;
  }
}

/** Stores the first of the values that fits. If none does, the key is removed. */
export function save(key: string, ...values: object[]): void {
  for (const value of [...values, undefined]) {
    try {
      if (value) window.sessionStorage.setItem(key, JSON.stringify(value));
      else window.sessionStorage.removeItem(key);
      return;
    } catch {}
  }
}
