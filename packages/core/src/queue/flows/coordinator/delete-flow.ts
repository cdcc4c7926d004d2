import type { EntryWrite } from '@holdfast/contract';
import type { EntryLoader } from '../storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowKeys } from '../storage/flow-keys.js';
import type { StoredFlow } from '../storage/stored-flow.js';
import type { FlowChange } from './flow-change.js';

/** Few, because listing an entry also reads its value, and a pass may delete many flows. */
const PARTS_PER_COMMIT = 100;

/** Deletes a flow, or some of its entries. The head goes last, and stays due until then. */
export async function deleteFlow(flow: StoredFlow, loader: EntryLoader): Promise<FlowChange> {
  const { id, head } = flow;
  const { entries, more } = await loader.list(flowKeys.parts(id), PARTS_PER_COMMIT);
  const writes = entries.map(({ key }) => deletion(key));
  if (!head.deleting) {
    if (head.requestId !== undefined) writes.push(deletion(flowKeys.request(head.requestId)));
    if (head.kind === 'batch') writes.push({ ...deletion(flowKeys.intake(id)), ifVersion: flow.intakeEntry.version });
  }
  head.deleting = true;
  return { writes: [...writes, ...(more ? flow.writes() : [flow.headDeletion()])], decide: [] };
}

function deletion(key: string): EntryWrite {
  return { namespace: FLOWS_NAMESPACE, key, value: null };
}
