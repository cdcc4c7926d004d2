import { CancelJob, RateLimited, StepFailedError } from '@holdfast/contract';
import type { StepOptions, StepRun, StepTransaction } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import { STEP_RETRIES } from '../scenario.js';
import type { Attempt, StepResults } from './step-results.js';

const KINDS = ['run', 'transaction', 'fallback', 'fallback', 'reported', 'race', 'parallel', 'nested'] as const;
const OPTIONS: StepOptions[] = [{}, {}, {}, { timeoutMs: 1000 }, { maxAttempts: 1 }, STEP_RETRIES];
const DEPTH_MAX = 2;
const DECLINED = 'DECLINED';
/** Enough to move a step from its job's head to a page. */
const LARGE_BYTES = 5000;

export type Action = (scope: Attempt) => Promise<unknown>;

/** Generates the steps with callbacks and the control flow around them. A replay must take the same branches. */
export class StepBranches {
  readonly #cluster: Cluster;
  readonly #results: StepResults;
  /** The steps that must not run, because their fallbacks have started. */
  readonly #abandoned = new Set<string>();

  constructor(cluster: Cluster, results: StepResults) {
    this.#cluster = cluster;
    this.#results = results;
  }

  generate(path: string, depth = 0): Action {
    const { random, store } = this.#cluster;
    const kind = random.pick(depth < DEPTH_MAX ? KINDS : KINDS.slice(0, -2));
    const name = `${kind} ${path}`;
    const parts = () => ['a', 'b'].map((part) => this.generate(path + part, depth + 1));
    switch (kind) {
      case 'run':
        return this.#run(name);
      case 'transaction':
        return store.capabilities.kind === 'log' ? this.#run(name) : this.#transaction(name);
      case 'fallback':
        return this.#fallback(name);
      case 'reported':
        return this.#reported(name);
      case 'race':
        return this.#race(name);
      case 'parallel': {
        const actions = parts();
        return (scope) => Promise.all(actions.map((action) => action(scope)));
      }
      case 'nested': {
        const [actions, options] = [parts(), random.pick(OPTIONS)];
        return (scope) => scope.context.step.run(name, () => this.runScope(scope, actions), options);
      }
    }
  }

  /** @param finish The work after the last step. */
  async runScope(attempt: Attempt, actions: readonly Action[], finish?: () => Promise<void>): Promise<void> {
    try {
      for (const action of actions) await action(attempt);
      await finish?.();
    } catch (error) {
      this.#results.log(finish ? 'the handler' : 'a callback', `throws ${error}`);
      throw error;
    }
  }

  /** The callback may fail once. Like any work, it can also hang or fail until the faults stop. */
  #run(name: string, options: StepOptions = this.#cluster.random.pick(OPTIONS), failureRate = 0.2) {
    const { random, scenario } = this.#cluster;
    const results = this.#results;
    const declined = Object.assign(new Error(DECLINED), { code: DECLINED });
    const errors = random.chance(failureRate) ? [random.pick([declined, declined, new RateLimited(1)])] : [];
    return async (scope: Attempt, onStart?: () => void): Promise<string> => {
      let produced: string | undefined;
      const callback = async ({ key, cursor, checkpoint }: StepRun) => {
        this.#checkStart(name, key, scope);
        onStart?.();
        results.check(!scope.recorded.has(`${name} cursor`) || cursor === name, name, 'lost its cursor');
        if (errors.length > 0) throw errors.pop();
        if (random.chance(0.2)) results.returned(`${name} cursor`, await checkpoint(name));
        if (random.chance(0.4)) await scope.process.work();
        produced = scenario.label('value').padEnd(random.pick([0, 0, LARGE_BYTES]));
        return { owner: results.label, value: produced };
      };
      const { owner, value } = await scope.context.step.run(name, callback, options);
      results.check(owner === results.label, name, `got a result of ${owner}`);
      results.returned(name, value.trimEnd());
      if (value === produced && results.holdsLease(scope)) results.job.isHalfFinished = true;
      return name;
    };
  }

  /** The work before `record` stands for the transaction, and the work after it for the response to its commit. */
  #transaction(name: string): Action {
    const { random, scenario } = this.#cluster;
    const options = random.pick(OPTIONS);
    return async (scope) => {
      const callback = async ({ key, record }: StepTransaction) => {
        this.#checkStart(name, key, scope);
        if (random.chance(0.4)) await scope.process.work();
        const value = scenario.label('value');
        const recorded = await record(value, { transaction: {} as never });
        this.#results.returned(name, value);
        if (random.chance(0.4)) await scope.process.work();
        return recorded;
      };
      this.#results.returned(name, await scope.context.step.transaction(name, callback, options));
    };
  }

  #fallback(name: string): Action {
    const { random } = this.#cluster;
    const results = this.#results;
    const [options, catchesAll] = [random.pick(OPTIONS), random.chance(0.5)];
    const [primary, fallback] = [this.#run(name, options, 0.8), this.#run(`${name} instead`)];
    return (scope) =>
      primary(scope).catch(async (error) => {
        const isFinal = error instanceof StepFailedError;
        const { message, code } = isFinal ? error.cause : error;
        results.check(!message.includes(DECLINED) || code === DECLINED, name, `threw the code ${code}`);
        if (!catchesAll && code !== DECLINED) throw error;
        await fallback(scope, () => {
          results.check(isFinal || error instanceof CancelJob, name, `gave up early, at ${error}`);
          this.#abandoned.add(name);
        });
      });
  }

  /** A final failure is only reported, because a job that threw it again would never finish. */
  #reported(name: string): Action {
    const [action, report] = [this.#run(name, {}, 0.8), this.#run(`${name} report`, {})];
    return (scope) =>
      action(scope).catch(async (error) => {
        await report(scope);
        if (!(error instanceof StepFailedError)) throw error;
      });
  }

  #race(name: string): Action {
    const actions = [this.#run(`${name}a`), this.#run(`${name}b`)];
    return async (scope) => {
      const running = actions.map((action) => action(scope));
      const winner = await Promise.race(running);
      if (this.#results.holdsLease(scope)) this.#results.returned(name, winner);
      // A wait must not overlap with the loser.
      await Promise.allSettled(running);
    };
  }

  #checkStart(name: string, key: string, attempt: Attempt): void {
    const results = this.#results;
    results.log(name, `starts in ${attempt.process.name}`);
    results.check(!attempt.recorded.has(name), name, 'ran again');
    results.check(!(this.#abandoned.has(name) && results.holdsLease(attempt)), name, 'ran after its fallback');
    results.returned(`${name} key`, key);
  }
}
