import type { JobStore, StoreHealth } from '@holdfast/contract';

/** A store that may report its health changes and warnings, as the log store does. */
export interface ObservableStore extends Pick<JobStore, 'health'> {
  onHealthChange?(listener: (health: StoreHealth) => void): () => void;
  onWarning?(listener: (message: string) => void): unknown;
}

type Logger = Record<'log' | 'warn' | 'error', (line: string) => void>;

/** Logs a log store's warnings and health changes. An SQL connection reports as a background task instead. */
export function logHealth(store: ObservableStore, logger: Logger): void {
  store.onWarning?.((message) => logger.warn(message));
  if (store.onHealthChange === undefined) return;
  let lastLogged: string | undefined;
  const log = ({ status, detail }: StoreHealth) => {
    // Ignores numbers, because the free space and the retry delay change constantly.
    const cause = detail?.replace(/\d+/g, '');
    if (status === 'opening' || status === 'closed' || cause === lastLogged) return;
    lastLogged = cause;
    if (status === 'open') logger.log('The store is accepting jobs again.');
    else logger.error(`The store ${status === 'full' ? 'is full and is rejecting new jobs' : 'has failed'}. ${detail}`);
  };
  store.onHealthChange(log);
  log(store.health());
}
