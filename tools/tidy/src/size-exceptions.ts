/** A file or function that is allowed to exceed the size limit. */
export interface SizeException {
  readonly path: string;
  /** If absent, the exception applies to the file. */
  readonly functionName?: string;
  readonly linesMax: number;
  readonly reason: string;
}

export const sizeExceptions: readonly SizeException[] = [];
