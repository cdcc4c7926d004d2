import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { InvalidArgumentError } from '@holdfast/contract';
import { inWords, type RenewalModule } from '@holdfast/contract/internal';
import { type SqlConnectionOptions, TlsRequest, URL_HINT } from '@holdfast/sql-store';
import mysql from 'mysql2/promise';
import type { MysqlPool } from './pool.js';
import type { RenewalData } from './renew-leases.js';

export interface PoolConfig {
  readonly options: mysql.PoolOptions;
  /** `ssl-mode=PREFERRED`: falls back to plain text if the server has no TLS. */
  readonly isTlsOptional: boolean;
  /** Host, port and database, for messages. */
  readonly location: string;
}

const LOOPBACK = ['127.0.0.1', '::1'];
/** The options that a thread needs to connect. Others can be functions, or fields that the driver would warn about. */
const CONNECT_OPTIONS = new Set([
  ...['uri', 'host', 'port', 'socketPath', 'localAddress', 'database', 'ssl', 'flags', 'compress', 'connectAttributes'],
  ...['user', 'password', 'password1', 'password2', 'password3', 'passwordSha1', 'charset', 'charsetNumber'],
  ...['authPlugins', 'authSwitchHandler', 'insecureAuth', 'enableCleartextPlugin'],
  ...['allowPublicKeyRetrieval', 'serverPublicKey'],
]);

/**
 * Builds the `mysql2` options, with TLS in the only form that the driver understands.
 * @throws InvalidArgumentError
 */
export function poolConfig(given: SqlConnectionOptions<unknown>): PoolConfig {
  const { uri = given.connectionString, ...connection }: mysql.PoolOptions = given.connection ?? {};
  if (uri !== undefined && !URL.canParse(uri)) {
    throw new InvalidArgumentError(
      'connectionString',
      inWords('an invalid URL'),
      'a URL such as mysql://user@host/database',
      URL_HINT,
    );
  }
  const tls = new TlsRequest({ url: uri, connection, ssl: given.ssl }, { profile });
  const plain = withKeyRetrieval({ ...tls.connection, ...(tls.url === undefined ? {} : { uri: tls.url }) });
  const isPlain = tls.encryption === undefined || tls.encryption === 'off';
  return {
    options: isPlain ? plain : { ...plain, ssl: sslOf(tls, plain) },
    isTlsOptional: tls.encryption === 'preferred',
    location: locationOf(plain),
  };
}

/** Returns the options of a pool as the driver has parsed them, or `undefined` for a wrapper that hides them. */
export function optionsOf({ pool }: MysqlPool): mysql.PoolOptions | undefined {
  return (pool?.config as { connectionConfig?: mysql.PoolOptions } | undefined)?.connectionConfig;
}

/** Returns `undefined` if a custom stream decides how to connect. */
export function renewalModule(given: RenewalData): RenewalModule | undefined {
  if (given.options.stream) return undefined;
  const options = Object.fromEntries(Object.entries(given.options).filter(([name]) => CONNECT_OPTIONS.has(name)));
  const data: RenewalData = { ...given, options: withKeyRetrieval(options) };
  // The path is the same from the source, the build and the CommonJS bundle.
  return { base: import.meta.url, path: '../../dist/connection/renew-leases.js', data };
}

/**
 * Without TLS, MySQL 8 needs the password to be encrypted with the server's key, but only in a user's first login after
 * each restart. With the driver's default, which is not to ask for that key, a store could work for months and then be
 * unable to reconnect. As with TLS that verifies nothing, an impostor of the server can learn the password.
 */
function withKeyRetrieval(options: mysql.PoolOptions): mysql.PoolOptions {
  const isInUrl = URL.parse(options.uri ?? '')?.searchParams.has('allowPublicKeyRetrieval');
  return isInUrl ? options : { ...options, allowPublicKeyRetrieval: options.allowPublicKeyRetrieval ?? true };
}

function sslOf(tls: TlsRequest, { uri, host }: mysql.PoolOptions): mysql.SslOptions {
  const { ssl, verification } = tls.options(false);
  if (verification !== 'full') return ssl as mysql.SslOptions;
  const address = host ?? (uri === undefined ? '' : new URL(uri).hostname.replace(/^\[|\]$/g, ''));
  // For any IP address, mysql2 checks the certificate against the name `localhost`.
  if (isIP(address) !== 0 && !LOOPBACK.includes(address)) {
    const hint =
      'mysql2 cannot verify a certificate against an IP address. Alternatively, use ssl-mode=VERIFY_CA with ssl-ca.';
    throw new InvalidArgumentError('The host', address, 'a host name', hint);
  }
  return { ...(ssl as mysql.SslOptions), verifyIdentity: true };
}

/** `mysql2` has one profile, and expands it when a pool is created. A pool opens no connection until it is used. */
function profile(name: string): ConnectionOptions | undefined {
  if (name !== 'Amazon RDS') return undefined;
  return optionsOf(mysql.createPool({ ssl: name }))?.ssl as ConnectionOptions | undefined;
}

function locationOf({ uri, host = '127.0.0.1', port = 3306, database = '', socketPath }: mysql.PoolOptions): string {
  if (uri === undefined) return socketPath ?? `${host}:${port}/${database}`;
  const url = new URL(uri);
  return `${url.hostname}:${url.port || 3306}${url.pathname || '/'}`;
}
