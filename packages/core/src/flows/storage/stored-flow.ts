import {
  type Entry,
  type EntryWrite,
  type FlowId,
  FlowNotFoundError,
  type IfFailed,
  type JobId,
  type JobStore,
} from '@holdfast/contract';
import { type Notice, noticeValue, parseNotice } from '@holdfast/contract/internal';
import type { EntryLoader } from './entry-loader.js';
import { FLOWS_NAMESPACE, flowKeys, isFlowId } from './flow-keys.js';
import {
  AT_ONCE,
  type FlowHead,
  guardedWrite,
  type Intake,
  lostEnding,
  type MemberProgress,
  type PlannedMember,
  type ProgressSection,
  retentionDueAtMs,
  SECTION_MEMBERS,
  sectionOf,
} from './flow-records.js';

/** A longer result or error gets an entry of its own, instead of being rewritten with its section. */
const INLINE_BYTES_MAX = 200;

export interface Member {
  readonly index: number;
  readonly key: string;
  /** Its place among the keys as the caller listed them. `index` is its place in the enqueue order. */
  readonly keyIndex: number;
  readonly jobId: JobId;
  readonly queue: string;
  readonly name: string;
  readonly ifFailed: IfFailed;
  readonly after: readonly number[];
  readonly dependants: readonly number[];
  readonly expiresInMs: number | undefined;
  /** What the idempotency keys of a spawned job derive from. */
  readonly workId: string | undefined;
}

export function inKeyOrder(members: readonly Member[]): Member[] {
  return members.toSorted((one, other) => one.keyIndex - other.keyIndex);
}

interface Section {
  readonly members: readonly Member[];
  readonly progress: ProgressSection;
}

/** A flow or batch as it was read, with any changes made since. Members must be loaded before they are used. */
export class StoredFlow {
  readonly id: FlowId;
  readonly head: FlowHead;
  readonly #version: string;
  readonly #loader: EntryLoader;
  readonly #sections = new Map<number, Section>();
  readonly #changedSections = new Set<number>();
  readonly #longEndings = new Map<number, string>();

  /** Includes a flow that is being deleted. */
  static async read(loader: EntryLoader, id: FlowId): Promise<StoredFlow | undefined> {
    if (!isFlowId(id)) return undefined;
    await loader.load([flowKeys.head(id), flowKeys.plan(id, 0), flowKeys.intake(id)]);
    const entry = loader.get(flowKeys.head(id));
    return entry && new StoredFlow(loader, id, entry);
  }

  static async find(loader: EntryLoader, id: FlowId): Promise<StoredFlow | undefined> {
    const flow = await StoredFlow.read(loader, id);
    return flow?.head.deleting ? undefined : flow;
  }

  /** @throws FlowNotFoundError */
  static async require(loader: EntryLoader, id: FlowId): Promise<StoredFlow> {
    const flow = await StoredFlow.find(loader, id);
    if (flow === undefined) throw new FlowNotFoundError(id);
    return flow;
  }

  private constructor(loader: EntryLoader, id: FlowId, { value, version }: Entry) {
    this.id = id;
    this.head = JSON.parse(value);
    this.#version = version;
    this.#loader = loader;
  }

  /** Only a batch has one. */
  get intakeEntry(): Entry {
    return this.#entry(flowKeys.intake(this.id));
  }

  /** Whether a batch's counts may be wrong. */
  async awaitsReconciliation(): Promise<boolean> {
    const key = flowKeys.reconciliation(this.id);
    await this.#loader.load([key]);
    return this.#loader.get(key) !== undefined;
  }

  get intake(): Intake {
    return JSON.parse(this.intakeEntry.value);
  }

  load(indexes: Iterable<number>): Promise<void> {
    const sections = new Set<number>();
    for (const index of indexes) sections.add(sectionOf(index));
    // The first section was read with the head.
    sections.delete(0);
    const keys = [...sections].flatMap((section) => [
      flowKeys.plan(this.id, section),
      flowKeys.progress(this.id, section),
    ]);
    return this.#loader.load(keys);
  }

  /** See `EntryLoader.read`. */
  readStore<Result>(read: (store: JobStore) => Promise<Result>): Promise<Result> {
    return this.#loader.read(read);
  }

