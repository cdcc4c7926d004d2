import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { realTime } from '@holdfast/contract/internal';
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { BootStores } from '../connection/boot-stores.js';
import { RUNTIME_OVERRIDES, type RuntimeOverrides } from '../connection/connection.js';
import { EscapingLogger } from '../escaping-logger.js';
import { providersCreated } from '../lifecycle/nest-internals.js';
import { ProcessorExplorer } from '../processor/processor-explorer.js';
import { placeOf } from '../processor/processor-metadata.js';
import { type QueueWorker } from '../worker/queue-worker.js';
import { WorkerRegistry } from '../worker/worker-registry.js';

/** Nest does not say whether it will initialize an application, so the log waits this long after its creation. */
const INIT_WAIT_MS = 10_000;

const NOT_INITIALIZED =
  'The application is not initialized yet, so its workers and schedules have not started. Unless it is still ' +
  'booting, call app.init() or app.listen(): startAllMicroservices() alone does not initialize it.';

/**
 * Finds the parts of a setup that cannot work but do not fail the boot. Each warning is logged once, and is in the
 * health report for as long as it applies.
 */
@Injectable()
export class SetupWarnings implements OnModuleInit, OnModuleDestroy {
  readonly #explorer: ProcessorExplorer;
  readonly #registry: WorkerRegistry;
  readonly #logger = new EscapingLogger('Holdfast');
  #logged: ReadonlySet<string> = new Set();
  #awaitsInit = false;
  #initTimer: NodeJS.Timeout | undefined;

  constructor(
    explorer: ProcessorExplorer,
    registry: WorkerRegistry,
    modules: ModulesContainer,
    @Inject(RUNTIME_OVERRIDES) overrides: RuntimeOverrides | undefined,
  ) {
    this.#explorer = explorer;
    this.#registry = registry;
    // A test that only enqueues does not need to initialize its module.
    if (overrides === undefined) void this.#waitForInit(modules);
  }

  list(): string[] {
    if (this.#awaitsInit) return [NOT_INITIALIZED];
    const ofWorkers = this.#registry.workers.flatMap((worker) => [...missingFile(worker), ...missingDeadHook(worker)]);
    return [...new Set([...this.#explorer.warnings, ...ofWorkers])];
  }

  logNew(): void {
    const warnings = this.list();
    for (const warning of warnings) if (!this.#logged.has(warning)) this.#logger.warn(warning);
    this.#logged = new Set(warnings);
  }

  onModuleInit(): void {
    this.#stopWaiting();
    if (this.#logged.has(NOT_INITIALIZED)) this.#logger.log('The application is now initializing.');
    // Covers workers that are created at run time.
    this.#registry.forEachWorker(() => this.logNew());
  }

  onModuleDestroy(): void {
    this.#stopWaiting();
  }

  /** Logs nothing while a provider is still being created, or if the boot has failed. */
  async #waitForInit(modules: ModulesContainer): Promise<void> {
    this.#awaitsInit = true;
    if (!(await providersCreated(modules)) || !this.#awaitsInit) return;
    this.#initTimer = realTime.setTimeout(() => {
      if (!BootStores.of(modules).hasFailed) this.logNew();
    }, INIT_WAIT_MS);
    this.#initTimer.unref();
  }

  #stopWaiting(): void {
    realTime.clearTimeout(this.#initTimer);
    this.#awaitsInit = false;
  }
}

/** BullMQ also emits `failed` for the last failure, so a ported hook misses the one that matters most. */
function missingDeadHook({ plan: { listeners }, label }: QueueWorker): string[] {
  const failed = listeners.find(({ event }) => event === 'failed');
  if (failed === undefined || listeners.some(({ event }) => event === 'dead')) return [];
  return [
    `The queue "${label}" has a failed hook, ${placeOf(failed)}, but no dead hook. A failed hook runs only before a ` +
      "retry, so it misses a job's last or only failure. Add @OnJobEvent('dead') to that method or to another one.",
  ];
}

function missingFile({ plan, label }: QueueWorker): string[] {
  const { file } = plan.options;
  if (file === undefined || moduleExists(String(file))) return [];
  return [
    `The handler file ${file} of the queue "${label}" does not exist, so its jobs will fail. Set file to the ` +
      'compiled file, and check that the build emits it: a bundler needs a separate entry point for it.',
  ];
}

/** Does not import the module, because its code must not run in the application's thread. */
function moduleExists(file: string): boolean {
  const url = file.startsWith('file:') ? new URL(file) : pathToFileURL(file);
  if (existsSync(url)) return true;
  // A loader such as tsx resolves the name of a compiled file to its source.
  const hasLoader = /--(import|loader|experimental-loader)\b/.test(`${process.execArgv} ${process.env.NODE_OPTIONS}`);
  url.pathname = url.pathname.replace(/js$/, 'ts');
  return hasLoader && existsSync(url);
}
