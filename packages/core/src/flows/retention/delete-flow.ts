import type { EntryWrite } from '@holdfast/contract';
import type { FlowChange } from '../coordinator/flow-change.js';
import type { EntryLoader } from '../storage/entry-loader.js';
import { flowKeys } from '../storage/flow-keys.js';
import { deletion, type FlowRequest, guardedWrite } from '../storage/flow-records.js';
import { inKeyOrder, type StoredFlow } from '../storage/stored-flow.js';

/** Few, because listing an entry also reads its value, and a pass may delete many flows. */
const PARTS_PER_COMMIT = 100;

/**
 * Deletes a flow, or some of its entries. The head goes last, and stays due until then.
 * @param requestUntilMs keeps its `requestId` until then
 */
export async function deleteFlow(flow: StoredFlow, loader: EntryLoader, requestUntilMs?: number): Promise<FlowChange> {
  const { id, head } = flow;
  const { entries, more } = await loader.list(flowKeys.parts(id), PARTS_PER_COMMIT);
  const writes = entries.map(({ key }) => deletion(key));
  if (!head.deleting) {
    if (head.requestId !== undefined) writes.push(await requestWrite(flow, loader, head.requestId, requestUntilMs));
    if (head.kind === 'batch') writes.push({ ...deletion(flowKeys.intake(id)), ifVersion: flow.intakeEntry.version });
  }
  head.deleting = true;
  return { writes: [...writes, ...(more ? flow.writes() : [flow.headDeletion()])], decide: [] };
}

async function requestWrite(
  flow: StoredFlow,
  loader: EntryLoader,
  requestId: string,
  untilMs?: number,
): Promise<EntryWrite> {
  const key = flowKeys.request(requestId);
  if (untilMs === undefined) return deletion(key);
  const [members] = await Promise.all([flow.loadAll(), loader.load([key])]);
  const entry = loader.get(key);
  if (entry === undefined) return deletion(key);
  const request: FlowRequest = { ...JSON.parse(entry.value), jobIds: inKeyOrder(members).map(({ jobId }) => jobId) };
  return guardedWrite(key, request, entry.version, untilMs);
}
