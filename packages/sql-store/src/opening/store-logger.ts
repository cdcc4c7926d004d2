import process from 'node:process';

/** Receives what a store reports while it opens. `console` and Nest's `Logger` both fit. */
export interface StoreLogger {
  log(message: string): void;
  warn(message: string): void;
}

/** Prints nothing to stdout, which belongs to the application. */
const PROCESS_WARNINGS: StoreLogger = {
  log: () => {},
  warn: (message) => process.emitWarning(message, 'HoldfastWarning'),
};

/** Options that are shared with an ORM can have a `logger` of another kind, which is ignored. */
export function loggerOf({ logger }: { readonly logger?: StoreLogger | undefined }): StoreLogger {
  return typeof logger?.log === 'function' && typeof logger.warn === 'function' ? logger : PROCESS_WARNINGS;
}
