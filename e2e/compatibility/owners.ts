import {
  Coordinator,
  type FlowContext,
  Flows,
  Limits,
  type LogStore,
  openLogStore,
  Queue,
  Scheduler,
  Schedules,
  startWorker,
  Worker,
} from '@holdfast/core';
import { HoldfastGatewayModule } from '@holdfast/gateway';
import { HoldfastAdminModule, HoldfastModule, HoldfastWorkers } from '@holdfast/nestjs';
import { SqlStore } from '@holdfast/sql-store';
import { MemoryStore } from '@holdfast/testing';
import { temporaryDirectory } from '../demo/temporary-directory.js';

/** An object that must have the members of a list in api.json. The other lists are checked against their types. */
const OWNERS: Readonly<Record<string, (store: LogStore) => object | Promise<object>>> = {
  Queue: (store) => new Queue('mail', { store }),
  Worker: () => Worker.prototype,
  JobStore: (store) => store,
  LogStore: (store) => store,
  EntryStore: (store) => store,
  LimitStore: (store) => store,
  Limits: () => Limits.prototype,
  Schedules: () => Schedules.prototype,
  Scheduler: () => Scheduler.prototype,
  Flows: () => Flows.prototype,
  Coordinator: () => Coordinator.prototype,
  FlowContext: handlerContext,
  Batch: (store) => new Flows({ store }).openBatch({ callback: new Queue('mail', { store }).draft('report', null) }),
  HoldfastModule: () => HoldfastModule,
  HoldfastAdminModule: () => HoldfastAdminModule,
  HoldfastGatewayModule: () => HoldfastGatewayModule,
  HoldfastWorkers: () => HoldfastWorkers.prototype,
  MemoryStore: () => MemoryStore.prototype,
  'SqlStore (PostgreSQL, MySQL)': () => SqlStore.prototype,
};

/** Optional members of `JobStore` that the log store has never had. */
const SQL_MEMBERS = ['jobDetails', 'jobInTransaction', 'maxPlanAgeMs'];

export function hasOwner(list: string): boolean {
  return list in OWNERS;
}

/** The members that the list's object does not have. */
export async function missingMembers(list: string, members: readonly string[]): Promise<string[]> {
  const { path, remove } = await temporaryDirectory();
  const store = await openLogStore({ directory: path, diskReserveBytes: 0 });
  try {
    const owner = await OWNERS[list]!(store);
    const ownerOf = (member: string) =>
      list === 'JobStore' && SQL_MEMBERS.includes(member) ? SqlStore.prototype : owner;
    return members.filter((member) => !(member in ownerOf(member)));
  } finally {
    await store.close().finally(remove);
  }
}

async function handlerContext(store: LogStore): Promise<FlowContext> {
  await new Flows({ store }).enqueue({ send: new Queue('mail', { store }).draft('send', null) });
  return new Promise((resolve) => {
    const worker = startWorker({
      store,
      queue: 'mail',
      handler: (_, context) => {
        worker.on('completed', () => resolve(worker.close().then(() => context)));
      },
    });
  });
}
