/** A map that evicts its least recently used entries once their total weight exceeds a limit. */
export class LruMap<Key, Value> {
  readonly #weightMax: number;
  readonly #onEvict: ((value: Value) => void) | undefined;
  /** Least recently used first. */
  readonly #entries = new Map<Key, { readonly value: Value; readonly weight: number }>();
  #weight = 0;

  constructor(weightMax: number, onEvict?: (value: Value) => void) {
    this.#weightMax = weightMax;
    this.#onEvict = onEvict;
  }

  get(key: Key): Value | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    return entry.value;
  }

  /** The new entry stays even if it alone exceeds the limit. */
  set(key: Key, value: Value, weight: number): void {
    this.delete(key);
    this.#weight += weight;
    if (this.#weight > this.#weightMax) this.#evict(this.#weightMax);
    this.#entries.set(key, { value, weight });
  }

  /** Does not call `onEvict`. */
  delete(key: Key): void {
    this.#weight -= this.#entries.get(key)?.weight ?? 0;
    this.#entries.delete(key);
  }

  /** Evicts all entries. */
  clear(): void {
    this.#evict(-1);
  }

  #evict(weightMax: number): void {
    for (const [key, { value }] of this.#entries) {
      if (this.#weight <= weightMax) return;
      this.delete(key);
      this.#onEvict?.(value);
    }
  }
}
