import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { installOptional } from '../../scripts/workspace.mjs';

const LOCKFILE = `lockfileVersion: '9.0'
importers:
  .:
    dependencies:
      nowhere:
        specifier: 1.0.0
        version: 1.0.0
packages:
  nowhere@1.0.0:
    resolution: {integrity: sha512-${'A'.repeat(86)}==}
snapshots:
  nowhere@1.0.0: {}
`;

/** Creates a project whose only dependency is not cached. */
function folderToInstall(): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-aside-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const manifest = { name: 'aside', private: true, dependencies: { nowhere: '1.0.0' } };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  writeFileSync(join(folder, 'pnpm-lock.yaml'), LOCKFILE);
  return folder;
}

/** A registry that accepts requests and never responds. */
async function silentRegistry(): Promise<{ readonly url: string; readonly requests: readonly (string | undefined)[] }> {
  const requests: (string | undefined)[] = [];
  const server = createServer(({ url }) => void requests.push(url));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, requests };
}

// With its default settings, pnpm would exceed this test's timeout.
it('gives up on an unresponsive registry after one retry', { timeout: 60_000 }, async () => {
  const folder = folderToInstall();
  const registry = await silentRegistry();
  const env = { pnpm_config_registry: registry.url, pnpm_config_store_dir: join(folder, 'store') };
  const failure = await installOptional(folder, { silenceMs: 500, env });
  expect(failure).toContain(`cannot install the packages in ${folder}`);
  expect(failure).toContain('operation timed out');
  // In each of the two tries, pnpm sends a request that times out three times.
  expect(registry.requests).toEqual(Array(2 * 3).fill('/nowhere/-/nowhere-1.0.0.tgz'));
});
