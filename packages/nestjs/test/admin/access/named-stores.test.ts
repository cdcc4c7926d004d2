import { describe, expect, it } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { logStore } from '../../../src/connection/log-store.js';
import { HoldfastModule } from '../../../src/holdfast.module.js';
import { temporaryDirectory } from '../../temporary-directory.js';
import { PLATFORMS } from '../admin-app.js';
import { startRealApp } from '../real-app.js';

const BILLING = '../../stores/billing/api/v1';
const connections = ['default', 'billing'];
const billing = () => [
  HoldfastModule.forRoot({ connection: 'billing', store: logStore({ directory: temporaryDirectory() }) }),
  HoldfastModule.registerQueue({ connection: 'billing', name: 'invoices' }),
];

describe.each(PLATFORMS)('named stores on %s', (platform) => {
  it('serves no unlisted store, and names it only to admins', async () => {
    const user = { role: 'admin', actor: 'ada' };
    const { get } = await startRealApp(platform, { authorize: () => user }, billing());
    expect((await get('meta')).body.stores).toEqual([
      { name: 'default', current: true, href: './' },
      { name: 'billing', current: false },
    ]);
    expect((await get(`${BILLING}/overview`)).type).toBe('text/html');
    user.role = 'operator';
    expect((await get('meta')).text).not.toContain('billing');
  });

  it('keeps the roles, queues and audit trail of each store apart', async () => {
    const authorize = ({ connection }) => ({ role: connection === 'billing' ? 'admin' : 'viewer', actor: 'ada' });
    const { get, post } = await startRealApp(platform, { connections, authorize, allowEnqueue: true }, billing());
    const job = { queue: 'invoices', name: 'charge', payload: '{}' };
    await post('enqueue', job).expect(403);
    expect((await post(`${BILLING}/enqueue`, job)).ok).toBe(true);
    for (const route of ['overview', 'activity']) {
      expect((await get(`${BILLING}/${route}`)).text).toContain('invoices');
      expect((await get(route).expect(200)).text).not.toContain('invoices');
    }
  });
});

it('fails the boot if a listed store is not configured', async () => {
  await expect(startRealApp('express', { connections })).rejects.toThrow(/billing/);
});

it.each([[[]], [['a', 'A']], [['a/b']], [['..']], ['billing']])('rejects connections: %j', (given) => {
  expect(() => HoldfastAdminModule.forRoot({ path: '/admin', connections: given })).toThrow(/connections must be/);
});
