import type { JobDetail, JobId, JobStore, OperatorAction } from '@holdfast/contract';
import { STEPS_ACTOR } from '@holdfast/contract/internal';

/** What steps need to know about their job beyond its claim. None of it changes during a lease, so it is read once. */
export class LeasedJobDetail {
  readonly #store: JobStore;
  readonly #id: JobId;
  #detail: Promise<JobDetail | undefined> | undefined;

  constructor(store: JobStore, id: JobId) {
    this.#store = store;
    this.#id = id;
  }

  read(): Promise<JobDetail | undefined> {
    this.#detail ??= this.#store.job(this.#id).catch((error) => {
      this.#detail = undefined;
      throw error;
    });
    return this.#detail;
  }

  /** Identifies an action by its time and its rank within that millisecond, because older history can be dropped. */
  async lastAction(...kinds: OperatorAction['act'][]): Promise<string | undefined> {
    const { acts = [] } = (await this.read()) ?? {};
    const isWakeUp = ({ act, actor }: OperatorAction): boolean => act === 'runNow' && actor === STEPS_ACTOR;
    const times = acts.filter((one) => kinds.includes(one.act) && !isWakeUp(one)).map(({ atMs }) => atMs);
    const last = times.at(-1);
    return last === undefined ? undefined : `${last}.${times.length - times.indexOf(last)}`;
  }
}
