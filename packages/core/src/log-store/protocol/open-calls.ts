/**
 * A map from call numbers to the state of pending calls.
 *
 * Each value sits in a cell that is cleared when the call ends. A plain Map would retain the values: V8 links a Map's
 * outgrown hash tables to their successors, so one table in the old generation keeps all later ones and their contents
 * (such as the jobs of every claim) alive until the next major GC. Minor GCs would copy all of it.
 */
export class OpenCalls<Value> {
  readonly #cells = new Map<number, { value: Value | undefined }>();

  get size(): number {
    return this.#cells.size;
  }

  add(call: number, value: Value): void {
    this.#cells.set(call, { value });
  }

  get(call: number): Value | undefined {
    return this.#cells.get(call)?.value;
  }

  /** Removes and returns the call's value, if it has one. */
  take(call: number): Value | undefined {
    const cell = this.#cells.get(call);
    if (cell === undefined) return undefined;
    this.#cells.delete(call);
    const { value } = cell;
    cell.value = undefined;
    return value;
  }

  /** Returns all values, oldest first. */
  all(): Value[] {
    return [...this.#cells.values()].flatMap(({ value }) => value ?? []);
  }

  /** Removes and returns all values, oldest first. */
  takeAll(): Value[] {
    return [...this.#cells.keys()].flatMap((call) => this.take(call) ?? []);
  }
}
