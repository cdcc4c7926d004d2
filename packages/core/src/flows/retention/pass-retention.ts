import type { FlowChange } from '../coordinator/flow-change.js';
import type { EntryLoader } from '../storage/entry-loader.js';
import type { StoredFlow } from '../storage/stored-flow.js';
import { type Policy, retainFlow, scheduleRetention } from './retain-flow.js';
import { mayDisplaceOthers } from './surplus.js';
import type { Sweeper } from './sweeper.js';

/** Applies retention to the flows of one pass. It reads the settings once, and only if a flow has ended. */
export class PassRetention {
  readonly #loader: EntryLoader;
  readonly #sweeper: Sweeper;
  readonly #nowMs: number;
  #policy: Promise<Policy> | undefined;
  #ends = 0;

  constructor(loader: EntryLoader, sweeper: Sweeper, nowMs: number) {
    this.#loader = loader;
    this.#sweeper = sweeper;
    this.#nowMs = nowMs;
  }

  /** Returns the change with the flow's next deadline, or the deletion of the flow. */
  async apply(flow: StoredFlow, change: FlowChange): Promise<FlowChange> {
    const { end } = flow.head;
    if (end === undefined) return change;
    this.#policy ??= this.#loader.read(() => this.#sweeper.readPolicy());
    const policy = await this.#policy;
    if (end.deadlines === undefined) {
      await scheduleRetention(flow, end, policy);
      if (mayDisplaceOthers(end, policy)) this.#ends++;
    } else {
      const retained = await retainFlow(flow, end, this.#loader, policy, this.#nowMs);
      if (flow.head.deleting) return retained;
    }
    const [head] = flow.writes();
    return { ...change, writes: change.writes.map((write) => (write.key === head?.key ? head : write)) };
  }

  /** Call after the commit, so that the sweep finds the ends. */
  reportEnds(): void {
    this.#sweeper.flowsEnded(this.#ends);
  }
}
