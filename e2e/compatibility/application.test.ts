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
import type { INestApplication } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { RELEASES } from './release.js';

interface ReleasedMetric {
  readonly name: string;
  readonly type: string;
  readonly labels: readonly string[];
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

let app: INestApplication;
let api: string;

beforeAll(async () => {
  const { path, remove } = await temporaryDirectory();
  const backup = { to: join(path, 'backup') };
  mkdirSync(backup.to);
  const imports = [
    HoldfastModule.forRoot({ store: logStore({ directory: join(path, 'log'), backup }) }),
    HoldfastModule.registerQueue({ name: 'mail' }),
    HoldfastAdminModule.forRoot({ path: '/admin', authorize: () => ({ role: 'admin', actor: 'test' }) }),
  ];
  app = await NestFactory.create(
    { module: class AppModule {}, imports, providers: [Mailer] },
    { logger: false, abortOnError: false },
  );
  await app.listen(0, '127.0.0.1');
  api = `${await app.getUrl()}/admin/api/v1`;
  return () => app.close().finally(remove);
});

describe.each(RELEASES)('a Nest application written for $name', (release) => {
  const routes = release.names('admin routes').flatMap(([, names]) => names);

  it('has every admin route', async () => {
    expect(await isRouted('GET /no-such-route')).toBe(false);
    for (const route of routes.filter((name) => name.split(' ').length === 2)) {
      expect(await isRouted(route), route).toBe(true);
    }
  });

  it('has every query parameter and body field of the admin routes', async () => {
    const { paths } = await (await fetch(`${api}/openapi.json`)).json();
    const documented = Object.entries<Record<string, Operation>>(paths).flatMap(([path, operations]) =>
      Object.entries(operations).flatMap(([method, operation]) =>
        namesOf(`${method.toUpperCase()} ${path}`, operation),
      ),
    );
    expect(routes.filter((name) => !documented.includes(name))).toEqual([]);
  });

  it('has every metric with its type and labels', async () => {
    const metrics = app.get(HoldfastMetrics);
    await metrics.text();
    await app.get(getQueueToken('mail')).schedule(release.name, { everyMs: 1000, runsMax: 1 });
    await vi.waitFor(async () => {
      const lines = (await metrics.text()).split('\n');
      for (const { name, type, labels } of release.json<ReleasedMetric[]>('metrics.json')) {
        expect(lines).toContain(`# TYPE ${name} ${type}`);
        const sample = lines.find((line) => new RegExp(`^${name}(_count)?[{ ]`).test(line));
        expect(sample, name).toBeDefined();
        expect(sample?.match(/\w+(?==")/g) ?? [], name).toEqual(expect.arrayContaining([...labels]));
      }
    }, 30_000);
  });
});

/** Whether a handler exists for the route. It may still reject the empty request. */
async function isRouted(route: string): Promise<boolean> {
  const [method, path] = route.split(' ') as [string, string];
  const response = await fetch(api + path.replace('{id}', 'a-1'), {
    method,
    headers: { 'content-type': 'application/json', 'x-holdfast-request': '1' },
    body: method === 'POST' ? '{}' : null,
  });
  if (response.status === 404) return (await response.json()).code !== 'ROUTE_NOT_FOUND';
  await response.body?.cancel();
  return response.status < 500;
}

/** The route, its query parameters and its body fields, in the notation of api.json. */
function namesOf(route: string, { parameters, requestBody }: Operation): string[] {
  const query = parameters.filter((parameter) => parameter.in === 'query').map(({ name }) => `${route} ?${name}`);
  const fields = Object.keys(requestBody?.content['application/json']?.schema.properties ?? {});
  return [route, ...query, ...fields.map((field) => `${route} body.${field}`)];
}
