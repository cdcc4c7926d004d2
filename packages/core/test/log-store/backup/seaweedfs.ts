import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { expect, onTestFinished, vi } from 'vitest';

export const KEYS = { accessKeyId: 'dummy', secretAccessKey: 'swordfish' };

/** Starts an S3 server on loopback, with the bucket `backups`. */
export async function startSeaweedfs(program: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'holdfast-s3-'));
  const credentials = [{ accessKey: KEYS.accessKeyId, secretKey: KEYS.secretAccessKey }];
  writeFileSync(
    join(cwd, 's3.json'),
    JSON.stringify({ identities: [{ name: 'test', credentials, actions: ['Admin'] }] }),
  );
  // Each service also uses its port plus 10,000. All are below the ports that the system hands out.
  const port = randomInt(12_000, 20_000);
  const flags = `server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.port=${port + 1}
    -volume.port=${port + 2} -filer.port=${port + 3} -s3 -s3.port=${port} -s3.port.iceberg=0 -s3.config=s3.json
    -filer.localSocket=filer.sock -s3.localSocket=s3.sock -master.volumeSizeLimitMB=512 -volume.max=30`;
  const server = spawn(program, flags.split(/\s+/), { cwd, stdio: 'ignore' });
  const exited = once(server, 'exit');
  async function stop() {
    server.kill('SIGKILL');
    await exited;
    rmSync(cwd, { recursive: true });
  }
  const client = new AwsClient({ ...KEYS, service: 's3', retries: 0 });
  const put = (path: string, body = '') => client.fetch(`http://127.0.0.1:${port}/${path}`, { method: 'PUT', body });
  async function isWritable() {
    await put('backups');
    // The first object makes the server add volumes, and the second one waits for them, for up to 15 s.
    for (const name of ['first', 'second']) expect((await put(`backups/${name}`, 'x')).ok).toBe(true);
  }
  await vi
    .waitFor(isWritable, { timeout: 90_000, interval: 250 })
    .catch((error) => stop().then(() => Promise.reject(error)));
  return { port, stop };
}

/**
 * Returns the endpoint of a proxy for one test.
 * @param faultFor returns a status to respond with, 'lost' to drop the response, 'hang', or nothing
 */
export async function faultyProxy(port: number, faultFor): Promise<string> {
  const proxy = createServer((incoming, outgoing) => {
    const fault = faultFor(incoming);
    if (fault === 'hang') return;
    if (typeof fault === 'number') return void outgoing.writeHead(fault).end();
    const { method, url: path, headers } = incoming;
    const forwarded = request({ host: '127.0.0.1', port, method, path, headers }, (response) => {
      if (fault === 'lost') response.resume().on('end', () => outgoing.destroy());
      else response.pipe(outgoing.writeHead(response.statusCode, response.headers));
    });
    incoming.on('error', () => forwarded.destroy()).pipe(forwarded.on('error', () => outgoing.destroy()));
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => proxy.close().closeAllConnections());
  return `http://127.0.0.1:${proxy.address().port}`;
}
