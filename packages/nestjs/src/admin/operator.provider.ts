import type { Clock, JobStore } from '@holdfast/contract';
import { endsWithin, systemClock } from '@holdfast/core/internal';
import { Operator, publishRedaction } from '@holdfast/core/internal/operator';
import { type FactoryProvider, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { Connection } from '../connection/connection.js';
import { EscapingLogger } from '../escaping-logger.js';
import { connectionToken, getStoreToken } from '../holdfast.tokens.js';
import { limited } from '../limited-log.js';
import { optionalToken } from '../optional-dependency.js';
import { HoldfastWorkers } from '../worker/holdfast-workers.js';
import { ADMIN_CLOCK } from './admin-clock.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions, IS_COMMAND, mountPath } from './admin-options.js';

/** A slow store must not delay the boot or the shutdown for longer. */
const PUBLISH_WAIT_MS = 2000;

/** The connection and the workers are absent if the application provides a store without `HoldfastModule`. */
export const operatorProvider = (name: string): FactoryProvider<Operator> => ({
  provide: Operator,
  inject: [
    getStoreToken(name),
    ADMIN_OPTIONS,
    ADMIN_CLOCK,
    optionalToken(connectionToken(name)),
    optionalToken(HoldfastWorkers),
  ],
  useFactory(
    store: JobStore,
    options: HoldfastAdminOptions,
    clock: Pick<Clock, 'now' | 'monotonicMs'>,
    connection?: Connection,
    workers?: HoldfastWorkers,
  ) {
    const logger = new EscapingLogger('HoldfastAdmin');
    const warnLimited = limited((line) => logger.warn(line));
    return new Operator({
      store,
      clock,
      redaction: options,
      thresholds: connection?.options.alerts?.thresholds,
      application: {
        queues: () => connection?.queues.byStoreName() ?? new Map(),
        handledNames: (queue) => handledNames(workers, name, queue),
      },
      warn: (message, subject) => (subject === undefined ? logger.warn(message) : warnLimited(subject, message)),
    });
  },
});

/** Publishes the dashboard's rules of redaction at boot, for the CLI and for the alerts of other processes. */
export const redactionPublisher: FactoryProvider<OnApplicationBootstrap & OnModuleDestroy> = {
  provide: 'HOLDFAST_ADMIN_REDACTION',
  inject: [Operator, ADMIN_OPTIONS],
  useFactory({ store }: Operator, options: HoldfastAdminOptions) {
    let published: Promise<void> | undefined;
    const wait = async (): Promise<void> => {
      if (published !== undefined) await endsWithin(systemClock, PUBLISH_WAIT_MS, published);
    };
    return {
      async onApplicationBootstrap(): Promise<void> {
        if (IS_COMMAND in options || store.capabilities.readOnly !== undefined) return;
        published = publishRedaction(store, mountPath(options.path) || '/', options).catch(({ message }: Error) => {
          if (options.redactPaths === undefined && options.redact === undefined) return;
          const outcome = 'so the CLI may show what redactPaths and redact hide until the application restarts';
          new EscapingLogger('HoldfastAdmin').warn(`Could not store the rules of redaction, ${outcome}: ${message}`);
        });
        await wait();
      },
      onModuleDestroy: wait,
    };
  },
};

function handledNames(workers: HoldfastWorkers | undefined, name: string, queue: string): readonly string[] {
  const worker = workers?.list().find(({ connection, queueName }) => connection === name && queueName === queue);
  return worker === undefined || worker.names === 'all' ? [] : worker.names;
}