  async loadAll(): Promise<Member[]> {
    const indexes = Array.from({ length: this.head.size }, (_, index) => index);
    await this.load(indexes);
    return indexes.map((index) => this.member(index));
  }

  member(index: number): Member {
    const member = this.#section(sectionOf(index)).members[index % SECTION_MEMBERS];
    if (member === undefined) throw new Error(`The flow ${this.id} has no job with the index ${index}.`);
    return member;
  }

  progress(index: number): Readonly<MemberProgress> {
    return this.#section(sectionOf(index)).progress[index % SECTION_MEMBERS] ?? {};
  }

  /** Returns a member's progress for changing it. */
  edit(index: number): MemberProgress {
    const { progress } = this.#section(sectionOf(index));
    this.#changedSections.add(sectionOf(index));
    progress[index % SECTION_MEMBERS] ??= {};
    return progress[index % SECTION_MEMBERS]!;
  }

  /** Reads how each member last ended. A member without dependants keeps that only if it died. */
  async endings(indexes: readonly number[]): Promise<(Notice | undefined)[]> {
    const keyOf = (index: number): string => flowKeys.ending(this.id, index);
    await this.load(indexes);
    await this.#loader.load(indexes.filter((index) => this.progress(index).ending === true).map(keyOf));
    return indexes.map((index) => {
      const { ending, outcome = 'dead' } = this.progress(index);
      if (ending === undefined) return undefined;
      const value = ending === true ? this.#loader.get(keyOf(index))?.value : ending;
      // A repair can lose an ending that has its own entry, or bring back an earlier one.
      const notice = value === undefined ? undefined : parseNotice(value);
      return notice !== undefined && (outcome !== 'completed' || notice.event === outcome)
        ? notice
        : lostEnding(outcome);
    });
  }

  keepEnding(index: number, notice: Notice): void {
    const value = noticeValue({ ...notice, tag: '', atMs: 0 });
    const isShort = value.length <= INLINE_BYTES_MAX && Buffer.byteLength(JSON.stringify(value)) <= INLINE_BYTES_MAX;
    this.edit(index).ending = isShort ? value : true;
    if (!isShort) this.#longEndings.set(index, value);
  }

  /** The writes that store all changes. They conflict if another process has changed the flow since it was read. */
  writes(): EntryWrite[] {
    const { id, head } = this;
    const namespace = FLOWS_NAMESPACE;
    const dueAtMs =
      head.undecided || head.mayHaveEnded || head.deleting ? AT_ONCE : head.end && retentionDueAtMs(head.end);
    const writes = [guardedWrite(flowKeys.head(id), head, this.#version, dueAtMs)];
    for (const section of this.#changedSections) {
      if (section === 0) continue;
      writes.push({
        namespace,
        key: flowKeys.progress(id, section),
        value: JSON.stringify(this.#section(section).progress),
      });
    }
    for (const [index, value] of this.#longEndings) writes.push({ namespace, key: flowKeys.ending(id, index), value });
    return writes;
  }

  headDeletion(): EntryWrite {
    return { namespace: FLOWS_NAMESPACE, key: flowKeys.head(this.id), value: null, ifVersion: this.#version };
  }

  #section(number: number): Section {
    const section = this.#sections.get(number) ?? this.#decodeSection(number);
    this.#sections.set(number, section);
    return section;
  }

  #decodeSection(number: number): Section {
    const { value, jobIds } = this.#entry(flowKeys.plan(this.id, number));
    const planned: PlannedMember[] = JSON.parse(value);
    const members = planned.map((fields, offset) => {
      const [key, queue, name, ifFailed, after, dependants, expiresInMs, keyIndex, workId] = fields;
      const index = number * SECTION_MEMBERS + offset;
      return {
        index,
        keyIndex: keyIndex ?? index,
        key,
        jobId: jobIds[offset]!,
        queue,
        name,
        ifFailed,
        after,
        dependants,
        expiresInMs: expiresInMs ?? undefined,
        workId,
      };
    });
    if (number === 0) return { members, progress: this.head.progress };
    return { members, progress: JSON.parse(this.#loader.get(flowKeys.progress(this.id, number))?.value ?? '{}') };
  }

  /** A part is missing if the flow was deleted after its head was read. */
  #entry(key: string): Entry {
    const entry = this.#loader.get(key);
    if (entry === undefined) throw new FlowNotFoundError(this.id);
    return entry;
  }
}
