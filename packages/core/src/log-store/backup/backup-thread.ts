/** The entry point of the backup's thread, which keeps running while a handler blocks the main thread. */

import { type MessagePort, workerData } from 'node:worker_threads';
import { HoldfastError, StoreOpenError } from '@holdfast/contract';
import { type ErrorData, toErrorData } from '../protocol/error-data.js';
import type { BackupSettings } from './backup-options.js';
import { BackupRunner } from './backup-runner.js';
import { openBackup } from './open-backup.js';

export type BackupCall = 'boot' | 'start' | 'close';

/** A warning, or the end of the current call. */
export type BackupMessage =
  { readonly warning: readonly [code: string, message: string] } | { readonly error?: ErrorData };

const { port, settings }: { port: MessagePort; settings: BackupSettings } = workerData;
const post = (message: BackupMessage): void => port.postMessage(message);
const runner = new BackupRunner({
  ...openBackup(settings.directory, settings.address),
  settings,
  warn: (...warning) => post({ warning }),
});

port.on('message', (call: BackupCall) => {
  runner[call]().then(
    () => post({}),
    (error: Error) =>
      post({
        error: toErrorData(
          error instanceof HoldfastError ? error : new StoreOpenError(settings.directory, error.message),
        ),
      }),
  );
});
