import { HoldfastError } from '@holdfast/contract';

/**
 * The thread or process of an isolated handler exited or could not start. The error has its `exitCode`, `signal` and
 * `cause`. The attempt fails, and other jobs are not affected.
 */
export class IsolateEndedError extends HoldfastError {
  readonly isolation: 'thread' | 'process';
  readonly exitCode: number | undefined;
  /** The signal that killed the process, if any. */
  readonly signal: string | undefined;

  constructor(
    isolation: 'thread' | 'process',
    how: { readonly exitCode?: number | undefined; readonly signal?: string | undefined; readonly cause?: unknown },
  ) {
    const { exitCode, signal, cause } = how;
    const end = signal === undefined ? `exited with code ${exitCode}` : `was killed by ${signal}`;
    super(
      'HANDLER_ENDED',
      'rejected',
      `The handler's ${isolation} ${end} before the handler finished. This counts as a failed attempt. ` +
        'Check for process.exit(), uncaught errors and lack of memory.',
      cause === undefined ? undefined : { cause },
    );
    this.isolation = isolation;
    this.exitCode = exitCode;
    this.signal = signal;
  }
}
