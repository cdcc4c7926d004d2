const RELOADED_AT_KEY = 'holdfast.reloadedAtMs';
/** During a rolling deployment, each reload can reach a server with another build than the next request does. */
const RELOAD_INTERVAL_MS = 300_000;
const CHECK_TIMEOUT_MS = 5_000;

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

/** Shared by the chunks that fail together. */
let reloading: Promise<void> | undefined;

/** The rejection handler for dynamic imports. After a deployment, the tab reloads instead of showing an error. */
export async function chunkLoadFailed(cause: unknown): Promise<never> {
  // Without the server, or without storage to prevent a loop, the user decides whether to reload.
  reloading ??= reloadIfOutdated().catch(() => {});
  await reloading;
  reloading = undefined;
  throw new ChunkLoadError(cause);
}

/** Never settles if it reloads, so that the placeholder stays until the new page arrives. */
async function reloadIfOutdated(): Promise<void> {
  // The name of the entry script contains a hash that depends on every chunk.
  const entry = document.querySelector('script[type="module"][src]')?.getAttribute('src');
  if (!entry || Date.now() - Number(sessionStorage.getItem(RELOADED_AT_KEY)) < RELOAD_INTERVAL_MS) return;
  const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS);
  const html = await (await fetch(window.location.href, { redirect: 'error', signal })).text();
  // An error page or a login page also lacks the script, but only the dashboard has this element.
  if (!html.includes('id="holdfast-config"') || html.includes(entry)) return;
  sessionStorage.setItem(RELOADED_AT_KEY, String(Date.now()));
  window.location.reload();
  await new Promise(() => {});
}
