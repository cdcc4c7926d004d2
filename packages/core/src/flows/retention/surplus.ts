/** Applies the `count` and `bytes` limits, which depend on the flows that ended later. */
import type { FlowId, JobStore, RetentionBounds } from '@holdfast/contract';
import {
  entryBytesOf,
  flowBoundsOf,
  STORE_LIMITS as LIMITS,
  readPrefix,
  retentionOf,
} from '@holdfast/contract/internal';
import { chunksOf } from '../../runtime/chunks.js';
import { EntryLoader } from '../storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowKeys } from '../storage/flow-keys.js';
import type { FlowEnd } from '../storage/flow-records.js';
import { StoredFlow } from '../storage/stored-flow.js';
import { countByQueue, deadMembers, stillStored } from './dead-members.js';
import type { Policy } from './retain-flow.js';

const JOB_ID_BYTES = 8;
const FLOWS_PER_READ = 100;

export interface EndedFlow {
  readonly id: FlowId;
  readonly end: FlowEnd;
  readonly headBytes: number;
  /** Measured when a limit first needs them, and carried over to later sweeps. */
  readonly sizes: { parts?: number; payloads?: ReadonlyMap<string, number> };
}

export type Surplus = Pick<FlowEnd, 'isSurplus' | 'hasSurplusMembers'>;

interface Usage {
  count: number;
  bytes: number;
}

/** Pairs each of the flows, which must be sorted newest first, with the limits that it exceeds. */
export async function findSurplus(
  store: JobStore,
  policy: Policy,
  flows: readonly EndedFlow[],
  stopped: AbortSignal,
): Promise<[EndedFlow, Surplus][]> {
  const applyLimits = async (): Promise<[EndedFlow, Surplus][]> => {
    const counter = new SurplusCounter(store, policy);
    const found: [EndedFlow, Surplus][] = [];
    for (const flow of flows) {
      stopped.throwIfAborted();
      found.push([flow, await counter.add(flow)]);
    }
    return found;
  };
  const estimate = await applyLimits();
  if (!estimate.some(([, surplus]) => surplus.hasSurplusMembers)) return estimate;
  // No notice reports that a dead job was deleted, so the recorded counts are only upper bounds.
  const counted = flows.filter(({ end }) => end.deadMembers?.length);
  for (const chunk of chunksOf(counted, FLOWS_PER_READ)) {
    stopped.throwIfAborted();
    await recountMembers(store, chunk);
  }
  return applyLimits();
}

/** Removes deleted jobs from the counts and sizes of the flows, in memory. A damaged flow keeps its counts. */
async function recountMembers(store: JobStore, flows: readonly EndedFlow[]): Promise<void> {
  const loader = new EntryLoader(store);
  const load = async ({ id, end, sizes }: EndedFlow) => {
    const flow = await StoredFlow.require(loader, id);
    return { flow, end, sizes, members: await deadMembers(flow) };
  };
  const loaded = await Promise.all(flows.map((flow) => loader.unlessDamaged(load(flow))));
  const readable = loaded.filter((flow) => flow !== undefined);
  const recorded = readable.flatMap(({ members }) => members);
  const stored = new Set(await stillStored(store, recorded));
  for (const { flow, end, sizes, members } of readable) {
    const remaining = members.filter((member) => stored.has(member));
    end.deadMembers = countByQueue(flow, remaining);
    if (remaining.length < members.length) delete sizes.payloads;
  }
}

/** Adds up the usage of flows, which must be passed newest first. */
class SurplusCounter {
  readonly #store: JobStore;
  readonly #policy: Policy;
  readonly #flows = { completed: { count: 0, bytes: 0 }, dead: { count: 0, bytes: 0 } };
  readonly #queues = new Map<string, Usage>();

  constructor(store: JobStore, policy: Policy) {
    this.#store = store;
    this.#policy = policy;
  }

  async add(flow: EndedFlow): Promise<Surplus> {
    return {
      isSurplus: (await this.#addFlow(flow)) || undefined,
      hasSurplusMembers: (await this.#addMembers(flow)) || undefined,
    };
  }

  async #addFlow({ id, end, headBytes, sizes }: EndedFlow): Promise<boolean> {
    const bounds = flowBoundsOf(this.#policy.retention, end.state);
    const usage = this.#flows[end.state === 'dead' ? 'dead' : 'completed'];
    usage.count++;
    if (bounds.bytes !== null && !exceeds(usage, bounds)) {
      sizes.parts ??= await this.#partBytes(id);
      usage.bytes += headBytes + sizes.parts;
    }
    return exceeds(usage, bounds);
  }

  /** The members are kept as long as one of their queues has space for one more job. */
  async #addMembers({ id, end: { deadMembers = [] }, sizes }: EndedFlow): Promise<boolean> {
    let areSurplus = deadMembers.length > 0;
    for (const [queue, count] of deadMembers) {
      const bounds = retentionOf(this.#policy.retention, queue).dead;
      const usage = this.#queues.get(queue) ?? { count: 0, bytes: 0 };
      if (exceeds({ count: usage.count + 1, bytes: usage.bytes + 1 }, bounds)) continue;
      areSurplus = false;
      if (bounds.bytes !== null) sizes.payloads ??= await this.#payloadBytes(id);
      this.#queues.set(queue, { count: usage.count + count, bytes: usage.bytes + (sizes.payloads?.get(queue) ?? 0) });
    }
    return areSurplus;
  }

  async #partBytes(id: FlowId): Promise<number> {
    let bytes = 0;
    for await (const { entries } of readPrefix(this.#store, FLOWS_NAMESPACE, flowKeys.parts(id))) {
      for (const { value, jobIds } of entries) bytes += Buffer.byteLength(value) + jobIds.length * JOB_ID_BYTES;
    }
    return bytes;
  }

  async #payloadBytes(id: FlowId): Promise<Map<string, number>> {
    const loader = new EntryLoader(this.#store);
    const members = await loader.unlessDamaged(StoredFlow.require(loader, id).then(deadMembers));
    const bytes = new Map<string, number>();
    for (const { jobId, queue } of members ?? []) {
      const job = await this.#policy.store.job(jobId);
      bytes.set(queue, (bytes.get(queue) ?? 0) + (job?.payloadBytes ?? 0) + entryBytesOf(job?.runMeta));
    }
    return bytes;
  }
}

export function mayDisplaceOthers({ state }: FlowEnd, { retention }: Policy): boolean {
  const { count, bytes } = flowBoundsOf(retention, state);
  return state === 'dead' || bytes !== null || count < LIMITS.retentionCountMax;
}

export function exceeds({ count, bytes }: Usage, bounds: RetentionBounds): boolean {
  return count > bounds.count || bytes > (bounds.bytes ?? bytes);
}
