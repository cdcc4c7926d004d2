import { DEFAULT_WEIGHT } from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import { Admission } from './admission.js';
import { startableJobs } from './group-members.js';

/** The groups that can run, in the order of their turns, with the number of jobs that each has started in its turn. */
type Turns = Map<string | undefined, number>;

/** The order in which the groups of each queue are served. Jobs without a group take turns as one more group. */
export class GroupTurns {
  /** The wall-clock time at which another group becomes able to run, or Infinity. */
  changeAtMs = Number.POSITIVE_INFINITY;
  readonly #table: JobTable;
  /** Only queues that have ready jobs with a group. */
  #queues = new Map<string, Turns>();

  constructor(table: JobTable) {
    this.#table = table;
  }

  /** Drops the groups that cannot run, and appends those that newly can, by their oldest job. */
  update(wallMs: number): void {
    this.changeAtMs = Number.POSITIVE_INFINITY;
    const grouped = this.#table.uncompleted.filter(({ state, group }) => state === 'ready' && group !== undefined);
    const queues = [...new Set(grouped.map(({ shape }) => shape.queue))];
    this.#queues = new Map(queues.map((queue) => [queue, this.#updated(queue, wallMs)]));
  }

  /** Of the first jobs of some groups of a queue, returns the one with the best priority whose turn comes first. */
  choose(queue: string, firsts: readonly MemoryJob[]): MemoryJob | undefined {
    const places = new Map([...(this.#queues.get(queue)?.keys() ?? [undefined])].map((group, place) => [group, place]));
    const placeOf = ({ group }: MemoryJob) => places.get(group) ?? places.size;
    return firsts.toSorted(
      (one, other) => one.shape.priority - other.shape.priority || placeOf(one) - placeOf(other),
    )[0];
  }

  /** Counts a start, and sends the job's group to the back if its turn is over. */
  count({ shape: { queue }, group }: MemoryJob): void {
    const turns = this.#queues.get(queue);
    if (turns === undefined) return;
    const { weight = DEFAULT_WEIGHT } = group === undefined ? {} : this.#table.settings.groupLimits(queue, group);
    const started = (turns.get(group) ?? 0) + 1;
    if (started >= weight) turns.delete(group);
    turns.set(group, started >= weight ? 0 : started);
  }

  #updated(queue: string, wallMs: number): Turns {
    const admission = new Admission(this.#table, wallMs);
    const startable = [...startableJobs(this.#table, queue).values()];
    // A claim may see only the jobs of some names, so a group can run if its first job of any name can.
    const runnable = startable.filter((jobs) => {
      const byName = [...Map.groupBy(jobs, ({ shape }) => shape.name).values()];
      const atMs = Math.min(...byName.map(([first]) => admission.groupAllowsAtMs(first!)));
      if (atMs > wallMs) this.changeAtMs = Math.min(this.changeAtMs, atMs);
      return atMs <= wallMs;
    });
    const oldestFirst = runnable.flat().sort((one, other) => one.number - other.number);
    const groups = new Set(oldestFirst.map(({ group }) => group));
    const turns = new Map([...(this.#queues.get(queue) ?? [])].filter(([group]) => groups.has(group)));
    for (const group of groups) if (!turns.has(group)) turns.set(group, 0);
    return turns;
  }
}
