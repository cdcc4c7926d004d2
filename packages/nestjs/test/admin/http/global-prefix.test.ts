import { Controller, Get, type MiddlewareConsumer, RequestMethod } from '@nestjs/common';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { type AdminAppSetup, operator, PLATFORMS, startAdminApp } from '../admin-app.js';

const path = '/admin/queues';
const ROUTES = ['', '/', '/jobs/7', '/assets/app-1a2b3c.js', '/api/v1/meta'];
const POST = { 'x-holdfast-request': '1', 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };

@Controller('admin/queues-report')
class ReportController {
  @Get()
  show(): string {
    return 'report';
  }
}

describe.each(PLATFORMS)('exclusion from the global prefix on %s', (platform) => {
  async function start(exclude, setup: AdminAppSetup = {}) {
    const configure = (app) => app.setGlobalPrefix('api', { exclude });
    const app = await startAdminApp(platform, { settings: operator, configure, ...setup });
    onTestFinished(() => app.close());
    return { http: app.http, warnings: app.log.lines.filter((line) => line.includes('global prefix')) };
  }

  it.for([
    ['admin/queues'],
    [{ path: '/admin/queues', method: RequestMethod.GET }],
    ['admin/queues/(.*)'],
    ['admin/queues/*path'],
    ['admin/queues/'],
    ['admin/queues{/*path}'],
    [{ path: 'admin/{*path}', method: RequestMethod.GET }],
  ])('moves the whole dashboard with %j', async (exclude) => {
    const { http, warnings } = await start(exclude);
    await http.get(path).expect(/<base href="\/admin\/queues\/">/);
    for (const route of ROUTES) {
      await http.get(path + route).expect(200);
      expect([307, 404]).toContain((await http.get(`/api${path}${route}`)).status);
    }
    const pause = (body: string) => http.post(`${path}/api/v1/queues/pause`).set(POST).send(body);
    await pause('{"queue":"mail"}').expect(200);
    await pause('{').expect(400, /INVALID_REQUEST/);
    expect(warnings).toEqual([]);
  });

  it('redirects the prefixed URLs of the routes that it has moved', async () => {
    const { http } = await start(['admin/queues']);
    await http
      .get(`/api${path}/api/v1/jobs?queue=a/b`)
      .expect('location', `../../../../..${path}/api/v1/jobs?queue=a/b`);
    await http.post(`/api${path}/api/v1/queues/pause`).set(POST).send('{"queue":"mail"}').redirects(1).expect(200);
  });

  it("keeps the application's routes, and applies its middleware as declared", async () => {
    const [everywhere, below, elsewhere] = [1, 2, 3].map(() => vi.fn((_request, _response, next) => next()));
    class App {
      configure(consumer: MiddlewareConsumer): void {
        consumer.apply(everywhere).forRoutes('*');
        consumer.apply(below).forRoutes('admin/queues/*path');
        consumer.apply(elsewhere).exclude('admin/queues/*path').forRoutes('*');
      }
    }
    const module = { module: App, imports: [HoldfastAdminModule.forRoot({ path, ...operator })] };
    const { http } = await start(['admin/queues'], { module, controllers: [ReportController] });
    await http.get(`${path}/api/v1/meta`).expect(200);
    expect([everywhere, below, elsewhere].map(({ mock }) => mock.calls.length)).toEqual([1, 1, 0]);
    await http.get('/api/admin/queues-report').expect('report');
  });

  it('accepts an exclusion that covers the dashboard and the routes that share its path', async () => {
    const { http, warnings } = await start(['admin/*'], { path: '/admin', controllers: [ReportController] });
    for (const route of ROUTES) await http.get(`/admin${route}`).expect(200);
    expect(warnings).toEqual([]);
  });

  it.each([
    ['another route is excluded', '/queues', 'health', 0],
    ['the application has routes below the path', '/admin', 'admin', 1],
    ['the dashboard is at the root', '', '/', 1],
    ['a parameter happens to match the path', '/queues', ':slug', 1],
  ])('moves nothing if %s', async (_, path, exclusion, warningCount) => {
    const { http, warnings } = await start([exclusion], { path, controllers: [ReportController] });
    await http.get('/api/admin/queues-report').expect('report');
    await http.get(`/api${path}/api/v1/meta`).expect(200);
    expect(warnings).toHaveLength(warningCount);
  });
});
