/** The source holds no log, or the target cannot receive one. Nothing was written. */
export class LogPathError extends Error {
  override readonly name = 'LogPathError';
  readonly role: 'source' | 'target';
  readonly nextStep: string;

  constructor(role: LogPathError['role'], message: string, nextStep: string) {
    super(message);
    this.role = role;
    this.nextStep = nextStep;
  }
}

export class UnknownSegmentError extends Error {
  override readonly name = 'UnknownSegmentError';
  /** The numbers of the log's segments, in ascending order. */
  readonly available: readonly number[];

  constructor(directory: string, segment: number, available: readonly number[]) {
    super(`${directory} has no segment ${segment}.`);
    this.available = available;
  }
}

export class InvalidJobIdError extends Error {
  override readonly name = 'InvalidJobIdError';
  /** The tag with which the store's job ids start. */
  readonly tag: string;

  constructor(id: string, tag: string) {
    super(`"${id}" is not a job id of this store.`);
    this.tag = tag;
  }
}
