import type {
  DeadGroup,
  DeadGroupFilter,
  JobDetail,
  JobError,
  JobId,
  JobStore,
  ShownDeadGroup,
} from '@holdfast/contract';
import {
  codesOfStack,
  codesSuffix,
  cutText,
  errorKind,
  OTHER_ERRORS,
  refinesFingerprint,
  STORE_LIMITS,
} from '@holdfast/contract/rules';
import { Inject, Injectable } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { Redaction } from '../redaction/redaction.js';

const EXAMPLE_BYTES_MAX = 500;
const CACHED_MAX = 1000;

type Example = NonNullable<ShownDeadGroup['example']>;

/** Adds labels and example messages to groups of dead jobs. Everything that it returns is redacted. */
@Injectable()
export class ErrorGroups {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  /** By fingerprint. Dashboards poll the groups, and reading a job also reads its payload. */
  readonly #examples = new Map<string, Example>();

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, redaction: Redaction) {
    this.#store = store;
    this.#redaction = redaction;
  }

  /** Adds the message of a recent job to a group that was listed with `filter`. */
  async withExample(group: DeadGroup, filter: DeadGroupFilter): Promise<ShownDeadGroup> {
    const cached = this.#examples.get(group.fingerprint);
    const isCurrent = cached !== undefined && group.samples.includes(cached.id);
    const example = isCurrent ? cached : await this.#readExample(group, filter);
    return { ...this.#redaction.group(group), ...(example === undefined ? {} : { example }) };
  }

  /** The class and message pattern of a group, or `undefined` if it has no jobs. */
  async label(fingerprint: string): Promise<string | undefined> {
    for await (const group of allGroups(this.#store)) {
      if (group.fingerprint !== fingerprint) continue;
      const { errorClass, message } = this.#redaction.group(group);
      return message === '' ? errorClass : `${errorClass}: ${message}`;
    }
    return undefined;
  }

  async #readExample(group: DeadGroup, filter: DeadGroupFilter): Promise<Example | undefined> {
    const { fingerprint, samples } = group;
    const id = samples[0] ?? (await this.#anyJob(fingerprint, filter));
    const job = id === undefined ? undefined : await this.#store.job(id);
    // It may have been retried since the group was listed.
    if (job?.state !== 'dead') return undefined;
    const { message, stack = '' } = lastErrorOf(this.#redaction.job(job).job);
    const line = cutText(message.trim().split('\n', 1)[0]!, EXAMPLE_BYTES_MAX);
    const isMixed =
      fingerprint === OTHER_ERRORS.fingerprint ||
      refinesFingerprint(errorKind(lastErrorOf(job)).fingerprint, fingerprint);
    const example = { id: job.id, message: line + codesSuffix(line, codesOfStack(stack)), representative: !isMixed };
    if (this.#examples.size >= CACHED_MAX) this.#examples.clear();
    this.#examples.set(fingerprint, example);
    return example;
  }

  /** Finds a job of a group whose sample jobs have all been deleted. */
  async #anyJob(errorFingerprint: string, { queue, name }: DeadGroupFilter): Promise<JobId | undefined> {
    const scope = { ...(queue === undefined ? {} : { queue }), ...(name === undefined ? {} : { name }) };
    const page = await this.#store.browse({ ...scope, state: 'dead', errorFingerprint }, { limit: 1 });
    return page.rows[0]?.id;
  }
}

/** The fingerprints of the groups that differ from `base` only by their status and error codes. */
export async function refinedFingerprints(store: JobStore, base: string): Promise<string[]> {
  const found: string[] = [];
  for await (const { fingerprint } of allGroups(store))
    if (refinesFingerprint(fingerprint, base)) found.push(fingerprint);
  return found;
}

/** Prefers the last attempt, because only attempts have the full message and the stack. */
function lastErrorOf({ attemptLog, lastError }: JobDetail): JobError {
  return attemptLog.at(-1)?.error ?? lastError ?? { class: '', message: '' };
}

async function* allGroups(store: JobStore): AsyncGenerator<DeadGroup> {
  let cursor: string | undefined;
  do {
    const request = { limit: STORE_LIMITS.pageRowsMax, ...(cursor === undefined ? {} : { cursor }) };
    const page = await store.deadGroups?.({}, request);
    yield* page?.groups ?? [];
    cursor = page?.next;
  } while (cursor !== undefined);
}
