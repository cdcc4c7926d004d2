import { Controller, type INestApplication, Post, RequestMethod, VersioningType } from '@nestjs/common';
import { afterEach, describe, expect, it } from 'vitest';
import { type AdminApp, operator, PLATFORMS, startAdminApp } from '../admin-app.js';

const JSON_BODY = { 'Content-Type': 'application/json' };
const BROKEN = '{"ids":[';
const MOUNT = '/admin/queues';

interface Routing {
  readonly what: string;
  /** The URL prefix of the dashboard's mount. */
  readonly prefix: string;
  /** The URL prefix of the application's own routes. */
  readonly appPrefix?: string;
  configure(app: INestApplication): void;
}

const ROUTINGS: readonly Routing[] = [
  { what: 'no prefix', prefix: '', configure: () => {} },
  { what: 'a global prefix', prefix: '/shop', configure: (app) => app.setGlobalPrefix('shop') },
  {
    what: 'a global prefix with a parameter',
    prefix: '/tenants/blue',
    configure: (app) => app.setGlobalPrefix('tenants/:tenant'),
  },
  {
    what: 'a global prefix and a version in the path',
    prefix: '/shop',
    appPrefix: '/shop/v2',
    configure: (app) => app.setGlobalPrefix('shop').enableVersioning({ type: VersioningType.URI, defaultVersion: '2' }),
  },
  {
    what: 'a version in a header',
    prefix: '',
    configure: (app) => app.enableVersioning({ type: VersioningType.HEADER, header: 'X-Version' }),
  },
  {
    what: 'a global prefix that excludes the dashboard',
    prefix: '',
    appPrefix: '/shop',
    configure: (app) =>
      app.setGlobalPrefix('shop', { exclude: [{ path: 'admin/queues{/*rest}', method: RequestMethod.ALL }] }),
  },
];

/** Application routes whose paths end like the dashboard's. */
@Controller('branches/admin/queues/api')
class Branches {
  @Post('v1/redrives')
  redrive(): string {
    return 'of a branch';
  }

  @Post('orders')
  order(): string {
    return 'placed';
  }
}

describe.each(PLATFORMS)('a body that %s cannot parse', (platform) => {
  let app: AdminApp;
  afterEach(() => app.close());

  describe.each(ROUTINGS)('with $what', ({ prefix, appPrefix = prefix, configure }) => {
    it.each(['/api/v1/redrives', '/api/v1/jobs/a/actions/redrive', '/api/v1/bulk/plan', '/api/nothing'])(
      "gets a problem response at the dashboard's %s",
      async (route) => {
        app = await startAdminApp(platform, { settings: operator, controllers: [Branches], configure });
        const response = await app.http.post(`${prefix}${MOUNT}${route}`).set(JSON_BODY).send(BROKEN);
        expect(response.headers['content-type']).toMatch(/^application\/problem\+json/);
        expect(response.body).toMatchObject({ status: 400, code: 'INVALID_REQUEST', field: 'body' });
      },
    );

    it.each(['/v1/redrives', '/orders'])('is left to the application at %s under another path', async (route) => {
      app = await startAdminApp(platform, { settings: operator, controllers: [Branches], configure });
      const place = `${appPrefix}/branches${MOUNT}/api${route}`;
      await app.http.post(place).set(JSON_BODY).set('X-Version', '1').send('{}').expect(201);
      const response = await app.http.post(place).set(JSON_BODY).set('X-Version', '1').send(BROKEN);
      expect(response.body).toMatchObject({ statusCode: 400 });
      expect(response.body).not.toHaveProperty('code', 'INVALID_REQUEST');
      expect(response.headers['content-type']).toMatch(/^application\/json/);
    });
  });

  it('is left to the application under its own /api when the dashboard is mounted at the root', async () => {
    @Controller('api')
    class Orders {
      @Post('orders')
      order(): string {
        return 'placed';
      }
    }
    app = await startAdminApp(platform, { path: '/', settings: operator, controllers: [Orders] });
    const others = await app.http.post('/api/orders').set(JSON_BODY).send(BROKEN);
    expect(others.body).not.toHaveProperty('code', 'INVALID_REQUEST');
    const own = await app.http.post('/api/v1/redrives').set(JSON_BODY).send(BROKEN);
    expect(own.body).toMatchObject({ status: 400, code: 'INVALID_REQUEST' });
  });
});
