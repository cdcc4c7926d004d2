import type {
  DeadGroup,
  DeadGroupFilter,
  DeadGroupPage,
  DeadGroupQuery,
  JobDetail,
  JobError,
  JobId,
  JobStore,
  PageRequest,
  ShownDeadGroup,
} from '@holdfast/contract';
import {
  codesSuffix,
  containsText,
  cutText,
  type ErrorKind,
  errorCodesOf,
  errorKind,
  errorKindAs,
  errorSummary,
  groupText,
  OTHER_ERRORS,
  pageOfGroups,
  readPages,
  refinesFingerprint,
  STORE_LIMITS,
  stepsOfError,
  stepsSuffix,
} from '@holdfast/contract/internal';
import { Flows } from '../../producer/start-flows.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import type { Redaction } from './redaction.js';
import { searchableText } from './searchable-text.js';

const EXAMPLE_BYTES_MAX = 500;
/** A stored message is a first line. If that only introduces the problem, the store cannot search the shown summary. */
const INTRODUCTION = /([:[{]| invocation in)( \([^()]*\)){0,2}$/;
/** The fingerprints of a third-party store may have any form. */
const SEARCH_CURSOR = /^(\d{1,10})\.(.+)$/;

type Texts = Omit<ErrorKind, 'fingerprint'> &
  Required<Pick<ShownDeadGroup, 'example'>> &
  Pick<ShownDeadGroup, 'causedBy'>;

type Conditions = Omit<DeadGroupQuery, 'limit' | 'cursor'>;

interface ShownPage extends DeadGroupPage {
  readonly groups: readonly ShownDeadGroup[];
}

/**
 * Lists groups of dead jobs. The texts of a group come from one of its jobs after redaction, because the placeholders
 * in the stored message can make a secret unrecognizable to the rules while leaving it readable.
 */
export class ErrorGroups {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  /** By rules and fingerprint. Dashboards poll the groups, and reading a job also reads its payload. */
  readonly #texts = new Map<string, { readonly texts: Texts; readonly version: string }>();

  constructor(store: JobStore, redaction: Redaction) {
    this.#store = store;
    this.#redaction = redaction;
  }

  /** @throws CursorInvalidError */
  async list(filter: DeadGroupFilter, request: PageRequest): Promise<ShownPage> {
    if (this.#searchesShownText(filter)) return pageOfGroups(await this.#search(filter), request, SEARCH_CURSOR);
    const page = await this.#store.deadGroups(filter, request);
    return { ...page, groups: await mapInBatches(page.groups, (group) => this.#shown(group, filter)) };
  }

  /** The largest groups in which a job has died since `fromMs`, and the number of all such groups. */
  async recent(fromMs: number, limit: number): Promise<{ groups: ShownDeadGroup[]; total: number }> {
    const conditions = { lastDeadFromMs: Math.max(0, Math.ceil(fromMs)) };
    const page = await this.#store.findDeadGroups({ ...conditions, limit });
    return {
      groups: await mapInBatches(page.groups, (group) => this.#shown(group, {})),
      total: page.total.value,
    };
  }

  /** By fingerprint. A group without jobs is absent. */
  async find(fingerprints: readonly string[]): Promise<Map<string, ShownDeadGroup>> {
    if (fingerprints.length === 0) return new Map();
    const groups = await allGroups(this.#store, { fingerprints: [...new Set(fingerprints)] });
    return new Map(await mapInBatches(groups, async (group) => [group.fingerprint, await this.#shown(group, {})]));
  }

  /** The class and message pattern of a group, or `undefined` if it has no jobs. */
  async label(fingerprint: string): Promise<string | undefined> {
    const group = (await this.find([fingerprint])).get(fingerprint);
    return group && labelOf(group);
  }

  #searchesShownText({ text, errorClass }: DeadGroupFilter): boolean {
    return text !== undefined || (errorClass !== undefined && this.#redaction.needsWholeJob);
  }

  /** Checks all hits, because the store's total and cursor would reveal those in hidden text. */
  async #search(filter: DeadGroupFilter): Promise<ShownDeadGroup[]> {
    const { text = '', ...others } = filter;
    const largest = await this.#store.deadGroups(others, { limit: STORE_LIMITS.pageRowsMax });
    const summarized = largest.groups.filter(({ message }) => INTRODUCTION.test(message));
    const candidates = [...(await allGroups(this.#store, filter)), ...summarized];
    const distinct = new Map(candidates.map((group) => [group.fingerprint, group]));
    const hits = await mapInBatches([...distinct.values()], async (stored) => {
      const shown = await this.#shown(stored, filter);
      const { errorClass = shown.errorClass } = filter;
      const searched = searchableText(groupText(shown), groupText(INTRODUCTION.test(stored.message) ? shown : stored));
      return errorClass === shown.errorClass && containsText(searched, text) ? [shown] : [];
    });
    return hits.flat();
  }

  async #shown(group: DeadGroup, filter: DeadGroupFilter): Promise<ShownDeadGroup> {
    const cached = this.#texts.get(this.#redaction.version + group.fingerprint);
    const isCurrent =
      cached !== undefined &&
      (group.samples.includes(cached.texts.example.id) || cached.version === versionOf(group, filter));
    const texts = isCurrent ? cached.texts : await this.#readTexts(group, filter);
    const { frame: _frame, ...rest } = group;
    return texts === undefined ? this.#redaction.group(group) : { ...rest, ...texts };
  }

  async #readTexts(group: DeadGroup, filter: DeadGroupFilter): Promise<Texts | undefined> {
    const { fingerprint, samples } = group;
    const id = samples[0] ?? (await this.#anyJob(fingerprint, filter));
    const job = id === undefined ? undefined : await this.#store.job(id);
    // It may have been retried since the group was listed.
    if (job?.state !== 'dead') return undefined;
    const rulesVersion = this.#redaction.version;
    const shown = this.#redaction.tryJob(job);
    if (shown === undefined) return undefined;
    const error = lastErrorOf(shown);
    const summary = errorSummary(error.message).trim();
    // The stored texts of a mixed group are safe: they are constant, or redaction did not change their hash.
    const { errorClass, message, frame } = isMixed(group, error)
      ? group
      : errorKindAs(fingerprint, { ...error, message: summary });
    const line = cutText(summary, EXAMPLE_BYTES_MAX);
    const example = {
      id: job.id,
      message: line + codesSuffix(line, errorCodesOf(error)) + stepsSuffix(line, stepsOfError(error)),
      representative: !isMixed(group, lastErrorOf(job)),
    };
    const causedBy = await this.#causeOf(job);
    const texts = {
      errorClass,
      message,
      ...(frame !== undefined && { frame }),
      example,
      ...(causedBy && { causedBy }),
    };
    if (this.#texts.size > STORE_LIMITS.deadGroupsMax) this.#texts.clear();
    this.#texts.set(rulesVersion + fingerprint, { texts, version: versionOf(group, filter) });
    return texts;
  }

  async #causeOf(job: JobDetail): Promise<string | undefined> {
    if (job.attempts > 0 || job.noticeTag === undefined) return undefined;
    // A damaged flow must not fail the list. Its own page reports the error.
    const place = await new Flows({ store: this.#store }).ofJob(job).catch(() => undefined);
    const cause = place?.cause && (await this.#store.job(place.cause.jobId));
    if (cause?.state !== 'dead') return undefined;
    return (await storedFingerprint(this.#store, cause)) ?? errorKind(lastErrorOf(cause)).fingerprint;
  }

  /** Finds a job of a group whose sample jobs have all been deleted. */
  async #anyJob(errorFingerprint: string, { queue, name }: DeadGroupFilter): Promise<JobId | undefined> {
    const scope = { ...(queue === undefined ? {} : { queue }), ...(name === undefined ? {} : { name }) };
    const page = await this.#store.browse({ ...scope, state: 'dead', errorFingerprint }, { limit: 1 });
    return page.rows[0]?.id;
  }
}

export function labelOf({ errorClass, message }: Pick<ErrorKind, 'errorClass' | 'message'>): string {
  return message === '' ? errorClass : `${errorClass}: ${message}`;
}

/**
 * The fingerprint under which a dead job is listed, or `undefined` if its group mixes errors. A SQL store keeps the
 * fingerprint from the release under which the job died.
 */
export async function storedFingerprint(store: JobStore, job: JobDetail): Promise<string | undefined> {
  const error = lastErrorOf(job);
  const kinds = [errorKind(error), errorKindAs('2-', error), errorKindAs('1-', error)];
  for (const errorFingerprint of new Set(kinds.map(({ fingerprint }) => fingerprint))) {
    const { rows } = await store.browse({ id: job.id, errorFingerprint }, { limit: 1 });
    if (rows[0]?.id === job.id) return errorFingerprint;
  }
  return undefined;
}

/** Whether the group has a more general message than this error, and so may contain others too. */
function isMixed({ fingerprint }: DeadGroup, error: JobError): boolean {
  const kind = errorKindAs(fingerprint, error);
  return fingerprint === OTHER_ERRORS.fingerprint || refinesFingerprint(kind.fingerprint, fingerprint);
}

/** Changes when a job joins or leaves the group. It saves a scan per poll for each group without samples. */
function versionOf({ count, lastDeadAtMs }: DeadGroup, { queue, name }: DeadGroupFilter): string {
  return JSON.stringify([queue, name, count, lastDeadAtMs]);
}

/** Prefers the last attempt, because only attempts have the full message and the stack. */
export function lastErrorOf({ attemptLog, lastError }: JobDetail): JobError {
  return attemptLog.at(-1)?.error ?? lastError ?? { class: '', message: '' };
}

export async function allGroups(store: JobStore, conditions: Conditions = {}): Promise<DeadGroup[]> {
  const read = (request: PageRequest): Promise<DeadGroupPage> =>
    store.findDeadGroups({ ...conditions, ...request, limit: STORE_LIMITS.deadGroupsMax });
  let groups: DeadGroup[] = [];
  for await (const page of readPages(read)) groups = groups.concat(page.groups);
  return groups;
}
