import type { RenewalModule } from '@holdfast/contract/internal';
import { type SqlConnectionOptions, type TlsParameters, TlsRequest } from '@holdfast/sql-store';
import type pg from 'pg';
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

export function renewalModule(config: pg.ClientConfig, schema: string): RenewalModule {
  const { checkServerIdentity, ...ssl } = typeof config.ssl === 'object' ? config.ssl : {};
  const skipsHostCheck = checkServerIdentity === skipHostCheck;
  const data: RenewalData = { schema, config: skipsHostCheck ? { ...config, ssl } : config, skipsHostCheck };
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
