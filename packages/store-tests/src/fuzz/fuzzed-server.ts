import 'reflect-metadata';
import type { AddressInfo } from 'node:net';
import type { AdminRole, JobStore } from '@holdfast/contract';
import { type AdminContext, getStoreToken, HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
import type { AbstractHttpAdapter } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { ACTOR_HEADER, OWN_HEADERS, ROLE_HEADER } from './hostile-requests.js';
import { send, type WireRequest } from './raw-http.js';

export interface FuzzSubject {
  readonly store: { readonly location: string; open(): Promise<JobStore> };
  /** Default: Express. */
  readonly adapter?: AbstractHttpAdapter;
}

export type FuzzedServer = Awaited<ReturnType<typeof startFuzzedServer>>;

function authorize({ headers }: AdminContext) {
  const role = headers[ROLE_HEADER];
  return role ? { role: role as AdminRole, actor: String(headers[ACTOR_HEADER]) } : null;
}

/** Starts an application on the loopback interface, with the admin API and cloning enabled. */
export async function startFuzzedServer({ store, adapter }: FuzzSubject) {
  const errors: string[] = [];
  const testing = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store }),
      HoldfastAdminModule.forRoot({ path: '/queues', authorize, allowClone: true, undoWindowMs: 0 }),
    ],
  })
    .setLogger({ log() {}, warn() {}, error: (...reported: unknown[]) => void errors.push(reported.join(' ')) })
    .compile();
  const app = adapter === undefined ? testing.createNestApplication() : testing.createNestApplication(adapter);
  await app.listen(0, '127.0.0.1');
  const { port } = app.getHttpServer().address() as AddressInfo;
  const ask = (request: WireRequest) => send(port, '/queues/api/v1', request);
  let actors = 0;
  return {
    /** The errors that the application has logged. */
    errors,
    store: app.get<JobStore>(getStoreToken()),
    isFastify: adapter?.getType() === 'fastify',
    ask,
    /** Sends a valid request, as a POST if there is a body. */
    async sendValid<Result>(path: string, body?: object): Promise<Result> {
      const headers = { ...OWN_HEADERS, [ROLE_HEADER]: 'admin', [ACTOR_HEADER]: `ada ${actors++}` };
      const method = body === undefined ? 'GET' : 'POST';
      const result = await ask({ method, path, headers, body: Buffer.from(JSON.stringify(body) ?? '') });
      if (result === undefined || result.status >= 300) throw new Error(`${path}: ${result?.text}`);
      return JSON.parse(result.text) as Result;
    },
    close: () => app.close(),
  };
}
