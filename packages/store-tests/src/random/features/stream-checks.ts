import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { StreamView } from '../../streams/stream-view.js';
import { describe, type ModelJob } from '../model.js';
import {
  BRANCHES,
  fillerOf,
  KEPT,
  LEVELS,
  type StreamScript,
  show,
  type Word,
  withoutFiller,
} from './stream-script.js';

/** What the readers of one job id may hold. */
export class StreamChecks {
  readonly job: ModelJob;
  /** A replacement adds a script, unless it does not stream. */
  readonly scripts: StreamScript[] = [];
  /** The kept values that a reader has seen, or whose run has ended with its lease. */
  readonly kept: Word[] = [];
  hasMetFullDisk = false;
  hasLostCommit = false;

  constructor(job: ModelJob) {
    this.job = job;
  }

  get script(): StreamScript | undefined {
    return this.scripts.find(({ label }) => label === this.job.label);
  }

  /** Call after every update. */
  check(view: StreamView<Word>): void {
    const { job, hasMetFullDisk } = this;
    const isGone = job.deletedBy !== undefined;
    this.#checkStatus(view);
    const isWhole = view.values.every((word) => word.filler === undefined || word.filler === fillerOf(word));
    view.values = view.values.map(withoutFiller);
    this.#require(isWhole, view, 'has a part of a large value');
    const isLong = this.scripts.some((script) => script.isLong);
    this.#require(view.dropped === 0 || isLong, view, 'has dropped values before its limit');
    this.#checkUnmixed(view);
    const mayLackValues = hasMetFullDisk || isGone || this.scripts.some(({ hasSlowTransaction }) => hasSlowTransaction);
    // The writer of a lost commit cannot know whether its kept values were stored.
    const mayLackKept = () =>
      this.scripts.some(({ kept }) => kept.some((word) => this.hasLostCommit || !includes(view.values, word)));
    this.#require(!view.incomplete || mayLackValues || mayLackKept(), view, 'is incomplete without a cause');
    this.#require(view.end !== 'missing' || isGone, view, 'is missing');
    // A new value of one parallel step removes those that another has not repeated yet.
    // Dropped values cannot be revived, and neither can those before which a run ended at an added step.
    const repeats = this.script?.isRepeatable && !this.script.hasParallelSteps && !this.script.changesSteps && !isLong;
    const isStable = this.scripts[0] === this.script && repeats && !mayLackValues;
    this.#require(view.resets === 0 || !isStable, view, 'was reset although every run wrote the same values');
    this.kept.push(...view.values.filter((word) => word.owner === KEPT && !includes(this.kept, word)));
    if (view.end !== 'completed') return;
    this.#require(job.status === 'completed', view, 'has ended before its job');
    if (!view.incomplete) this.#checkWhole(view);
  }

  #checkStatus(view: StreamView<Word>): void {
    const { status, retryAtMs, end, progress } = view.last!;
    this.#require(end === undefined || status === end, view, `has ended as ${end} with the status ${status}`);
    this.#require(status !== 'completed' || this.job.status === status, view, 'is completed before its job');
    this.#require(retryAtMs === undefined || status === 'retrying', view, `has retryAtMs while it is ${status}`);
    this.#require(progress === undefined, view, 'has progress that was not requested');
  }

  #checkUnmixed(view: StreamView<Word>): void {
    const [first] = view.values;
    const isOfOneJob = view.values.every(({ job }) => job === first!.job);
    this.#require(isOfOneJob, view, 'mixes a job with its replacement');
    const { calls } = this.scripts.find(({ label }) => label === first?.job) ?? {};
    for (const owner of new Set(view.values.map((word) => word.owner))) {
      const held = view.values.filter((word) => word.owner === owner);
      const isRight =
        owner === KEPT
          ? held.every(({ text }, index) => index === held.findIndex((other) => other.text === text))
          : calls!.get(owner)!.some((written) => {
              // An incomplete stream can lack values from before a checkpoint.
              const stored =
                view.incomplete || view.dropped > 0 ? written.filter((word) => includes(held, word)) : written;
              return isDeepStrictEqual(stored.slice(0, held.length), held);
            });
      this.#require(isRight, view, `has values of "${owner}" that no single call began with`);
    }
  }

  /**
   * Parallel steps may interleave, and a step whose values a rerun has removed adds its new ones after those of its
   * nested step. The order is therefore compared without each of these in turn.
   */
  #checkWhole(view: StreamView<Word>): void {
    const { job, script } = this;
    const isHeld = (result: readonly Word[]): boolean =>
      view.dropped === 0
        ? isInOrder(result)
        : isCounted(result) && isInOrder(result.filter((word) => includes(view.values, word)));
    const isCounted = ({ length }: readonly Word[]): boolean => {
      const kept = view.values.length + view.dropped - length;
      return kept >= view.values.filter(({ owner }) => owner === KEPT).length && kept <= script!.kept.length;
    };
    const isInOrder = (result: readonly Word[]): boolean =>
      BRANCHES.every((branch) =>
        (script?.isRepeatable && !script.hasParallelSteps && !script.isLong ? [undefined] : LEVELS).every((level) => {
          const isCompared = ({ owner }: Word) => owner !== KEPT && !owner.endsWith(branch) && !level?.test(owner);
          return isDeepStrictEqual(view.values.filter(isCompared), result.filter(isCompared));
        }),
      );
    const result = script?.results.get(job.ackedToken!) ?? [];
    // A run that streams nothing leaves the whole output of a run that had returned, but whose ack was lost.
    const unacked = script === undefined || script.writers.has(job.ackedToken!) ? [] : script.results.values();
    this.#require([result, ...unacked].some(isHeld), view, `differs from the result ${show(result)}`);
    const lost = this.kept.filter((word) => word.job === job.label && !includes(view.values, word));
    this.#require(lost.length <= view.dropped, view, `has lost ${show(lost)}`);
    this.#require(
      view.values.every((word) => word.job === job.label),
      view,
      'has the values of a replaced job',
    );
  }

  #require(holds: boolean, { values }: StreamView<Word>, problem: string): void {
    if (!holds) assert.fail(`The stream of ${describe(this.job)} ${problem}. A reader holds ${show(values)}.`);
  }
}

function includes(words: readonly Word[], word: Word): boolean {
  return words.some((other) => isDeepStrictEqual(other, word));
}
