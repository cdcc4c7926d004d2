import type { QueueStorage } from '../../peers/compared-queue.js';
import type { Figures } from '../../peers/figures.js';
import { NEST_ENTRANTS } from './entrants.js';
import type { Plan, WorkloadName } from './plan.js';
import { Workloads } from './workloads.js';

export type ApplicationRequest = { readonly workload: WorkloadName; readonly round: number } | 'close';

export interface ApplicationReply {
  readonly version: string;
  readonly figures: Figures;
}

const [entrantName, storage, plan] = JSON.parse(process.argv[2]!) as [string, QueueStorage, Plan];
const entrant = NEST_ENTRANTS.find(({ name }) => name === entrantName)!;
const queue = await entrant.open(storage);
const workloads = new Workloads(queue, plan, entrant, storage);
const reply = (figures: Figures = {}) => process.send?.({ version: queue.version, figures } satisfies ApplicationReply);

process.on('disconnect', () => process.exit(1));
process.on('message', async (request: ApplicationRequest) => {
  if (request !== 'close') return reply(await workloads.run(request.workload, request.round));
  await workloads.close();
  return reply();
});
reply();
