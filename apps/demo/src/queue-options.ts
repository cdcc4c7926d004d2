import { type HoldfastOptions, logStore } from '@holdfast/nestjs';
import { type DemoConfig } from './demo-config.js';

/** How long running handlers may take to finish at shutdown. After that they are aborted and their jobs released. */
const SHUTDOWN_GRACE_MS = 3_000;

/** The same in the shop and in its worker processes, because any of them may come to own the log. */
export function queueOptions(config: DemoConfig): HoldfastOptions {
  return {
    // The demo's jobs are disposable, so it may also run in a container without a volume.
    store: logStore({ directory: config.queueDirectory, shared: true, acceptDataLoss: true }),
    // The default 20 attempts last for hours. Keep them in production; here, a failing job should be dead in seconds.
    defaults: { maxAttempts: 5 },
    graceMs: SHUTDOWN_GRACE_MS,
    // Fail immediately if a program that does not share the directory is using it.
    lockWaitMs: 0,
  };
}
