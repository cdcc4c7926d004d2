import { HoldfastError } from './errors.js';

/**
 * A payload or result contains a value that JSON cannot represent, or would silently change. Convert the value, or use
 * another codec. See docs/guides/payloads.md#other-codecs.
 */
export class PayloadNotJsonError extends HoldfastError {
  readonly path: string;
  /** What is wrong, worded to follow the path: `is a BigInt`. */
  readonly problem: string;

  constructor(path: string, problem: string) {
    super(
      'PAYLOAD_NOT_JSON',
      'rejected',
      `${path} ${problem}. Convert it first, or give the queue a codec that supports it.`,
    );
    this.path = path;
    this.problem = problem;
  }
}

/** A payload or result contains a value that the queue's codec cannot encode. Convert the value. */
export class PayloadUnsupportedError extends HoldfastError {
  readonly path: string;

  constructor(path: string, problem: string, options?: { cause?: unknown }) {
    super('PAYLOAD_UNSUPPORTED', 'rejected', `${path} cannot be encoded: ${problem}. Convert it first.`, options);
    this.path = path;
  }
}

/** One schema violation in a payload. */
export interface PayloadIssue {
  /** The path within the payload, such as `.items[2].price`. Empty for the payload itself. */
  readonly path: string;
  readonly message: string;
}

/**
 * A payload does not match the schema for its job name, for the reasons in `issues`.
 *
 * It is thrown by `enqueue`, and recorded as the last error of a job whose stored payload no longer matches.
 */
export class InvalidPayloadError extends HoldfastError {
  readonly jobName: string;
  readonly issues: readonly PayloadIssue[];

  /** @param at The name of the payload in the message: `payload` or `jobs[3].payload`. */
  constructor(jobName: string, at: string, issues: readonly PayloadIssue[]) {
    const list = issues.map(({ path, message }) => `${at}${path}: ${message}`).join('; ');
    super(
      'INVALID_PAYLOAD',
      'rejected',
      `The payload does not match the schema of ${JSON.stringify(jobName)}. ${list}`,
    );
    this.jobName = jobName;
    this.issues = issues;
  }
}

/**
 * `Queue.jobs` has yielded all other jobs, but left out those that the queue's codec cannot decode. Give the queue a
 * codec that reads them, or handle them with `onUndecodable`.
 */
export class UndecodableJobsError extends HoldfastError {
  /** The jobs that were left out. */
  readonly jobIds: readonly string[];

  /** It has no `cause`, because the codec's error may quote a payload. */
  constructor(queue: string, jobIds: readonly string[]) {
    const jobs = jobIds.length === 1 ? `job ${jobIds[0]}` : `${jobIds.length} jobs, such as ${jobIds[0]},`;
    super(
      'UNDECODABLE_JOBS',
      'rejected',
      `jobs() left out ${jobs} of the queue ${JSON.stringify(queue)}, which the codec cannot decode. ` +
        'Give the queue a codec that reads all its payloads, or pass onUndecodable to handle such jobs.',
    );
    this.jobIds = jobIds;
  }
}
