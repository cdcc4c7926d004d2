import { fileURLToPath } from 'node:url';
import { InvalidArgumentError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { checkedSqlConnection } from '../../store-options.js';
import { TlsRequest } from './tls-request.js';

const BASE = 'db://app:secret@/app';
const FILE = encodeURIComponent(fileURLToPath(import.meta.url));

function request(query: string, ssl?: unknown, connection = {}): TlsRequest {
  return new TlsRequest({ url: `${BASE}?${query}`, connection, ssl }, {});
}

it.for([
  ['ssl-mode=REQUIRED', 'none'],
  ['ssl_mode=required', 'none'],
  ['useSSL=true&requireSSL=true', 'none'],
  ['tls=skip-verify', 'none'],
  ['ssl={"rejectUnauthorized":false}', 'none'],
  [`ssl-mode=REQUIRED&ssl-ca=${FILE}`, 'ca'],
  [`useSSL=true&verifyServerCertificate=true&sslca=${FILE}`, 'ca'],
  ['ssl-mode=VERIFY_CA', 'full'],
  ['sslMode=VERIFY_IDENTITY', 'full'],
  ['sslaccept=strict', 'full'],
  ['ssl', 'full'],
  ['sslmode=no-verify&ssl_verify_identity=true', 'full'],
  ['charset=utf8mb4?sslmode=verify-full', 'full'],
] as const)('?%s requires TLS with verification %s', ([query, verification]) => {
  const tls = request(query);
  expect([tls.encryption, tls.options(false).verification]).toEqual(['required', verification]);
  expect(tls.url).not.toMatch(/ssl|tls/i);
});

it('leaves other parameters and options unchanged', () => {
  const tls = request('options=-c%20a%3Db&sslmode=require&accessLevel=a?b', undefined, { port: 1, sslmode: 'require' });
  expect(tls.url).toBe(`${BASE}?options=-c%20a%3Db&accessLevel=a?b`);
  expect(tls.connection).toEqual({ port: 1 });
});

it.for([
  ['', undefined, undefined],
  ['', false, 'off'],
  ['useSSL=false&verifyServerCertificate=false', undefined, 'off'],
  [`sslmode=disable&sslrootcert=${FILE}`, undefined, 'off'],
  ['ssl-mode=PREFERRED', undefined, 'preferred'],
  ['ssl-mode=PREFERRED', {}, 'required'],
  ['sslmode=require', false, 'required'],
] as const)('?%s with ssl: %j sets encryption to %s', ([query, ssl, encryption]) => {
  expect(request(query, ssl).encryption).toBe(encryption);
});

it('verifies against a CA from the options even if the URL does not ask for it', () => {
  for (const query of ['sslmode=no-verify', 'ssl={"rejectUnauthorized":false}']) {
    expect(request(query, { ca: 'pem' }).options(false)).toEqual({ ssl: { ca: 'pem' } });
  }
});

it.each([
  ['true', true],
  ['false', false],
  ['', ''],
])('reads rejectUnauthorized: %j as %j', (given, read) => {
  expect(request('', { rejectUnauthorized: given }).options(false).ssl.rejectUnauthorized).toBe(read);
});

it('keeps a key that pg has made non-enumerable', () => {
  const ssl = Object.defineProperty({ cert: 'cert', key: 'key' }, 'key', { enumerable: false });
  expect(request('', ssl).options(true).ssl).toEqual({ cert: 'cert', key: 'key' });
});

it.for([
  ['sslmode=requir', /sslmode must be disable, prefer.* received 'requir'/],
  ['sslmode=constructor', /sslmode must be .* received 'constructor'/],
  ['sslidentity=client.p12', /'sslidentity'.*ssl option/],
  ['enabledTLSProtocols=TLSv1.3', /'enabledTLSProtocols'/],
  ['a=1&amp;sslmode=require', /'amp;sslmode'/],
  ['ssl={passphrase:secret}', /not valid JSON/],
  ['sslmode=disable&ssl=true', /turned off by sslmode in the URL and requested by ssl in the URL/],
  ['sslrootcert=missing.pem', /sslrootcert in the URL must be .* received 'missing.pem'.*ENOENT/],
] as const)('rejects ?%s', ([query, message]) => {
  const read = () => request(query).options(true);
  expect(read).toThrow(InvalidArgumentError);
  expect(read).toThrow(message);
  expect(read).not.toThrow(/secret/);
});

it('rejects an ssl option that the URL turns off, or that a provided pool would ignore', () => {
  expect(() => request('sslmode=disable', { ca: 'pem' })).toThrow(/requested by the option ssl/);
  expect(() => checkedSqlConnection({ pool: {}, ssl: true })).toThrow(/cannot be combined with pool/);
});
