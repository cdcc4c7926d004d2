import { EventEmitter } from 'node:events';
import type { RenewalModule } from '@holdfast/contract/internal';
import { type SqlConnectionOptions, type TlsParameters, TlsRequest } from '@holdfast/sql-store';
import pg from 'pg';
import { type RenewalData, skipHostCheck } from './renew-leases.js';

const PARAMETERS: TlsParameters = {
  uselibpqcompat: { true: {}, false: {} },
  sslnegotiation: { postgres: {}, direct: { encryption: 'required' } },
  channelbinding: { disable: {}, prefer: {}, require: { encryption: 'required' } },
  // Node.js always sends the host name and never compresses.
  sslsni: { 0: {}, 1: {} },
  sslcompression: { 0: {}, 1: {} },
};

/**
 * Returns a function that builds the `pg` options. It reads the certificate files on each call, so that new connections
 * use renewed certificates.
 * @throws InvalidArgumentError
 */
export function poolConfig(options: SqlConnectionOptions<unknown>): () => pg.ClientConfig {
  const { connectionString = options.connectionString, ...connection }: pg.ClientConfig = options.connection ?? {};
  const tls = new TlsRequest({ url: connectionString, connection, ssl: options.ssl }, { parameters: PARAMETERS });
  const config = { ...tls.connection, ...(tls.url === undefined ? {} : { connectionString: tls.url }) };
  return () => ({ ...config, ...tlsConfig(tls) });
}

/** What a `pg.Pool` connects with. A wrapper may have none of it. */
interface PoolSettings {
  readonly options?: pg.PoolConfig;
  /** It can belong to another copy of `pg`. */
  readonly Client?: new (
    config: pg.ClientConfig,
  ) => object;
  readonly totalCount?: number;
}

/** Returns a function that describes how a thread connects like the application's pool, if it can. */
export function poolRenewal(pool: PoolSettings, schema: string): () => RenewalModule | undefined {
  let hasConnected = false;
  return () => {
    const { options = {}, Client, totalCount } = pool;
    // Without an address, `pg` uses its defaults. They are right only for a pool that opens its own connections.
    hasConnected ||= Client !== undefined && Boolean(totalCount);
    const hasAddress = options.connectionString || (options.host && options.database);
    return hasAddress || hasConnected ? renewalModule(options, schema, Client) : undefined;
  };
}

/** Returns `undefined` if a custom stream or a subclass of the driver's client decides how to connect. */
export function renewalModule(
  options: pg.PoolConfig,
  schema: string,
  Client: PoolSettings['Client'] = options.Client ?? pg.Client,
): RenewalModule | undefined {
  // A tracer may have replaced `pg.Client` itself with a subclass.
  const isCustom = Client !== pg.Client && Object.getPrototypeOf(Client.prototype) !== EventEmitter.prototype;
  if (options.stream || isCustom) return undefined;
  // A client applies the environment and `pg.defaults`, and omits functions such as `types`. It does not connect yet.
  const { connectionParameters: resolved }: { connectionParameters?: pg.ClientConfig } = new Client(options);
  if (resolved === undefined) return undefined;
  // `pg` hides the password and the key from a spread.
  const { password, ssl, application_name = 'holdfast' } = resolved;
  const tls = ssl && typeof ssl === 'object' ? { ...ssl, key: ssl.key } : undefined;
  const skipsHostCheck = tls?.checkServerIdentity === skipHostCheck;
  if (skipsHostCheck) delete tls.checkServerIdentity;
  const { enableChannelBinding, scramMaxIterations } = options as pg.PoolConfig & { scramMaxIterations?: number };
  const authentication = { password, enableChannelBinding, scramMaxIterations };
  const config = { ...resolved, ...authentication, ssl: tls ?? Boolean(ssl), application_name };
  const data: RenewalData = { schema, config, skipsHostCheck };
  // The path is the same from the source, the build and the CommonJS bundle.
  return { base: import.meta.url, path: '../../dist/connection/renew-leases.js', data };
}

function tlsConfig(tls: TlsRequest): pg.ClientConfig {
  // Leaves PGSSLMODE in effect.
  if (tls.encryption === undefined) return {};
  if (tls.encryption === 'off') return { ssl: false };
  const { parameters } = tls;
  const { ssl, verification } = tls.options(parameters.get('uselibpqcompat') !== 'true');
  return {
    ssl: verification === 'ca' ? { checkServerIdentity: skipHostCheck, ...ssl } : ssl,
    ...(parameters.get('sslnegotiation') === 'direct' ? { sslnegotiation: 'direct' } : {}),
    ...((parameters.get('channelbinding') ?? 'disable') === 'disable' ? {} : { enableChannelBinding: true }),
  };
}
