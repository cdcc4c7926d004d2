import { expect, it } from 'vitest';
import { poolConfig } from './pool-config.js';

it.for(['192.0.2.1', '[2001:db8::1]'])('rejects verifying the identity of %s, which mysql2 cannot do', (host) => {
  const config = (mode: string) =>
    poolConfig({ connectionString: `mysql://app@${host}/app?ssl-mode=${mode}`, ssl: { ca: 'pem' } });
  expect(() => config('VERIFY_IDENTITY')).toThrow(/must be a host name/);
  expect(config('VERIFY_CA').options.ssl).toEqual({ ca: 'pem', rejectUnauthorized: true });
});
