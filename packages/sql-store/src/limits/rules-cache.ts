import type { Entry } from '@holdfast/contract';
import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { readPrefix } from '../entries/entry-reader.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';
import { LimitRules } from './limit-rules.js';

/** The keys of all settings except those of single groups. */
const PREFIXES = ['queue/', 'groups/', 'limiter/'];

/** Keeps the settings of queues and limiters. Every commit that changes one also writes a new, random revision. */
export class RulesCache {
  readonly #database: Queries;
  readonly #jobIds: JobIds;
  #rules = new LimitRules(null, []);

  constructor(database: Queries, jobIds: JobIds) {
    this.#database = database;
    this.#jobIds = jobIds;
  }

  /** May be out of date, so a transaction must compare its revision with the stored one. */
  get cached(): LimitRules {
    return this.#rules;
  }

  /** Includes every commit that resolved before the call. */
  async current(queries: Queries = this.#database): Promise<LimitRules> {
    const [row] = await queries.run('limitRevision', []);
    const revision = row?.revision ?? null;
    if (revision === this.#rules.revision) return this.#rules;
    // A commit between these reads changes the revision again, so the next check finds the result out of date.
    const entries: Entry[] = [];
    for (const prefix of PREFIXES) entries.push(...(await readPrefix(queries, this.#jobIds, LIMITS_NAMESPACE, prefix)));
    this.#rules = new LimitRules(revision, entries);
    return this.#rules;
  }
}
