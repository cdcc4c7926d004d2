import { appendFileSync, readFileSync } from 'node:fs';
import { delimiter, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readManifest } from '../../scripts/published-packages.mjs';
import { outputOf, runProgram } from './command.js';
import { ROOT } from './tarballs.js';

const README = readFileSync(join(ROOT, 'README.md'), 'utf8');
export const GUIDE = readFileSync(join(ROOT, 'docs', 'guides', 'nestjs.md'), 'utf8');

export const NPM = 'npm@12.2.3';
export const YARN = 'yarn@1.22.22';

export const ENVIRONMENT = {
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
  pnpm_config_prefer_offline: 'true',
  pnpm_config_strict_dep_builds: 'false',
  // The clone has the same sources as this checkout, so it can reuse the checkout's build.
  TURBO_CACHE_DIR: process.env.TURBO_CACHE_DIR ?? join(ROOT, '.turbo', 'cache'),
};
export const INSTALL_TIMEOUT_MS = 480_000;

/** A project outside the workspace, into which Holdfast is installed as the manual says. */
export class UserProject {
  constructor(readonly folder: string) {}

  /** Installs a package manager that later commands use instead of the machine's. */
  async useTool(specifier: string): Promise<void> {
    await this.shell(`npm install --global --prefix .. ${specifier}`);
  }

  /** Installs from the clone's git URL, with the setting that the guide gives for npm 12. */
  async installFromGit(clone: string, otherPackages = ''): Promise<void> {
    this.configure(GUIDE.match(/`(allow-git=\w+)`/)![1]!);
    await this.shell(`npm install ${otherPackages} git+${pathToFileURL(clone)}`);
  }

  /** Runs the README's installation command in the clone. */
  installFrom(clone: string, options = ''): Promise<string> {
    const command = readmeCommand('npm run install-into').replace('../my-app', relative(clone, this.folder));
    return this.shell(`${command} ${options}`, clone);
  }

  /** Adds a line to the application's .npmrc. */
  configure(setting: string): void {
    appendFileSync(join(this.folder, '.npmrc'), `${setting}\n`);
  }

  /** Runs a command line in the application and returns its output. Fails the test unless it exits with 0. */
  async shell(command: string, cwd = this.folder): Promise<string> {
    const PATH = [join(this.folder, '..', 'bin'), process.env.PATH, join(ROOT, 'node_modules', '.bin')].join(delimiter);
    // Vitest's launcher points NODE_PATH at the workspace's packages.
    const options = { cwd, env: { ...ENVIRONMENT, PATH, NODE_PATH: '' }, timeoutMs: INSTALL_TIMEOUT_MS };
    return outputOf(await runProgram('sh', ['-c', command], options));
  }
}

/** The first line of the README that starts with `start`. */
export function readmeCommand(start: string): string {
  const line = README.split('\n').find((text) => text.startsWith(start));
  if (line === undefined) throw new Error(`README.md has no command that starts with "${start}".`);
  return line.replace(/ +#.*/, '');
}

/** The arguments that install these packages in the versions that the end-to-end tests use. */
export function pinned(...names: string[]): string {
  return names.map((name) => `${name}@${readManifest(join(ROOT, 'e2e', 'node_modules', name)).version}`).join(' ');
}
