import { beforeAll, describe, expect, it } from 'vitest';
import { type Application, startApplication } from './application.js';
import { RELEASES, type ReleasedMetric } from './release.js';

let app: Application;

beforeAll(async () => {
  app = await startApplication();
  return app.close;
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
    const documented = await app.routes();
    expect(routes.filter((name) => !documented.includes(name))).toEqual([]);
  });

  it('has every metric with its type and labels', async () => {
    const metrics = await app.metrics();
    for (const { name, type, labels } of release.json<ReleasedMetric[]>('metrics.json')) {
      expect(metrics.find((metric) => metric.name === name)).toEqual({
        name,
        type,
        labels: expect.arrayContaining([...labels]),
      });
    }
  });
});

/** Whether a handler exists for the route. It may still reject the empty request. */
async function isRouted(route: string): Promise<boolean> {
  const [method, path] = route.split(' ') as [string, string];
  const response = await fetch(app.api + path.replace('{id}', 'a-1'), {
    method,
    headers: { 'content-type': 'application/json', 'x-holdfast-request': '1' },
    body: method === 'POST' ? '{}' : null,
  });
  if (response.status === 404) return (await response.json()).code !== 'ROUTE_NOT_FOUND';
  await response.body?.cancel();
  return response.status < 500;
}
