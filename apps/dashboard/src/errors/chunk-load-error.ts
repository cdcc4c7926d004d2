/** A lazily loaded chunk could not be fetched, usually because the server was upgraded after the page was opened. */
export class ChunkLoadError extends Error {
  constructor(cause: unknown) {
    super('The server may have been upgraded since this page was opened. Select "Try again" to reload the page.', {
      cause,
    });
    this.name = 'MissingFileError';
  }
}

/** The rejection handler for dynamic imports. */
export function chunkLoadFailed(cause: unknown): never {
  throw new ChunkLoadError(cause);
}
