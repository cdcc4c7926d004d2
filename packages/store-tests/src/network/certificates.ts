import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

export const NO_OPENSSL = 'openssl is not installed';

export function hasOpenssl(): boolean {
  return spawnSync('openssl', ['version']).status === 0;
}

/** Writes a self-signed certificate for `host` as `<name>.crt`, and its key as `<name>.key`. */
export function writeCertificate(directory: string, name: string, host: string): { cert: string; key: string } {
  const files = { cert: join(directory, `${name}.crt`), key: join(directory, `${name}.key`) };
  const request = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${host} -addext subjectAltName=DNS:${host}`;
  const { status, stderr } = spawnSync('openssl', [...request.split(' '), '-keyout', files.key, '-out', files.cert]);
  if (status !== 0) throw new Error(`openssl failed: ${stderr}`);
  return files;
}
