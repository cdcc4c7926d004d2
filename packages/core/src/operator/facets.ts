import type { FacetsQuery, FacetsResponse, JobStore } from '@holdfast/contract';
import type { QueueList } from './queue-list.js';

export class Facets {
  readonly #store: JobStore;
  readonly #queueList: QueueList;

  constructor(store: JobStore, queueList: QueueList) {
    this.#store = store;
    this.#queueList = queueList;
  }

  async read({ queue, ...counted }: FacetsQuery): Promise<Omit<FacetsResponse, 'serverTimeMs'>> {
    const { rows } = await this.#store.browse(queue === undefined ? {} : { queue }, { limit: 200 });
    const names = [...new Set(rows.map(({ name }) => name))].sort().map((name) => ({ name }));
    return { queues: await this.#queueList.counts(counted), names };
  }
}
