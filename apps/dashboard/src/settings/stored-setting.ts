import { useSyncExternalStore } from 'react';

/** A setting persisted in localStorage. If storage is unavailable, the value lasts until the page is closed. */
export class StoredSetting<Value> {
  readonly #key: string;
  readonly #isValue: (value: unknown) => value is Value;
  readonly #listeners = new Set<() => void>();
  #value: Value;

  constructor(name: string, initial: Value, isValue: (value: unknown) => value is Value) {
    this.#key = `holdfast.${name}`;
    this.#isValue = isValue;
    this.#value = this.#read() ?? initial;
  }

  get = (): Value => this.#value;

  set = (value: Value): void => {
    this.#value = value;
    try {
      window.localStorage.setItem(this.#key, JSON.stringify(value));
    } catch {
      // Storage is unavailable or full. The value still applies to this page.
    }
    for (const listener of this.#listeners) listener();
  };

  /** Applies `change` to the currently stored value, so that changes made in other tabs are not overwritten. */
  update = (change: (value: Value) => Value): void => this.set(change(this.#read() ?? this.#value));

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  #read(): Value | undefined {
    try {
      const value: unknown = JSON.parse(window.localStorage.getItem(this.#key) ?? 'null');
      return this.#isValue(value) ? value : undefined;
    } catch {
      return undefined;
    }
  }
}

export function useSetting<Value>(setting: StoredSetting<Value>): Value {
  return useSyncExternalStore(setting.subscribe, setting.get);
}

export const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';
