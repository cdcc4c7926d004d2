import { basename } from 'node:path';
import { endsWithin, systemClock } from '@holdfast/core/internal';
import { Operator } from '@holdfast/core/internal/operator';
import { HoldfastAdminModule, type HoldfastAdminSettings, HoldfastModule } from '@holdfast/nestjs';
import { IS_COMMAND } from '@holdfast/nestjs/internal';
import type { DynamicModule, LoggerService } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter, type NestExpressApplication } from '@nestjs/platform-express';
import type { Output } from '../terminal/output.js';
import type { BrowserAccess } from './browser-access.js';
import type { OpenedStore } from './opened-store.js';

interface DashboardServerOptions {
  readonly opened: OpenedStore;
  readonly access: BrowserAccess;
  /** 0 picks a free port. */
  readonly port: number;
  /** Receives the server's warnings and errors. */
  readonly err: Output;
}

/** The server listens on this address only. */
const LOOPBACK = '127.0.0.1';
/** Fits the largest payload when it is embedded in JSON as a string. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;
const LABEL_CHARACTERS_MAX = 40;
const RULES_WAIT_MS = 1000;

type Authorize = NonNullable<HoldfastAdminSettings['authorize']>;

/** A minimal Nest application that serves the admin module of @holdfast/nestjs. */
export class DashboardServer {
  readonly port: number;
  readonly #app: NestExpressApplication;

  /** Takes ownership of the store, closing it when the server closes or fails to start. @throws CommandError */
  static async start(options: DashboardServerOptions): Promise<DashboardServer> {
    const { store } = options.opened;
    let app: NestExpressApplication | undefined;
    try {
      app = await makeApplication(options);
      await app.get(Operator).adoptPublishedRedaction();
      await app.listen(options.port, LOOPBACK);
      return new DashboardServer(app, Number(new URL(await app.getUrl()).port));
    } catch (error) {
      await app?.close();
      await store.close();
      throw error;
    }
  }

  private constructor(app: NestExpressApplication, port: number) {
    this.#app = app;
    this.port = port;
  }

  /** Ends all connections, then closes the store. */
  async close(): Promise<void> {
    await this.#app.close();
  }
}

async function makeApplication({ opened, access, err }: DashboardServerOptions): Promise<NestExpressApplication> {
  const authorize: Authorize = async ({ headers }) => {
    const identity = access.identify(headers);
    // A deployment may change the rules. While the store is unavailable, the last ones apply.
    if (identity !== null) await endsWithin(systemClock, RULES_WAIT_MS, app.get(Operator).adoptPublishedRedaction());
    return identity;
  };
  const app: NestExpressApplication = await NestFactory.create<NestExpressApplication>(
    rootModule(opened, authorize),
    new ExpressAdapter(),
    {
      abortOnError: false,
      bodyParser: false,
      forceCloseConnections: true,
      logger: warningLogger(err),
    },
  );
  app.use(access.admit);
  app.useBodyParser('json', { limit: BODY_BYTES_MAX });
  app.disable('x-powered-by');
  return app;
}

function rootModule({ store, location }: OpenedStore, authorize: Authorize): DynamicModule {
  return {
    module: class DashboardModule {},
    imports: [
      // Looking at a store must not write to it.
      HoldfastModule.forRoot({ store: { location, open: async () => store }, scheduler: false, history: false }),
      HoldfastAdminModule.forRoot({
        path: '/',
        ...{ [IS_COMMAND]: true },
        authorize,
        environment: { label: labelOf(location), tone: 'neutral' },
        allowClone: true,
      }),
    ],
  };
}

/** A short label that distinguishes dashboards from each other. */
function labelOf(location: string): string {
  return (basename(location) || location).slice(0, LABEL_CHARACTERS_MAX);
}

function warningLogger(err: Output): LoggerService {
  const report = (message: unknown) => {
    err.line(String(message));
    void err.flush();
  };
  return { log: () => {}, debug: () => {}, verbose: () => {}, warn: report, error: report, fatal: report };
}
