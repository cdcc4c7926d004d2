import type { JobFilter, JobStore } from '@holdfast/contract';
import { cutText, didYouMean, STORE_LIMITS } from '@holdfast/contract/internal';
import { knownName, nearMiss } from '@holdfast/contract/internal/filter';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { MisspelledGroupError } from '../operator-error.js';
import { REDACTED } from '../redaction/redact-json.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import type { LimitReader } from '../views/limit-reader.js';
import type { Application } from './application.js';

const limit = STORE_LIMITS.pageRowsMax;

export type TypedNames = Pick<JobFilter, 'queue' | 'name' | 'group'>;

/** Finds the job name or group that a person probably meant. Its reads are bounded, so it can miss one. */
export class SimilarNames {
  readonly #store: JobStore;
  readonly #limits: LimitReader;
  readonly #redacted: RedactedJobs;
  readonly #application: Application;

  /** @param store Its searches must ignore redacted values. */
  constructor(store: JobStore, limits: LimitReader, redacted: RedactedJobs, application: Application) {
    this.#store = store;
    this.#limits = limits;
    this.#redacted = redacted;
    this.#application = application;
  }

  /** A suggestion for each unknown name that resembles a known one. */
  async warnings({ queue, name, group }: TypedNames): Promise<string[]> {
    return [
      ...(name ? suggestion('job name', name, await this.#similarName(queue, name)) : []),
      ...(queue && group ? suggestion('group', group, await this.#similarGroup(queue, group)) : []),
    ];
  }

  /**
   * For an action that would report success although the intended group keeps running.
   * @returns a suggestion if the group is a less obvious near miss
   * @throws MisspelledGroupError if it differs from a known group only in case, outer spaces or Unicode form
   */
  async checkGroup(queue: string, group: string, field: string): Promise<string[]> {
    const similar = await this.#similarGroup(queue, group);
    const warnings = suggestion('group', group, similar);
    if (similar !== undefined && knownName(group, [similar])) throw new MisspelledGroupError(warnings[0]!, field);
    return warnings;
  }

  async #similarName(queue: string | undefined, name: string): Promise<string | undefined> {
    const scope = queue === undefined ? {} : { queue };
    const { rows } = await this.#store.browse(scope, { limit });
    const handled = queue === undefined ? [] : this.#application.handledNames(queue);
    const similar = nearMiss(name, [...new Set([...handled, ...rows.map((row) => row.name)])]);
    if (similar === undefined) return undefined;
    return (await this.#store.browse({ ...scope, name }, { limit: 1 })).rows.length > 0 ? undefined : similar;
  }

  /** Compares with the largest groups, those that begin alike and those of the newest jobs, except redacted keys. */
  async #similarGroup(queue: string, group: string): Promise<string | undefined> {
    const known: string[] = [];
    const lowerCase = cutText(group.trim().toLowerCase(), STORE_LIMITS.groupBytesMax);
    for (const prefix of new Set([group, group.trim(), lowerCase, ''])) {
      const { groups } = await this.#limits.groups({ queue, limit, ...(prefix && { prefix }) });
      known.push(...groups.map((row) => row.group));
      if (known.includes(group)) return undefined;
    }
    known.push(...(await this.#recentGroups(queue)));
    const similar = known.includes(group) ? undefined : nearMiss(group, known);
    if (similar === undefined) return undefined;
    return (await this.#store.browse({ queue, group }, { limit: 1 })).rows.length > 0 ? undefined : similar;
  }

  async #recentGroups(queue: string): Promise<string[]> {
    const { rows } = await this.#store.browse({ queue }, { limit });
    const oneOfEach = new Map(rows.filter(({ group }) => group !== undefined).map((row) => [row.group, row]));
    const shown = await mapInBatches([...oneOfEach.values()], (row) => this.#redacted.row(row));
    return shown.flatMap(({ group = REDACTED }) => (group === REDACTED ? [] : [group]));
  }
}

function suggestion(kind: string, typed: string, similar: string | undefined): string[] {
  return similar === undefined ? [] : [`Unknown ${kind} ${JSON.stringify(typed)}. ${didYouMean(typed, similar)}`];
}
