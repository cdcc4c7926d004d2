import mysql from 'mysql2/promise';
import { expect, it } from 'vitest';
import { optionsOf, poolConfig, renewalModule } from './pool-config.js';

it.for(['192.0.2.1', '[2001:db8::1]'])('rejects verifying the identity of %s, which mysql2 cannot do', (host) => {
  const config = (mode: string) =>
    poolConfig({ connectionString: `mysql://app@${host}/app?ssl-mode=${mode}`, ssl: { ca: 'pem' } });
  expect(() => config('VERIFY_IDENTITY')).toThrow(/must be a host name/);
  expect(config('VERIFY_CA').options.ssl).toEqual({ ca: 'pem', rejectUnauthorized: true });
});

it.for([
  [{ connectionString: 'mysql://app:secret@db/app' }, true],
  [{ connection: { host: 'db', allowPublicKeyRetrieval: undefined } }, true],
  [{ connectionString: 'mysql://app:secret@db/app?allowPublicKeyRetrieval=false' }, false],
  [{ connection: { host: 'db', allowPublicKeyRetrieval: false, serverPublicKey: 'pem' } }, false],
])('with %j, asks MySQL 8 for its key: %s', ([given, allowPublicKeyRetrieval]) => {
  const config = poolConfig(given);
  const { serverPublicKey } = given.connection ?? {};
  for (const { options } of [config, renewalModule(config).data]) {
    expect(optionsOf(mysql.createPool(options))).toMatchObject({ allowPublicKeyRetrieval, serverPublicKey });
  }
});

it("lets the renewal thread ask for the key if the application's pool has a driver that always does", () => {
  expect(renewalModule({ options: { host: 'db' } }).data.options).toEqual({
    host: 'db',
    allowPublicKeyRetrieval: true,
  });
});
