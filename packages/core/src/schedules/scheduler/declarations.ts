import { InvalidArgumentError } from '@holdfast/contract';
import { type Definition, hasDefinition } from '../changes.js';
import type { ScheduleDraft } from '../schedule-options.js';
import { definitionHash, type ScheduleRecord, scheduleId } from '../storage/schedule-record.js';
import type { ScheduleTable } from '../storage/schedule-table.js';

const DECLARED_BY = { actor: 'application' } as const;
/** An announcement outlasts one missed renewal. */
const RENEWALS_KEPT = 2.5;

/**
 * The schedules that this process declares. Where processes disagree on a definition, the one that started last wins.
 * The others write theirs again only once no running process declares the stored one.
 */
export class Declarations {
  readonly #table: ScheduleTable;
  readonly #process: string;
  readonly #keptMs: number;
  readonly #definitions = new Map<string, Definition>();
  /** The ids whose definitions this process has yet to write for the first time. */
  readonly #unwritten = new Set<string>();
  #mayBeAnnounced = false;

  constructor(table: ScheduleTable, process: string, renewalMs: number) {
    this.#table = table;
    this.#process = process;
    this.#keptMs = Math.ceil(renewalMs * RENEWALS_KEPT);
  }

  get ids(): string[] {
    return [...this.#definitions.keys()];
  }

  get hasUnwritten(): boolean {
    return this.#unwritten.size > 0;
  }

  has(id: string): boolean {
    return this.#definitions.has(id);
  }

  /** @throws InvalidArgumentError if this process already declares the key */
  add(draft: ScheduleDraft): void {
    const id = scheduleId(draft.queue, draft.key);
    if (this.has(id)) {
      throw new InvalidArgumentError('key', draft.key, `unique among the schedules of the queue "${draft.queue}"`);
    }
    this.#definitions.set(id, { ...draft, declared: true });
    this.#unwritten.add(id);
  }

  /** Announces the definitions before it writes them, so that no process sees one that nobody seems to declare. */
  async renew(nowMs: number, stopped: AbortSignal): Promise<void> {
    if (this.#definitions.size === 0) return;
    const definitions = [...this.#definitions];
    const hashes = new Map(definitions.map(([id, definition]) => [id, definitionHash(definition)]));
    this.#mayBeAnnounced = true;
    await this.#table.notes.announce(this.#process, hashes, nowMs + this.#keptMs);
    const { schedules } = await this.#table.get([...hashes.keys()]);
    const records = new Map(schedules.map(({ id, record }) => [id, record]));
    for (const [id, definition] of definitions) {
      if (stopped.aborted) return;
      const mayReplace = async (stored: ScheduleRecord) => this.#unwritten.has(id) || !(await this.#isLive(id, stored));
      const record = records.get(id);
      const isStored = record !== undefined && hasDefinition(record, definition);
      if (!isStored) await this.#table.define(definition, DECLARED_BY, mayReplace);
      this.#unwritten.delete(id);
    }
  }

  async withdraw(): Promise<void> {
    if (this.#mayBeAnnounced) await this.#table.notes.withdraw(this.#process);
  }

  async #isLive(id: string, stored: ScheduleRecord): Promise<boolean> {
    const live = await this.#table.notes.liveDeclarations();
    return stored.declared && live.get(id)?.has(definitionHash(stored)) === true;
  }
}
