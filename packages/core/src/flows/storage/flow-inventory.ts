import type { FlowId } from '@holdfast/contract';
import { flowKeys, parseTag, REQUEST_PREFIX } from './flow-keys.js';
import { type FlowHead, type Intake, SECTION_MEMBERS } from './flow-records.js';

const KEY_OF_FLOW = /^[cfip]\/([0-9a-z]{24})/;

interface Parts {
  /** The keys of the flow's entries, with the number of jobs that each lists. */
  readonly keys: Map<string, number>;
  head?: Partial<Pick<FlowHead, 'kind' | 'size' | 'deleting'>>;
  added?: number | undefined;
  /** The highest id among the jobs that were added to the batch, and among those that its entries list. */
  lastAddedId: number;
  lastListedId: number;
}

/**
 * Finds the flows in a damaged log that no reconciliation can recover, because their head or intake is lost, or an
 * entry that lists their jobs. It is given the intact records in order.
 */
export class FlowInventory {
  readonly #flows = new Map<FlowId, Parts>();
  readonly #requests = new Map<string, FlowId>();
  readonly #members = new Map<number, FlowId>();

  job(jobId: number, noticeTag: string | undefined): void {
    const tag = parseTag(noticeTag);
    if (tag === undefined) return;
    const parts = this.#partsOf(tag.id);
    if (tag.index === undefined) parts.lastAddedId = Math.max(parts.lastAddedId, jobId);
    else this.#members.set(jobId, tag.id);
  }

  /** Takes a write in `FLOWS_NAMESPACE`. @param value `null` for a deletion */
  entry(key: string, value: string | null, jobIds: readonly number[]): void {
    if (key.startsWith(REQUEST_PREFIX)) this.#requests.set(key, parsed<{ id: FlowId }>(value).id ?? '');
    const id = KEY_OF_FLOW.exec(key)?.[1];
    if (id === undefined) return;
    const parts = this.#partsOf(id);
    if (value === null) parts.keys.delete(key);
    else parts.keys.set(key, jobIds.length);
    parts.lastListedId = Math.max(parts.lastListedId, ...jobIds);
    if (key === flowKeys.intake(id)) parts.added = parsed<Intake>(value).added;
    if (key === flowKeys.head(id)) {
      const { kind, size, deleting } = parsed<FlowHead>(value);
      parts.head = { ...(kind && size && { kind, size }), ...(deleting && { deleting }) };
    }
  }

  /** Whether any flow can be reconciled. */
  get hasCompleteFlow(): boolean {
    return [...this.#flows].some(([id, parts]) => isComplete(id, parts));
  }

  /** The remaining entries and the planned jobs of each incomplete flow. One that was deleted has no entries. */
  incompleteFlows(): Map<FlowId, { readonly keys: string[]; readonly jobIds: number[] }> {
    const found = new Map<FlowId, { keys: string[]; jobIds: number[] }>();
    for (const [id, parts] of this.#flows) {
      if (!isComplete(id, parts)) found.set(id, { keys: [...parts.keys.keys()], jobIds: [] });
    }
    for (const [key, id] of this.#requests) {
      if (id !== '' && !this.#flows.has(id) && !found.has(id)) found.set(id, { keys: [], jobIds: [] });
      found.get(id)?.keys.push(key);
    }
    for (const [jobId, id] of this.#members) found.get(id)?.jobIds.push(jobId);
    return found;
  }

  #partsOf(id: FlowId): Parts {
    return this.#flows.getOrInsertComputed(id, () => ({ keys: new Map(), lastAddedId: 0, lastListedId: 0 }));
  }
}

function isComplete(id: FlowId, { keys, head = {}, added, lastAddedId, lastListedId }: Parts): boolean {
  if (head.deleting) return true;
  if (head.size === undefined) return false;
  for (let section = 0; section * SECTION_MEMBERS < head.size; section++)
    if (!keys.has(flowKeys.plan(id, section))) return false;
  if (head.kind !== 'batch') return true;
  let listed = 0;
  for (const [key, jobs] of keys) if (key.startsWith(flowKeys.additions(id))) listed += jobs;
  return added !== undefined && added <= listed && lastAddedId <= lastListedId;
}

/** Empty for a deletion, and for a value that cannot be decoded. */
function parsed<Value>(value: string | null): Partial<Value> {
  try {
    return JSON.parse(value ?? '{}') ?? {};
  } catch {
    return {};
  }
}
