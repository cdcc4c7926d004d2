// Finds and runs the application's own package manager.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readCommand, runCommand, userCommand } from '../command.mjs';
import { readApplicationManifest } from './application.mjs';
import { InstallError } from './install-error.mjs';

/** The files that show which package manager a folder uses. */
const MARKERS = {
  npm: ['package-lock.json', 'npm-shrinkwrap.json'],
  pnpm: ['pnpm-lock.yaml', 'pnpm-workspace.yaml'],
  yarn: ['yarn.lock', '.yarnrc.yml'],
  bun: ['bun.lock', 'bun.lockb'],
};
const SUPPORTED = ['npm', 'pnpm', 'yarn'];

/**
 * The package manager of the application or of the workspace that contains it. The default is npm.
 *
 * @param {string} folder
 * @returns {string}
 */
export function packageManagerOf(folder) {
  const declared = readApplicationManifest(folder).packageManager;
  if (declared !== undefined) return declared.replace(/@.*/, '');
  const found = Object.entries(MARKERS)
    .filter(([, files]) => files.some((file) => existsSync(join(folder, file))))
    .map(([name]) => name);
  if (found.length > 1) {
    throw new InstallError(
      `${folder} has files of ${found.join(' and ')}. Delete the unused lockfile, or set "packageManager" in package.json.`,
    );
  }
  if (found[0] !== undefined) return found[0];
  const workspace = workspaceAbove(folder);
  return workspace === undefined ? 'npm' : packageManagerOf(workspace);
}

/**
 * The folder that has the application's lockfile: its own, or the root of its workspace.
 *
 * @param {string} folder
 */
export function lockfileFolderOf(folder) {
  const isStandalone = Object.values(MARKERS).some((files) => files.some((file) => existsSync(join(folder, file))));
  return isStandalone ? folder : (workspaceAbove(folder) ?? folder);
}

/**
 * @param {string} folder
 * @returns {string | undefined}
 */
function workspaceAbove(folder) {
  const parent = dirname(folder);
  if (parent === folder) return undefined;
  const isWorkspace = existsSync(join(parent, 'pnpm-workspace.yaml')) || readApplicationManifest(parent).workspaces;
  return isWorkspace ? parent : workspaceAbove(parent);
}

/**
 * @param {string} name
 * @param {string} folder
 * @throws {InstallError} unless the package manager is supported and runs in the folder
 */
export async function checkPackageManager(name, folder) {
  if (!SUPPORTED.includes(name)) {
    throw new InstallError(`${folder} uses ${name}, which is not supported. Use one of ${SUPPORTED.join(', ')}.`);
  }
  const { code, output } = await readCommand(userCommand(name, ['--version'], folder)).catch((error) => ({
    code: 1,
    output: String(error),
  }));
  if (code === 0) return;
  throw new InstallError(`${folder} uses ${name}, but \`${name} --version\` failed. Install it first.\n${output}`);
}

/**
 * @param {string} name
 * @param {string} folder
 */
export async function installDependencies(name, folder) {
  // In CI, pnpm and Yarn do not update the lockfile by default.
  const command = userCommand(name, name === 'pnpm' ? ['install', '--no-frozen-lockfile'] : ['install'], folder);
  const code = await runCommand({ ...command, env: { ...command.env, YARN_ENABLE_IMMUTABLE_INSTALLS: 'false' } });
  if (code === 0) return;
  throw new InstallError(
    `Holdfast was added to package.json, but \`${name} install\` failed in ${folder}. ` +
      'Fix the error above and run the command again.',
  );
}
