import {
  applyDecorators,
  Controller,
  Get,
  HttpException,
  SetMetadata,
  UseGuards,
  UseInterceptors,
} from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { ApiExcludeController, DocumentBuilder, SwaggerModule } from '@nestjs/swagger';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { type AdminAppSetup, PLATFORMS, type Platform, startAdminApp, viewer } from '../admin-app.js';

const path = '/queues';
const META = `${path}/api/v1/meta`;
const SAME_ORIGIN = { 'x-holdfast-request': '1', 'sec-fetch-site': 'same-origin' };

const Public = () => SetMetadata('public', true);
const globalGuard = (source: string) => ({
  provide: APP_GUARD,
  useValue: { canActivate: (context) => Reflect.getMetadata('public', context[source]()) === true },
});
const dashboard = (...decorators) => HoldfastAdminModule.forRoot({ path, decorators, ...viewer });

@Controller('orders')
class OrdersController {
  @Get()
  list(): void {}
}

async function start(setup: AdminAppSetup, platform: Platform = 'express') {
  const app = await startAdminApp(platform, setup);
  onTestFinished(() => app.close());
  return app;
}

describe.each(PLATFORMS)('decorators on %s', (platform) => {
  it.each(['getHandler', 'getClass'])('pass a global guard that reads %s, for one mount only', async (source) => {
    const imports = [
      dashboard(Public()),
      HoldfastAdminModule.forRootAsync({ path: '/async', decorators: [Public()], useFactory: () => viewer }),
      HoldfastAdminModule.forRoot({ path: '/plain', ...viewer }),
      HoldfastAdminModule.forRoot({ path: '/no-access', decorators: [Public()] }),
    ];
    const module = { module: class Dashboards {}, imports };
    const { http } = await start({ module, providers: [globalGuard(source)] }, platform);
    for (const route of ['', '/assets/app-1a2b3c.js', '/api/v1/meta', '/api/v1/jobs?limit=1']) {
      for (const mount of [path, '/async']) await http.get(mount + route).expect(200);
      for (const mount of ['/plain', '/no-access']) await http.get(mount + route).expect(403);
    }
    await http.get(`${path}/api/unknown`).expect(404);
    const pause = http.post(`${path}/api/v1/queues/pause`).set(SAME_ORIGIN).send({ queue: 'mail' });
    await pause.expect(403, /operator/);
  });

  it('keep the routes out of the Swagger document, before and after the application starts', async () => {
    const expectOnlyOrders = (app) => {
      const { paths } = SwaggerModule.createDocument(app, new DocumentBuilder().build());
      expect(Object.keys(paths)).toEqual(['/orders']);
    };
    const { nest } = await start({ controllers: [OrdersController], configure: expectOnlyOrders }, platform);
    expectOnlyOrders(nest);
  });
});

describe('decorators', () => {
  it('do not reach another application', async () => {
    const providers = [globalGuard('getHandler')];
    const plain = await start({ module: dashboard(), providers });
    const decorated = await start({ module: dashboard(Public()), providers });
    await decorated.http.get(META).expect(200);
    await plain.http.get(META).expect(403);
  });

  it.each(['forRoot', 'forRootAsync'])('can tighten the guards of %s, but not turn them off', async (method) => {
    const canActivate = (context) => {
      const read = (key) =>
        Reflect.getMetadata(key, context.getHandler()) ?? Reflect.getMetadata(key, context.getClass());
      const { role } = context.switchToHttp().getRequest().headers;
      return (read('public') || role !== undefined) && (role === undefined || role === (read('role') ?? role));
    };
    const options = { path, decorators: [Public(), SetMetadata('role', 'staff')], guards: [{ canActivate }] };
    const settings = method === 'forRootAsync' ? { useFactory: () => viewer } : viewer;
    const { http } = await start({ module: HoldfastAdminModule[method]({ ...options, ...settings }) });
    for (const route of [path, META]) {
      await http.get(route).expect(403);
      await http.get(route).set('role', 'customer').expect(403);
      await http.get(route).set('role', 'staff').expect(200);
    }
  });

  it('run their guards before authorize, and each guard and interceptor once', async () => {
    const calls: string[] = [];
    const record = <Result>(call: string, result: Result) => {
      calls.push(call);
      return result;
    };
    class Guard {
      canActivate = () => record('guard', true);
    }
    const interceptor = { intercept: (_context, next) => record('interceptor', next.handle()) };
    const module = HoldfastAdminModule.forRoot({
      path,
      decorators: [applyDecorators(UseGuards(Guard), UseInterceptors(interceptor))],
      authorize: () => record('authorize', { role: 'viewer', actor: 'victor' }),
    });
    await (await start({ module })).http.get(META).expect(200);
    expect(calls).toEqual(['guard', 'authorize', 'interceptor']);
  });

  it('can be written for classes only or for methods only, and can wrap the handler', async () => {
    const calls: string[] = [];
    const traced = (_prototype, name, { value }) => ({
      value(...values) {
        calls.push(name);
        return value.apply(this, values);
      },
    });
    const classOnly = (type) => Reflect.defineMetadata('audited', true, type.prototype);
    const module = dashboard(traced, Public(), classOnly, ApiExcludeController());
    const { http } = await start({ module, providers: [globalGuard('getHandler')] });
    await http.get(path).expect(200);
    expect(calls).toEqual(['show']);
  });

  it('fail the boot if they cannot be applied', async () => {
    expect(() => dashboard('Public')).toThrow(/decorators.*must be an array of decorators/);
    await expect(start({ module: dashboard(Public) })).rejects.toThrow('Public()');
    const broken = () => {
      throw new Error('Unknown role');
    };
    await expect(start({ module: dashboard(broken) })).rejects.toThrow('Unknown role');
    const module = HoldfastAdminModule.forRootAsync({ path, useFactory: () => ({ ...viewer, decorators: [] }) });
    await expect(start({ module })).rejects.toThrow(/decorators.*cannot come from useFactory/);
  });
});

it('checks no credentials past a global throttler, and says how to exempt the dashboard', async () => {
  const SKIP = 'THROTTLER:SKIPdefault';
  function canActivate(context) {
    if ([context.getHandler(), context.getClass()].some((target) => Reflect.getMetadata(SKIP, target))) return true;
    throw new HttpException('Too Many Requests', 429);
  }
  const providers = [{ provide: APP_GUARD, useValue: { canActivate } }];
  const urls = [`${path}/`, `${path}/jobs`, `${path}/assets/app-1a2b3c.js`, META];
  const authorize = vi.fn(() => null);
  const { http } = await start({ module: HoldfastAdminModule.forRoot({ path, authorize }), providers });
  for (const url of urls) await http.get(url).expect(429, /SkipThrottle/);
  expect(authorize).not.toHaveBeenCalled();
  const exempt = await start({ module: dashboard(SetMetadata(SKIP, true)), providers });
  for (const url of urls) await exempt.http.get(url).expect(200);
});
