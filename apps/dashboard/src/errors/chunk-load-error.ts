/** A lazily loaded chunk could not be fetched. The browser does not say why. */
export class ChunkLoadError extends Error {
  constructor(cause: unknown) {
    super(
      'The server did not deliver a script. It may be unavailable or limiting requests, or it may have been upgraded. Select "Try again" to reload the page. If the application has a global throttler, raise its limit with Throttle() in the decorators option of HoldfastAdminModule.',
      {
        cause,
      },
    );
    this.name = 'MissingFileError';
  }
}

/** The rejection handler for dynamic imports. */
export function chunkLoadFailed(cause: unknown): never {
  throw new ChunkLoadError(cause);
}
