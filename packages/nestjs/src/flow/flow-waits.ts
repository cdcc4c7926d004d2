import type { Flows } from '@holdfast/core';
import type { JobWaits } from '../queue/job-waits.js';

/** Makes the watches of `flows` reject at shutdown, and reports lifecycle hooks that wait for a flow to `HookWaits`. */
export function reportingWaits(flows: Flows, waits: JobWaits): Flows {
  const [get, watch] = [flows.get.bind(flows), flows.watch.bind(flows)];
  flows.get = async (id) => {
    const flow = await get(id);
    await waits.ofCallingHook?.noteFlowRead(id, flow);
    return flow;
  };
  flows.watch = (id, options) =>
    waits.watch(options?.signal, (signal) => {
      const updates = watch(id, { ...options, signal });
      return waits.ofCallingHook?.duringFlow(updates, id, () => get(id), signal) ?? updates;
    });
  return flows;
}
