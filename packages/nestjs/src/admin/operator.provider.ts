import type { Clock, JobStore } from '@holdfast/contract';
import { Operator, redactPathWarnings } from '@holdfast/core/internal/operator';
import { type FactoryProvider, type OnModuleInit } from '@nestjs/common';
import { Connection } from '../connection/connection.js';
import { EscapingLogger } from '../escaping-logger.js';
import { connectionToken, getStoreToken } from '../holdfast.tokens.js';
import { limited } from '../limited-log.js';
import { optionalToken } from '../optional-dependency.js';
import { HoldfastWorkers } from '../worker/holdfast-workers.js';
import { ADMIN_CLOCK } from './admin-clock.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from './admin-options.js';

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

/** Warns at boot of the paths that may hide nothing, once for all stores of a dashboard. */
export const redactPathsProvider: FactoryProvider<OnModuleInit> = {
  provide: 'HOLDFAST_ADMIN_REDACT_PATHS',
  inject: [ADMIN_OPTIONS],
  useFactory: ({ redactPaths }: HoldfastAdminOptions) => ({
    onModuleInit(): void {
      const logger = new EscapingLogger('HoldfastAdmin');
      for (const warning of redactPathWarnings('redactPaths', redactPaths)) logger.warn(warning);
    },
  }),
};

function handledNames(workers: HoldfastWorkers | undefined, name: string, queue: string): readonly string[] {
  const worker = workers?.list().find(({ connection, queueName }) => connection === name && queueName === queue);
  return worker === undefined || worker.names === 'all' ? [] : worker.names;
}
