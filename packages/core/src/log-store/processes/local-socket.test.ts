import { once } from 'node:events';
import { existsSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { removeAddress } from './local-socket.js';

it('removes an old socket without disturbing the resolution of linked modules', async () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'holdfast-socket-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const server = createServer().listen(join(folder, 'socket'));
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const [module, link] = [join(folder, 'module.js'), join(folder, 'link.js')];
  writeFileSync(module, '');
  symlinkSync(module, link);
  const { resolve } = createRequire(import.meta.url);
  // The fault needs folders that Node has already cached.
  resolve(module);

  removeAddress(folder);

  expect(resolve(link)).toBe(module);
  expect(existsSync(join(folder, 'socket'))).toBe(false);
  expect(() => removeAddress(folder)).not.toThrow();
});
