import type { Turn } from './turn.js';

/** What the chats of a browser's tab share. */
export interface Tab {
  /** A component that is mounted again creates another chat object, which finds the turn of the first here. */
  readonly turns: Map<string, Turn>;
  load<Value>(key: string): Value | undefined;
  /** Stores the first of the values that fits in `sessionStorage`. If none does, the key is removed. */
  save(key: string, ...values: (object | false)[]): void;
}

const turnsByWindow = new WeakMap<object, Map<string, Turn>>();

/** A server has no window, so its chats share nothing, not even Node's `sessionStorage`. */
export function currentTab(window = globalThis.window ?? {}): Tab {
  const turns = turnsByWindow.get(window) ?? new Map();
  turnsByWindow.set(window, turns);
  // A browser can forbid any use of the storage. A chat then works until a reload.
  return {
    turns,
    load(key) {
      try {
        return JSON.parse(window.sessionStorage[key]);
      } catch {}
    },
    save(key, ...values) {
      for (const value of [...values, false]) {
        try {
          if (value) window.sessionStorage.setItem(key, JSON.stringify(value));
          else window.sessionStorage.removeItem(key);
          return;
        } catch {}
      }
    },
  };
}
