import 'reflect-metadata';
import type { JobStore } from '@holdfast/contract';
import type { DynamicModule } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import supertest from 'supertest';
import { onTestFinished } from 'vitest';
import { HoldfastAdminModule } from '../../src/admin/admin.module.js';
import type { HoldfastAdminSettings } from '../../src/admin/admin-options.js';
import { UPLOAD_TYPE } from '../../src/admin/job-files/uploaded-file.js';
import { logStore } from '../../src/connection/log-store.js';
import { HoldfastModule } from '../../src/holdfast.module.js';
import { HOLDFAST_STORE } from '../../src/holdfast.tokens.js';
import { temporaryDirectory } from '../temporary-directory.js';
import type { Platform } from './admin-app.js';

const SAME_ORIGIN = { 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

/** The admin module in a complete application over a log store. It is closed when the test ends. */
export async function startRealApp(
  platform: Platform,
  settings: HoldfastAdminSettings,
  imports: DynamicModule[] = [],
  directory = temporaryDirectory(),
) {
  const root = {
    module: class RealAppModule {},
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory }) }),
      HoldfastAdminModule.forRoot({ path: '/admin', ...settings }),
      ...imports,
    ],
  };
  const adapter = platform === 'express' ? new ExpressAdapter() : new FastifyAdapter();
  const app = await NestFactory.create(root, adapter, { logger: false, abortOnError: false });
  onTestFinished(() => app.close());
  await app.listen(0, '127.0.0.1');
  const api = `${await app.getUrl()}/admin/api/v1`;
  const http = supertest('');
  const url = (path: string) => new URL(path, `${api}/`).href;
  return {
    api,
    close: () => app.close(),
    store: app.get<JobStore>(HOLDFAST_STORE),
    get: (path: string) => http.get(url(path)),
    /** Sends an object as JSON, and a string as an uploaded file. */
    post: (path: string, body: object | string = {}) =>
      http
        .post(url(path))
        .set(SAME_ORIGIN)
        .type(typeof body === 'string' ? UPLOAD_TYPE : 'json')
        .send(body),
  };
}
