import type { JobStore } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';
import { readValues } from '../storage/read-stream.js';
import type { StreamHead } from '../storage/stream-records.js';
import type { ReaderTurns } from './reader-turns.js';
import { ValueChunk } from './value-chunk.js';

const BYTES_MAX = 32 * 1024 * 1024;
/** Enough for a whole stream. It keeps the small chunks of a live one from accumulating. */
const CHUNKS_PER_JOB_MAX = 64;
const CHUNK_VALUES_MAX = 10_000;

/** Limits the chunks of all jobs together. Each has the function that removes it from its job's cache. */
export type ChunkBudget = LruMap<ValueChunk, () => void>;

export function createChunkBudget(): ChunkBudget {
  return new LruMap(BYTES_MAX, (remove) => remove());
}

/**
 * Reads the values of one job for all its readers. As with a cursor, a writer's id and a position identify a value, so
 * a reader gets only chunks that the head which it has just read still describes.
 */
export class ChunkCache {
  readonly #store: JobStore;
  readonly #turns: ReaderTurns;
  readonly #budget: ChunkBudget;
  /** The id of the writer of each chunk, least recently used first. */
  readonly #chunks = new Map<ValueChunk, string>();
  readonly #pending = new Map<string, Promise<ValueChunk>>();
  #isShared = false;

  constructor(store: JobStore, turns: ReaderTurns, budget: ChunkBudget) {
    this.#store = store;
    this.#turns = turns;
    this.#budget = budget;
  }

  /** Chunks are kept only while a job has several readers. */
  setShared(isShared: boolean): void {
    this.#isShared = isShared;
    if (!isShared) for (const chunk of this.#chunks.keys()) this.#remove(chunk);
  }

  /** Returns the next values from a position on, or none if their page has been deleted. */
  async read(head: StreamHead, from: number, isLive: boolean): Promise<ValueChunk> {
    const key = `${writerOf(head)}.${from}.${head.count}`;
    const cached = this.#find(head, from);
    if (cached !== undefined) return cached;
    return await this.#pending.getOrInsertComputed(key, () => {
      const load = async () => this.#find(head, from) ?? (await this.#load(head, from));
      const loading = isLive || from >= head.paged ? load() : this.#turns.readPages(this, load);
      return loading.finally(() => this.#pending.delete(key));
    });
  }

  /** Prefers the chunk that reaches furthest, so that readers with different cursors come to share the same ones. */
  #find(head: StreamHead, from: number): ValueChunk | undefined {
    let best: ValueChunk | undefined;
    for (const [chunk, writer] of this.#chunks) {
      if (chunk.end <= from || chunk.from > from || chunk.end > head.count || writer !== writerOf(head)) continue;
      if (best === undefined || chunk.end > best.end || (chunk.end === best.end && chunk.from === from)) best = chunk;
    }
    if (best === undefined) return undefined;
    this.#keep(best, head);
    return best.from === from ? best : this.#keep(best.startingAt(from), head);
  }

  async #load(head: StreamHead, from: number): Promise<ValueChunk> {
    const values = await readValues(this.#store, head, from);
    const stored = values.slice(0, CHUNK_VALUES_MAX).map(({ data }) => data);
    return this.#keep(new ValueChunk(from, stored), head);
  }

  #keep(chunk: ValueChunk, head: StreamHead): ValueChunk {
    if (!this.#isShared) return chunk;
    this.#remove(chunk);
    if (this.#chunks.size === CHUNKS_PER_JOB_MAX) this.#remove(this.#chunks.keys().next().value!);
    this.#chunks.set(chunk, writerOf(head));
    this.#budget.set(chunk, () => this.#chunks.delete(chunk), chunk.bytes);
    return chunk;
  }

  #remove(chunk: ValueChunk): void {
    this.#chunks.delete(chunk);
    this.#budget.delete(chunk);
  }
}

function writerOf({ writers }: StreamHead): string {
  return writers.at(-1)![0];
}
