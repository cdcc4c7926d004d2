import {
  CursorInvalidError,
  FLOW_STATES,
  type FlowId,
  type FlowPage,
  type FlowsRequest,
  InvalidArgumentError,
  type JobStore,
} from '@holdfast/contract';
import {
  checkInteger,
  checkOptions,
  containsText,
  STORE_LIMITS as LIMITS,
  oneOf,
  optionsOf,
} from '@holdfast/contract/internal';
import { toRow } from './flow-view.js';
import { EntryLoader } from './storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowIdOfKey, flowKeys, HEAD_PREFIX, idPrefixAt, isFlowId } from './storage/flow-keys.js';
import { type FlowHead, readableHead } from './storage/flow-records.js';

const DEFAULT_LIMIT = 50;
const SCAN_MAX = 250_000;

interface Found {
  readonly heads: { readonly id: FlowId; readonly head: FlowHead }[];
  readonly next?: FlowId;
}

export async function listFlows(store: JobStore, request: FlowsRequest): Promise<FlowPage> {
  const { heads, next } = await findHeads(store, checkedRequest(request));
  const loader = new EntryLoader(store);
  await loader.load(heads.filter(({ head }) => head.kind === 'batch').map(({ id }) => flowKeys.intake(id)));
  const flows = heads.map(({ id, head }) => {
    const intake = loader.get(flowKeys.intake(id));
    return toRow(id, head, intake && JSON.parse(intake.value));
  });
  return next === undefined ? { flows } : { flows, next };
}

/** Ids sort by time, so only the requested period is read. */
async function findHeads(store: JobStore, request: FlowsRequest): Promise<Found> {
  const { limit = DEFAULT_LIMIT, cursor, createdFromMs = 0, createdBeforeMs = Number.MAX_SAFE_INTEGER } = request;
  const heads: Found['heads'] = [];
  const oldest = idPrefixAt(createdFromMs);
  let below = idPrefixAt(createdBeforeMs);
  if (cursor !== undefined && cursor < below) below = cursor;
  for (let scanned = 0; scanned < SCAN_MAX;) {
    const { entries, more } = await store.entries({
      namespace: FLOWS_NAMESPACE,
      prefix: HEAD_PREFIX,
      descending: true,
      after: flowKeys.head(below),
      limit: scanned === 0 ? limit + 1 : LIMITS.entriesMax,
    });
    for (const { key, value } of entries) {
      const id = flowIdOfKey(key);
      if (id < oldest) return { heads };
      const head = readableHead(value);
      if (head !== undefined && matches(id, head, request)) heads.push({ id, head });
      if (heads.length > limit) return { heads: heads.slice(0, limit), next: heads[limit - 1]!.id };
      below = id;
    }
    if (!more) return { heads };
    scanned += entries.length;
  }
  return { heads, next: below };
}

function matches(id: FlowId, { name = '', end, deleting }: FlowHead, { state, text }: FlowsRequest): boolean {
  if (deleting || (state !== undefined && state !== (end?.state ?? 'running'))) return false;
  return text === undefined || id.startsWith(text.toLowerCase()) || containsText(name, text);
}

function checkedRequest(request: FlowsRequest): FlowsRequest {
  checkOptions(optionsOf('list', 'the request of list'), request, [
    'state',
    'text',
    'createdFromMs',
    'createdBeforeMs',
    'limit',
    'cursor',
  ]);
  const { state, text, limit, cursor } = request;
  if (state !== undefined && !FLOW_STATES.includes(state)) {
    throw new InvalidArgumentError('state', state, oneOf(FLOW_STATES));
  }
  if (text !== undefined && typeof text !== 'string') throw new InvalidArgumentError('text', text, 'a string');
  for (const name of ['createdFromMs', 'createdBeforeMs'] as const) {
    if (request[name] !== undefined) checkInteger(name, request[name], 0, Number.MAX_SAFE_INTEGER);
  }
  if (limit !== undefined) checkInteger('limit', limit, 1, LIMITS.pageRowsMax);
  if (cursor !== undefined && !isFlowId(cursor)) throw new CursorInvalidError();
  return request;
}
