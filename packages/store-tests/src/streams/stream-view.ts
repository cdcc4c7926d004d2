import type { JobId } from '@holdfast/contract';
import type { Queue, StreamOptions, StreamUpdate } from '@holdfast/core';

/** What a browser holds after it has applied the updates of a stream. */
export class StreamView<Value = unknown> {
  values: readonly Value[];
  cursor: string | undefined;
  options: StreamOptions = {};
  end: StreamUpdate['end'];
  incomplete = false;
  resets = 0;
  /** How many of the current values it has missed. */
  dropped = 0;
  last: StreamUpdate | undefined;

  constructor(values: readonly Value[] = [], cursor?: string) {
    this.values = values;
    this.cursor = cursor;
  }

  static with(options: StreamOptions): StreamView {
    return Object.assign(new StreamView(), { options });
  }

  /** Another browser that has got this far. */
  copy(): StreamView<Value> {
    return Object.assign(new StreamView(this.values, this.cursor), { dropped: this.dropped, options: this.options });
  }

  apply(update: StreamUpdate): void {
    const { values, reset, cursor, end, incomplete, dropped = 0 } = update;
    this.dropped = (reset ? 0 : this.dropped) + dropped;
    this.values = [...(reset ? [] : this.values), ...(values as Value[])];
    this.resets += Number(reset);
    Object.assign(this, { cursor, end, incomplete: incomplete === true, last: update });
  }

  /** Reads from the cursor to the end of the stream, or until `leaves` returns true after an update. */
  async follow(queue: Queue, id: JobId, leaves?: (view: this) => boolean, signal?: AbortSignal): Promise<this> {
    for await (const update of queue.stream(id, {
      ...this.options,
      ...(this.cursor && { after: this.cursor }),
      ...(signal && { signal }),
    })) {
      signal?.throwIfAborted();
      this.apply(update);
      if (leaves?.(this)) break;
    }
    return this;
  }

  /** Reads until it holds `value`, and then leaves. */
  followTo(queue: Queue, id: JobId, value: Value): Promise<this> {
    return this.follow(queue, id, ({ values }) => values.includes(value));
  }
}

/** Returns distinct values. A few dozen of them fill a page. */
export function words(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix} ${index}`.padEnd(100, '.'));
}
