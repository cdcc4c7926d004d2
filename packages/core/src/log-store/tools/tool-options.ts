/** Receives a tool's progress, as often as once per record. */
export interface Progress {
  report(step: string, doneBytes: number, allBytes: number): void;
}

export interface ReadOptions {
  /** The directory of the log. */
  readonly directory: string;
  readonly progress: Progress;
}

export interface CopyOptions extends ReadOptions {
  /** A directory that is empty or does not exist. */
  readonly target: string;
  now(): number;
}
