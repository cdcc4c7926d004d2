// Installs and builds the workspace.
import { localCommand, pnpmCommand, readCommand, runCommand } from './command.mjs';

/**
 * Installs exactly what the lockfile specifies. The lockfile is trusted, because verifying it queries the registry for
 * every package. As a result, this works offline once node_modules is up to date.
 *
 * @param {import('./command.mjs').Execute} [execute]
 */
export function install(execute = runCommand) {
  return execute(pnpmCommand(['install', '--frozen-lockfile', '--trust-lockfile', '--prefer-offline']));
}

/**
 * Builds the packages that have changed, in dependency order.
 *
 * @param {readonly string[]} options Options for Turbo.
 * @param {import('./command.mjs').Execute} [execute]
 */
export function build(options, execute = runCommand) {
  const quietly = ['--continue=dependencies-successful', '--output-logs=errors-only'];
  return execute(localCommand('turbo', ['run', 'build', ...quietly, ...options]));
}

/**
 * Installs the workspace, and builds these packages and their dependencies.
 *
 * @param {readonly import('./published-packages.mjs').Package[]} packages
 */
export async function buildPackages(packages) {
  return (await install()) || build(packages.map(({ manifest }) => `--filter=${manifest.name}`));
}

/**
 * Installs test-only packages from a folder with its own lockfile, so that builds and the demo do not wait for them.
 * Install scripts do not run.
 *
 * @param {string} folder Relative to the repository root.
 * @param {object} [options]
 * @param {number} [options.silenceMs] The timeout for a registry request.
 * @param {Readonly<Record<string, string>>} [options.env] Additional pnpm settings.
 * @returns {Promise<string | undefined>} The reason, if the installation failed.
 */
export async function installOptional(folder, { silenceMs = 10_000, env = {} } = {}) {
  const options = ['--frozen-lockfile', '--trust-lockfile', '--prefer-offline', '--ignore-scripts'];
  // By default pnpm retries for minutes. It reads these settings only from the environment, not from options.
  const retrySettings = {
    pnpm_config_fetch_timeout: `${silenceMs}`,
    pnpm_config_fetch_retries: '1',
    pnpm_config_fetch_retry_mintimeout: '1000',
  };
  const { code, output } = await readCommand({
    ...pnpmCommand(['--dir', folder, 'install', '--ignore-workspace', ...options]),
    env: { ...retrySettings, ...env },
  });
  if (code === 0) return undefined;
  const errorLine = output.split('\n').find((line) => /ERR|error/i.test(line)) ?? output.trim();
  return `cannot install the packages in ${folder} (${errorLine.trim()})`;
}
