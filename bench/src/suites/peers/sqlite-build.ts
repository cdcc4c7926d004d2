import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

const PACKAGE = 'better-sqlite3';
const bench = fileURLToPath(new URL('../../../', import.meta.url));
const LOADS = 'new (require(process.argv[1]))(":memory:").close()';

export interface SqliteBuild {
  /** The path to require. */
  readonly place?: string;
  readonly reason?: string;
}

/**
 * Finds a better-sqlite3 build for the given Node binary. Each major Node version needs its own build of the addon, so
 * npm builds one in a cache folder on first use. The workspace install skips the build, as only this suite needs it.
 */
export function sqliteFor(node: string): SqliteBuild {
  const installed = join(bench, 'node_modules', PACKAGE);
  if (loads(node, installed)) return { place: installed };
  const { optionalDependencies } = JSON.parse(readFileSync(join(bench, 'package.json'), 'utf8'));
  const version: string = optionalDependencies[PACKAGE];
  const abi = execFileSync(node, ['-p', 'process.versions.modules'], { encoding: 'utf8' }).trim();
  const prefix = join(bench, 'node_modules', '.cache', `${PACKAGE}-${version}-abi${abi}`);
  const place = join(prefix, 'node_modules', PACKAGE);
  if (loads(node, place)) return { place };
  try {
    install(node, prefix, `${PACKAGE}@${version}`);
  } catch (error) {
    return { reason: `${PACKAGE} ${version} could not be built for this Node: ${lastLine(error)}` };
  }
  return loads(node, place) ? { place } : { reason: `${PACKAGE} ${version} does not load in this Node.` };
}

function loads(node: string, place: string): boolean {
  try {
    execFileSync(node, ['-e', LOADS, place], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

/** npm runs install scripts with the first `node` in PATH. Most installations keep the headers next to the binary. */
function install(node: string, prefix: string, what: string): void {
  process.stderr.write(`Building ${what} for ${node}\n`);
  mkdirSync(prefix, { recursive: true });
  const root = dirname(dirname(node));
  const headers = existsSync(join(root, 'include/node/node.h')) ? { npm_config_nodedir: root } : {};
  const env = { ...process.env, ...headers, PATH: [dirname(node), process.env.PATH].join(delimiter) };
  execFileSync('npm', ['install', '--prefix', prefix, '--no-audit', '--no-fund', what], {
    cwd: prefix,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

function lastLine(error: unknown): string {
  const { stderr } = error as { stderr?: string };
  const lines = (stderr ?? String(error)).split('\n').filter((line) => /\S/.test(line) && !/complete log/.test(line));
  return lines.at(-1) ?? 'npm gave no reason';
}
