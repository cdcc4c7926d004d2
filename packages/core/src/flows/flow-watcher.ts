import { isDeepStrictEqual } from 'node:util';
import type { FlowCounts, FlowId, FlowState, JobStore } from '@holdfast/contract';
import { readKeys } from '@holdfast/contract/internal';
import { orAborted } from '../runtime/abort-listener.js';
import { beginWait } from '../runtime/current-caller.js';
import { startPoll } from '../runtime/start-poll.js';
import { toRow } from './flow-view.js';
import { FLOWS_NAMESPACE, flowKeys, isFlowId } from './storage/flow-keys.js';
import { readableHead } from './storage/flow-records.js';

/** What `Flows.watch` yields. */
export interface FlowUpdate {
  /** `missing`: the flow is unknown or was deleted. Its counts are then the last known ones. */
  readonly state: FlowState | 'missing';
  readonly counts: FlowCounts;
}

const UNKNOWN: FlowUpdate = { state: 'missing', counts: { total: 0, completed: 0, dead: 0, cancelled: 0 } };

/** Follows flows and batches by polling their heads, whose size does not depend on the number of jobs. */
export class FlowWatcher {
  readonly #store: JobStore;
  readonly #poll = startPoll((ids) => this.#read(ids));

  constructor(store: JobStore) {
    this.#store = store;
  }

  async *watch(id: FlowId, signal: AbortSignal | undefined): AsyncGenerator<FlowUpdate> {
    let last = (await orAborted(this.#read([id].filter(isFlowId)), signal)).get(id) ?? UNKNOWN;
    for (;;) {
      yield { state: last.state, counts: { ...last.counts } };
      if (last.state !== 'running') return;
      const endWait = beginWait(this.#store, { flowId: id });
      const next = await this.#poll.next(id, (update) => !isDeepStrictEqual(update, last), signal).finally(endWait);
      last = next ?? { ...last, state: 'missing' };
    }
  }

  async #read(ids: readonly FlowId[]): Promise<Map<FlowId, FlowUpdate>> {
    const keys = ids.flatMap((id) => [flowKeys.head(id), flowKeys.intake(id)]);
    const { entries } = await readKeys(this.#store, FLOWS_NAMESPACE, keys);
    const values = new Map(entries.map(({ key, value }) => [key, value]));
    const updates = new Map<FlowId, FlowUpdate>();
    for (const id of ids) {
      const [stored, intake] = [values.get(flowKeys.head(id)), values.get(flowKeys.intake(id))];
      const head = stored && readableHead(stored);
      if (!head) continue;
      const { state, counts } = toRow(id, head, intake && JSON.parse(intake));
      updates.set(id, { state, counts });
    }
    return updates;
  }
}
