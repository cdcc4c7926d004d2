// npm run test:platform: installs the packed packages into a new application, and runs the smoke test there.
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { npmCommand, pnpmCommand, readCommand, runCommand } from '../../scripts/command.mjs';

// The space catches paths that are not quoted or not decoded.
const root = mkdtempSync(join(tmpdir(), 'holdfast platform-'));
const app = join(root, 'app');
try {
  await install();
  process.exitCode = await runCommand({
    file: process.execPath,
    args: ['--test-reporter=spec', join(app, 'smoke.mjs')],
  });
} finally {
  rmSync(root, { recursive: true, force: true, maxRetries: 5 });
}

async function install() {
  cpSync(join(import.meta.dirname, 'app'), app, { recursive: true });
  writeFileSync(join(app, 'package.json'), '{ "private": true }');
  await mustRun(pnpmCommand(['--filter-prod', 'holdfast...', 'pack', '--pack-destination', root]));
  const tarballs = readdirSync(root).filter((name) => name.endsWith('.tgz'));
  const options = ['--prefix', app, '--ignore-scripts', '--prefer-offline', '--no-audit'];
  await mustRun(npmCommand(['install', ...options, ...tarballs.map((name) => join(root, name))]));
}

/** @param {import('../../scripts/command.mjs').Command} command */
async function mustRun(command) {
  const { code, output } = await readCommand(command);
  if (code !== 0) throw new Error(`${command.file} ${command.args.join(' ')} exited with code ${code}:\n${output}`);
}
