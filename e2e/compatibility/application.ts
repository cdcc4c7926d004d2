import 'reflect-metadata';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Job, StepContext } from '@holdfast/core';
import {
  getQueueToken,
  HoldfastAdminModule,
  HoldfastMetrics,
  HoldfastModule,
  logStore,
  Processor,
  WorkerHost,
} from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { eventually } from '../demo/eventually.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import type { ReleasedMetric } from './release.js';

/** A Nest application of the current build, with the admin API and every metric. */
export interface Application {
  /** The URL of the admin API. */
  readonly api: string;
  /** The documented routes, query parameters and body fields, in the notation of api.json. */
  routes(): Promise<string[]>;
  /** Waits until every metric has a sample, which shows its labels. */
  metrics(): Promise<ReleasedMetric[]>;
  close(): Promise<void>;
}

interface Operation {
  readonly parameters: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: { readonly content: Record<string, { readonly schema: { readonly properties?: object } }> };
}

class Mailer extends WorkerHost {
  /** A step fails and the result is too large to store, so one scheduled job gives every metric a sample. */
  async process(_: Job, { step }: StepContext): Promise<string> {
    await step.run('send', () => Promise.reject(new Error('Declined.'))).catch(() => {});
    return 'x'.repeat(20_000_000);
  }
}
Processor('mail', { steps: { maxAttempts: 1 } })(Mailer);

export async function startApplication(): Promise<Application> {
  const { path, remove } = await temporaryDirectory();
  const backup = { to: join(path, 'backup') };
  mkdirSync(backup.to);
  const imports = [
    HoldfastModule.forRoot({ store: logStore({ directory: join(path, 'log'), backup }) }),
    HoldfastModule.registerQueue({ name: 'mail' }),
    HoldfastAdminModule.forRoot({ path: '/admin', authorize: () => ({ role: 'admin', actor: 'test' }) }),
  ];
  const app = await NestFactory.create(
    { module: class AppModule {}, imports, providers: [Mailer] },
    { logger: false, abortOnError: false },
  );
  await app.listen(0, '127.0.0.1');
  const api = `${await app.getUrl()}/admin/api/v1`;
  const metrics = app.get(HoldfastMetrics);
  await metrics.text();
  await app.get(getQueueToken('mail')).schedule('once', { everyMs: 1000, runsMax: 1 });
  return {
    api,
    routes: () => readRoutes(api),
    metrics: () => eventually('a sample of every metric', 30_000, async () => parseMetrics(await metrics.text())),
    close: () => app.close().finally(remove),
  };
}

async function readRoutes(api: string): Promise<string[]> {
  const { paths } = await (await fetch(`${api}/openapi.json`)).json();
  return Object.entries<Record<string, Operation>>(paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) => namesOf(`${method.toUpperCase()} ${path}`, operation)),
  );
}

function namesOf(route: string, { parameters, requestBody }: Operation): string[] {
  const query = parameters.filter((parameter) => parameter.in === 'query').map(({ name }) => `${route} ?${name}`);
  const fields = Object.keys(requestBody?.content['application/json']?.schema.properties ?? {});
  return [route, ...query, ...fields.map((field) => `${route} body.${field}`)];
}

function parseMetrics(text: string): ReleasedMetric[] {
  return Array.from(text.matchAll(/^# TYPE (\w+) (\w+)$/gm), ([, name, type]) => {
    const sample = text.match(new RegExp(`^${name}(_count)?[{ ].*`, 'm'))?.[0];
    if (sample === undefined)
      throw new Error(`${name} has no sample. Make the application in application.ts cause one.`);
    return { name: name!, type: type!, labels: sample.match(/\w+(?==")/g) ?? [] };
  });
}
