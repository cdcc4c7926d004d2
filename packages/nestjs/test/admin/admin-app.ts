import 'reflect-metadata';
import { request as httpRequest, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { JobStore } from '@holdfast/contract';
import {
  type DynamicModule,
  type INestApplication,
  type LoggerService,
  Module,
  type Provider,
  type Type,
} from '@nestjs/common';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import supertest from 'supertest';
import { HoldfastAdminModule } from '../../src/admin/admin.module.js';
import { ADMIN_CLOCK } from '../../src/admin/admin-clock.js';
import type { HoldfastAdminSettings } from '../../src/admin/admin-options.js';
import { DashboardFiles } from '../../src/admin/dashboard/dashboard-files.js';
import { HOLDFAST_STORE } from '../../src/holdfast.tokens.js';
import { faultyStore } from './test-store.js';

export const PLATFORMS = ['express', 'fastify'] as const;
export type Platform = (typeof PLATFORMS)[number];

/** The fixed wall clock time of every test application. */
export const SERVER_TIME_MS = 1_790_000_000_123;

/** A minimal dashboard build. */
const BUILT_FILES = new DashboardFiles(
  new Map([
    [
      'index.html',
      Buffer.from(
        '<!doctype html><html><head lang="en">\n<script src="./assets/app-1a2b3c.js"></script></head></html>',
      ),
    ],
    ['assets/app-1a2b3c.js', Buffer.from('console.log("dashboard");')],
    ['favicon.svg', Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>')],
  ]),
);

export interface AdminAppSetup {
  readonly settings?: HoldfastAdminSettings;
  readonly path?: string;
  readonly store?: JobStore;
  readonly files?: DashboardFiles;
  readonly module?: DynamicModule;
  readonly providers?: Provider[];
  readonly controllers?: Type[];
  /** Replaces `SERVER_TIME_MS`. */
  now?(): number;
  /** Replaces the real monotonic clock. */
  monotonicMs?(): number;
  configure?(app: INestApplication): void;
}

export interface RawResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Collects log lines as text. */
class CapturedLog implements LoggerService {
  readonly lines: string[] = [];

  log(): void {}

  error(...received: unknown[]): void {
    this.lines.push(`error ${received.join(' ')}`);
  }

  warn(...received: unknown[]): void {
    this.lines.push(`warn ${received.join(' ')}`);
  }

  debug(...received: unknown[]): void {
    this.lines.push(`debug ${received.join(' ')}`);
  }
}

export const operator: HoldfastAdminSettings = { authorize: () => ({ role: 'operator', actor: 'olga@example.org' }) };
export const viewer: HoldfastAdminSettings = { authorize: () => ({ role: 'viewer', actor: 'victor@example.org' }) };

/** Starts an application with only the admin module and a store, on a free local port. */
export async function startAdminApp(platform: Platform, setup: AdminAppSetup = {}) {
  const store = setup.store ?? faultyStore().store;
  const admin = setup.module ?? HoldfastAdminModule.forRoot({ path: setup.path ?? '/admin/queues', ...setup.settings });
  const log = new CapturedLog();
  const testing = await Test.createTestingModule({
    imports: [storeModule(store), admin],
    providers: setup.providers ?? [],
    controllers: setup.controllers ?? [],
  })
    .overrideProvider(DashboardFiles)
    .useValue(setup.files ?? BUILT_FILES)
    .overrideProvider(ADMIN_CLOCK)
    .useValue({
      now: () => setup.now?.() ?? SERVER_TIME_MS,
      monotonicMs: () => setup.monotonicMs?.() ?? performance.now(),
    })
    .setLogger(log)
    .compile();
  const app: INestApplication = testing.createNestApplication(
    platform === 'express' ? new ExpressAdapter() : new FastifyAdapter(),
  );
  setup.configure?.(app);
  await app.listen(0, '127.0.0.1');
  const { port } = app.getHttpServer().address() as AddressInfo;
  return {
    nest: app,
    log,
    server: app.getHttpServer() as Server,
    origin: `http://127.0.0.1:${port}`,
    http: supertest(`http://127.0.0.1:${port}`),
    /** Sends the path byte for byte, without URL normalization. */
    raw: (path: string, headers: Record<string, string> = {}) => rawGet(port, path, headers),
    close: () => app.close(),
  };
}

export type AdminApp = Awaited<ReturnType<typeof startAdminApp>>;

export function storeModule(store: JobStore): DynamicModule {
  @Module({})
  class StoreModule {}
  return {
    module: StoreModule,
    global: true,
    providers: [{ provide: HOLDFAST_STORE, useValue: store }],
    exports: [HOLDFAST_STORE],
  };
}

function rawGet(port: number, path: string, headers: Record<string, string>): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const sent = httpRequest({ host: '127.0.0.1', port, path, headers, agent: false }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }));
      response.on('error', reject);
    });
    sent.on('error', reject);
    sent.end();
  });
}
