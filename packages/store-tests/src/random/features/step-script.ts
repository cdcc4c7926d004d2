import { StepUsageError } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import { describe, type ModelJob } from '../model.js';
import { HOUR_MS, JOB_NAMES, ORDERED_QUEUES } from '../scenario.js';
import { hasResultOf, useResults } from './lost-results.js';
import { type Action, StepBranches } from './step-branches.js';
import { MESSAGE_NAMES, type StepMessages } from './step-messages.js';
import { type Attempt, StepResults } from './step-results.js';
import { RetriedStep } from './step-retries.js';

export const SHARED_KEY = 'shared';
const WAITS = ['sleep', 'receive', 'receive', 'spawn'] as const;

/** The random steps of one job, which check what they return. A replacement gets another script. */
export class StepScript {
  readonly job: ModelJob;
  /** By label. A child is `undefined` until it is stored. */
  readonly children = new Map<string, ModelJob | undefined>();
  readonly results: StepResults;
  readonly retried: RetriedStep[] = [];
  readsSharedKey = false;
  /** The job has reported a deadlock, which an operator resolves by cancelling its children. */
  isDeadlocked = false;
  readonly #cluster: Cluster;
  readonly #messages: StepMessages;
  readonly #branches: StepBranches;
  readonly #actions: Action[];

  constructor(cluster: Cluster, messages: StepMessages, job: ModelJob, maySpawn: boolean) {
    const { random } = cluster;
    this.job = job;
    this.results = new StepResults(cluster, job);
    this.#cluster = cluster;
    this.#messages = messages;
    this.#branches = new StepBranches(cluster, this.results);
    this.#actions = Array.from({ length: 1 + random.below(4) }, (_, index) => {
      if (random.chance(0.15)) return this.#retried(`retried ${index}`);
      if (random.chance(0.5)) return this.#branches.generate(String(index));
      const kind = random.pick(WAITS.filter((one) => maySpawn || one !== 'spawn'));
      return { sleep: this.#sleep, receive: this.#receive, spawn: this.#spawn }[kind].call(this, `${kind} ${index}`);
    });
  }

  get isDiscarded(): boolean {
    return this.results.isDiscarded;
  }

  /** Sometimes a deployment has reordered the steps. */
  run(attempt: Attempt): Promise<void> {
    if (this.#cluster.random.chance(0.2)) this.#actions.reverse();
    return this.#branches.runScope(attempt, [...this.#actions], () => attempt.process.work());
  }

  #retried(name: string): Action {
    const step = new RetriedStep(this.#cluster, this.results, name);
    this.retried.push(step);
    return (attempt) => step.run(attempt);
  }

  #sleep(name: string): Action {
    const { random, clock } = this.#cluster;
    const ms = random.below(2000);
    let untilMs: number | undefined;
    return async ({ context: { step } }) => {
      untilMs ??= clock.now() + ms;
      this.results.returned(name, await step.sleep(name, ms));
      this.results.check(untilMs <= clock.now(), name, 'ended early');
    };
  }

  #receive(name: string): Action {
    const { random, clock } = this.#cluster;
    const options = {
      messages: MESSAGE_NAMES.slice(random.below(2)),
      timeoutMs: random.pick([0, 2000, HOUR_MS, HOUR_MS]),
      ...(random.chance(0.5) && { key: SHARED_KEY }),
    };
    this.readsSharedKey ||= 'key' in options;
    const unread = () => ('key' in options ? [] : this.#messages.unread(this.job, options.messages));
    let first: { untilMs: number; unread: string[] } | undefined;
    return async ({ context: { step } }) => {
      first ??= { untilMs: clock.now() + options.timeoutMs, unread: unread() };
      const message = await step.receive<Record<string, string>>(name, options);
      this.results.returned(name, message);
      if (message === undefined) {
        const missed = first.unread.filter((label) => unread().includes(label));
        this.results.check(missed.length === 0, name, `missed ${missed}`);
        this.results.check(first.untilMs <= clock.now(), name, 'timed out early');
      } else {
        this.results.check(options.messages.includes(message.name), name, `accepted ${message.payload}`);
        this.#messages.onReceived(message.payload, options);
      }
    };
  }

  #spawn(name: string): Action {
    const { random, scenario } = this.#cluster;
    const drafts = Array.from({ length: 1 + random.below(3) }, () => ({
      ...scenario.jobOptions(),
      queue: scenario.queue(),
      name: random.pick(JOB_NAMES),
      payload: scenario.label('child'),
    }));
    for (const { payload } of drafts) this.children.set(payload, undefined);
    this.job.ignoresResultLost = random.chance(0.5);
    return async ({ context: { step } }) => {
      const { ends } = this.job;
      const outcomes = await step.spawn(name, drafts).catch((error) => {
        if (!(error instanceof StepUsageError && error.message.includes('ordered group'))) throw error;
        if (error.message.includes('deadlock')) this.isDeadlocked = true;
        // A deployment corrects a handler that spawns into its own group.
        else for (const draft of drafts) if (ORDERED_QUEUES.includes(draft.queue)) draft.group = draft.payload;
        throw new Error('The children can never start.', { cause: error });
      });
      // Retrying a dead parent reads its dead children again.
      if (ends === 0 || outcomes.every(({ state }) => state !== 'dead')) {
        this.results.returned(ends === 0 ? name : `${name} after a retry`, outcomes);
      }
      for (const [index, { payload }] of drafts.entries()) {
        const [child, outcome] = [this.children.get(payload)!, outcomes[index]];
        const isRight =
          outcome?.state === 'completed'
            ? hasResultOf(child, outcome)
            : child.ends > (child.status === 'completed' ? 1 : 0);
        const problem = `got ${JSON.stringify(outcome)} for ${describe(child)}`;
        this.results.check(isRight && outcome?.jobId === child.id, name, problem);
      }
      useResults(this.job, outcomes);
    };
  }
}
