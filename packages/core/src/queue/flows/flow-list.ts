import {
  CursorInvalidError,
  type EntryStore,
  FLOW_STATES,
  type FlowPage,
  type FlowsRequest,
  InvalidArgumentError,
} from '@holdfast/contract';
import { checkInteger, checkKeys, STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import { toRow } from './flow-view.js';
import { EntryLoader } from './storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowIdOfKey, flowKeys, HEAD_PREFIX, isFlowId } from './storage/flow-keys.js';
import type { FlowHead } from './storage/flow-records.js';

const DEFAULT_LIMIT = 50;

/** With `state`, one page searches at most 1,000 flows. */
export async function listFlows(store: EntryStore, request: FlowsRequest): Promise<FlowPage> {
  const { state, limit = DEFAULT_LIMIT, cursor } = checkedRequest(request);
  const { entries, more } = await store.entries({
    namespace: FLOWS_NAMESPACE,
    prefix: HEAD_PREFIX,
    descending: true,
    limit: state === undefined ? limit : LIMITS.entriesMax,
    ...(cursor !== undefined && { after: flowKeys.head(cursor) }),
  });
  const matching = entries.flatMap(({ key, value }) => {
    const head = readableHead(value);
    const matches = head !== undefined && (state === undefined || state === (head.end?.state ?? 'running'));
    return matches && !head.deleting ? [{ id: flowIdOfKey(key), head }] : [];
  });
  const listed = matching.slice(0, limit);
  const loader = new EntryLoader(store);
  await loader.load(listed.filter(({ head }) => head.kind === 'batch').map(({ id }) => flowKeys.intake(id)));
  const flows = listed.map(({ id, head }) => {
    const intake = loader.get(flowKeys.intake(id));
    return toRow(id, head, intake && JSON.parse(intake.value));
  });
  if (matching.length > limit) return { flows, next: listed.at(-1)!.id };
  return more ? { flows, next: flowIdOfKey(entries.at(-1)!.key) } : { flows };
}

/** One damaged flow must not hide the others. */
function readableHead(value: string): FlowHead | undefined {
  try {
    const head: FlowHead = JSON.parse(value);
    return head.ended === undefined ? undefined : head;
  } catch {
    return undefined;
  }
}

function checkedRequest(request: FlowsRequest): FlowsRequest {
  checkKeys('the request of list', request, ['state', 'limit', 'cursor']);
  const { state, limit, cursor } = request;
  if (state !== undefined && !FLOW_STATES.includes(state)) {
    throw new InvalidArgumentError('state', state, `one of ${FLOW_STATES.join(', ')}`);
  }
  if (limit !== undefined) checkInteger('limit', limit, 1, LIMITS.pageRowsMax);
  if (cursor !== undefined && !isFlowId(cursor)) throw new CursorInvalidError();
  return request;
}
