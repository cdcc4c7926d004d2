import 'reflect-metadata';
import {
  type CanActivate,
  Controller,
  type ExecutionContext,
  ForbiddenException,
  Get,
  type INestApplication,
  Injectable,
  type MiddlewareConsumer,
  Module,
  type ModuleMetadata,
  type NestApplicationOptions,
  Scope,
} from '@nestjs/common';
import { APP_GUARD, NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import supertest from 'supertest';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { PLATFORMS, storeModule, viewer } from '../admin-app.js';
import { faultyStore } from '../test-store.js';

@Controller('orders')
class OrdersController {
  @Get()
  list(): void {}
}

const dashboard = (path: string) => HoldfastAdminModule.forRoot({ path, ...viewer });

describe.each(PLATFORMS)('mounting on %s', (platform) => {
  async function start({ imports = [], ...metadata }: ModuleMetadata, options: NestApplicationOptions = {}) {
    const root = {
      module: class App {},
      ...metadata,
      imports: [storeModule(faultyStore().store), dashboard('/queues'), ...imports],
    };
    const adapter = platform === 'express' ? new ExpressAdapter() : new FastifyAdapter();
    const app: INestApplication = await NestFactory.create(root, adapter, {
      logger: false,
      abortOnError: false,
      ...options,
    });
    onTestFinished(() => app.close());
    await app.setGlobalPrefix('shop').listen(0, '127.0.0.1');
    return supertest(await app.getUrl());
  }

  it("logs the application's routes, and only the catch-all routes of the dashboard", async () => {
    const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
    const imports = [{ module: class Orders {}, controllers: [OrdersController] }];
    const http = await start({ imports }, { logger });
    const routes = logger.log.mock.calls.flatMap(([line]) => /^Mapped \{([^,*]+\*?)/.exec(line)?.[1] ?? []);
    expect(routes.sort()).toEqual([
      '/shop/orders',
      '/shop/queues',
      '/shop/queues/*',
      '/shop/queues/api',
      '/shop/queues/api/*',
    ]);
    await http.get('/shop/queues/api/v1/meta').expect(200);
  });

  it.each([Scope.DEFAULT, Scope.REQUEST])('runs middleware, then a global guard of scope %i', async (scope) => {
    const seen: string[] = [];
    @Injectable()
    class Guard implements CanActivate {
      canActivate(context: ExecutionContext): never {
        seen.push(`${context.getClass().name} ${context.switchToHttp().getRequest().params.id}`);
        throw new ForbiddenException();
      }
    }
    function middleware(_request: unknown, _response: unknown, next: () => void): void {
      seen.push('middleware');
      next();
    }
    @Module({ providers: [{ provide: APP_GUARD, useClass: Guard, scope }] })
    class Security {
      configure(consumer: MiddlewareConsumer): void {
        consumer.apply(middleware).forRoutes('queues/*path');
      }
    }
    const http = await start({ imports: [Security] });
    await http.get('/shop/queues/api/v1/jobs/7').expect(403);
    expect(seen).toEqual(['middleware', 'JobsController 7']);
  });

  it.each<NestApplicationOptions>([
    {},
    { moduleIdGeneratorAlgorithm: 'deep-hash' },
    { routeResolutionStrategy: 'specificity' },
  ])('serves two dashboards with the options %j', async (options) => {
    const http = await start({ imports: [dashboard('/other/queues')] }, options);
    for (const path of ['/shop/queues', '/shop/other/queues']) {
      await http.get(`${path}/api/v1/meta`).expect(200).expect('content-type', /json/);
    }
  });
});
