/** Runs one side of a path. It replies when it has warmed up, and then runs one turn for each message. */
import type { QueueStorage } from '../../peers/compared-queue.js';
import { PATHS, type Side } from './paths.js';

export interface QueueReply {
  readonly version?: string;
  readonly jobsPerSecond?: number;
}

process.on('disconnect', () => process.exit(1));

const [pathName, side, storage, scale] = JSON.parse(process.argv[2]!) as [string, Side, QueueStorage, number];
const { workload, [side]: entrant } = PATHS.find(({ name }) => name === pathName)!;
const queue = await entrant.open(storage);
const turn = await workload.start({ ...storage, queue, entrant, scale });
const reply = (message: QueueReply) => process.send?.(message);

process.on('message', async () => reply({ jobsPerSecond: await turn() }));
reply({ version: queue.version });
