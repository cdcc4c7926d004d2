import type { ImportSkips, JobStore } from '@holdfast/contract';
import { hasSameContent } from '../../job-files/content-hash.js';
import type { InvalidLine, ValidLine } from '../../job-files/import-lines.js';
import { readAhead } from '../../runtime/read-ahead.js';
import { isImportKeyHeld, ReleasedKeys } from './earlier-imports.js';
import { type OrderReader, orderReader } from './group-order.js';

type SkipReason = keyof ImportSkips;

export interface CheckedLine extends ValidLine {
  /** The size of the payload once the queue's codec has encoded it. */
  readonly storedBytes: number;
}

export interface SelectedLine extends ValidLine {
  /** Absent if the line is to be imported. */
  readonly skipped: SkipReason | undefined;
  /** The number of a skipped line that precedes this one in its group, if nothing says whether the group is ordered. */
  readonly mayOvertake?: number;
}

interface SelectorOptions {
  readonly nowMs: number;
  readonly includeFinished?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface KnownLine extends ValidLine {
  /** Whether the store has the unchanged original, or knows of an earlier copy. */
  readonly isInStore: boolean;
  /** Whether a job other than the original holds the line's dedupe key. */
  readonly isKeyHeld: boolean;
}

/** Decides which lines of one file are imported, without writing. */
export class LineSelector {
  readonly skips: Record<SkipReason, number> = {
    duplicates: 0,
    finished: 0,
    expired: 0,
    withSteps: 0,
    dependants: 0,
    behindSkipped: 0,
    keyConflicts: 0,
  };
  readonly #store: JobStore;
  readonly #options: SelectorOptions;
  readonly #isOrdered: OrderReader;
  readonly #released: ReleasedKeys;
  /** The keys of the lines that get a copy or a receipt and have an id, which overlapping exports repeat. */
  readonly #selected = new Set<string>();
  /** The dedupe keys of the selected lines, with their queues. */
  readonly #takenKeys = new Set<string>();
  /** The ordered groups with a job that still has to run, but cannot be imported. */
  readonly #stoppedGroups = new Set<string>();
  /** The first such line of each group that may or may not be ordered. */
  readonly #doubtfulGroups = new Map<string, number>();

  constructor(store: JobStore, options: SelectorOptions) {
    this.#store = store;
    this.#options = options;
    this.#isOrdered = orderReader(store);
    this.#released = new ReleasedKeys(store, options.nowMs, options.signal);
  }

  async *select(lines: AsyncIterable<CheckedLine | InvalidLine>): AsyncGenerator<SelectedLine | InvalidLine> {
    for await (const line of readAhead(lines, async (read) => ('problem' in read ? read : this.#lookUp(read)))) {
      yield 'problem' in line ? line : this.#decide(line);
    }
  }

  async #lookUp(line: CheckedLine): Promise<KnownLine> {
    const { job, id, dedupe } = line;
    const original = id === undefined ? undefined : await this.#store.job(id);
    const isInStore =
      (original !== undefined && hasSameContent(original, job)) ||
      (await isImportKeyHeld(this.#store, line)) ||
      // The queue may have got its codec after an earlier import.
      (await this.#released.has(line, [line.storedBytes, Buffer.byteLength(job.payload)]));
    const holder = dedupe && !isInStore ? await this.#store.keyHolder(job.queue, dedupe.key) : undefined;
    // A line that differs from its original corrects it, and must not be taken for its duplicate.
    const isCorrection = holder !== undefined && holder === id;
    return {
      ...line,
      isInStore,
      isKeyHeld: holder !== undefined && !isCorrection,
      dedupe: isCorrection ? undefined : dedupe,
      isOrdered: job.group !== undefined && (line.isOrdered ?? (await this.#isOrdered(job.queue, line.state))),
    };
  }

  #decide(line: KnownLine): SelectedLine {
    const skipped = this.#skipReason(line);
    if (line.id !== undefined && (skipped === undefined || skipped === 'keyConflicts')) this.#selected.add(line.key);
    if (skipped === undefined) {
      if (line.dedupe) this.#takenKeys.add(dedupeKeyOf(line));
      const mayOvertake = line.isOrdered === undefined ? this.#doubtfulGroups.get(groupOf(line)) : undefined;
      return { ...line, skipped, ...(mayOvertake !== undefined && { mayOvertake }) };
    }
    this.skips[skipped]++;
    if ((skipped === 'withSteps' || skipped === 'dependants') && !isFinished(line)) {
      if (line.isOrdered) this.#stoppedGroups.add(groupOf(line));
      else if (line.isOrdered === undefined) this.#doubtfulGroups.getOrInsert(groupOf(line), line.line);
    }
    return { ...line, skipped };
  }

  #skipReason(line: KnownLine): SkipReason | undefined {
    const { nowMs, includeFinished } = this.#options;
    if (line.isInStore || this.#selected.has(line.key)) return 'duplicates';
    if (isFinished(line) && !includeFinished) return 'finished';
    if (line.expiresAtMs !== undefined && line.expiresAtMs <= Math.max(nowMs, line.job.runAtMs ?? 0)) return 'expired';
    if (line.hasSteps) return 'withSteps';
    if (line.hasDependencies) return 'dependants';
    if (line.isOrdered && this.#stoppedGroups.has(groupOf(line))) return 'behindSkipped';
    return line.isKeyHeld || (line.dedupe && this.#takenKeys.has(dedupeKeyOf(line))) ? 'keyConflicts' : undefined;
  }
}

/** A dead job is not finished, because it can be retried. */
export function isFinished({ state }: ValidLine): boolean {
  return state === 'completed' || state === 'cancelled';
}

function groupOf({ sourceQueue, job }: ValidLine): string {
  return JSON.stringify([sourceQueue, job.group]);
}

function dedupeKeyOf({ job, dedupe }: ValidLine): string {
  return JSON.stringify([job.queue, dedupe?.key]);
}
