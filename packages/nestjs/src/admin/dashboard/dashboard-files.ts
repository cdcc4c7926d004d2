import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, extname, isAbsolute, join, relative, sep } from 'node:path';

/** A dashboard file with its response headers. */
export interface DashboardFile {
  readonly bytes: Buffer;
  readonly type: string;
  readonly etag: string;
  readonly cacheControl: string;
  readonly encoding?: string;
}

const TYPES: Readonly<Record<string, string>> = {
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
};

/** The precompressed copies of a file, smallest first. Browsers accept Brotli only over HTTPS and from localhost. */
const ENCODINGS = [
  { encoding: 'br', suffix: '.br' },
  { encoding: 'gzip', suffix: '.gz' },
];

/** The folder of build outputs whose names contain a content hash. */
export const HASHED_FILES = 'assets/';
const INDEX = 'index.html';

/**
 * The built dashboard, held in memory by relative file name. Requests only look up keys of this map, so no part of a
 * URL is ever used as a disk path.
 */
export class DashboardFiles {
  readonly #files: ReadonlyMap<string, DashboardFile>;
  /** The HTML page for all dashboard routes. `undefined` if the dashboard is not built. */
  readonly index: string | undefined;

  constructor(files: ReadonlyMap<string, Buffer>) {
    this.index = files.get(INDEX)?.toString('utf8');
    this.#files = new Map(
      [...files].filter(([name]) => name !== INDEX).map(([name, bytes]) => [name, describeFile(name, bytes)]),
    );
  }

  file(name: string, acceptEncoding = ''): DashboardFile | undefined {
    const plain = this.#files.get(name);
    if (plain === undefined) return undefined;
    const accepted = acceptedEncodings(acceptEncoding);
    for (const { encoding, suffix } of ENCODINGS) {
      const copy = this.#files.get(name + suffix);
      if (copy !== undefined && accepted.includes(encoding)) return { ...copy, type: plain.type, encoding };
    }
    return plain;
  }

  /** Reads all regular files under a directory. A missing directory gives an empty set. */
  static async read(directory: string): Promise<DashboardFiles> {
    const entries = await readdir(directory, { recursive: true, withFileTypes: true }).catch((error: unknown) => {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
      throw error;
    });
    const files = new Map<string, Buffer>();
    for (const entry of entries) {
      if (!entry.isFile()) continue;
      const path = join(entry.parentPath, entry.name);
      files.set(relative(directory, path).split(sep).join('/'), await readFile(path));
    }
    return new DashboardFiles(files);
  }

  /** Reads the build of the package @holdfast/dashboard. */
  static readInstalled(): Promise<DashboardFiles> {
    return DashboardFiles.read(join(dashboardPackage(), 'dist'));
  }
}

function acceptedEncodings(header: string): string[] {
  return header
    .toLowerCase()
    .split(',')
    .flatMap((item) => {
      const [name = '', weight = '1'] = item.replaceAll(' ', '').split(';q=');
      return Number(weight) > 0 ? [name] : [];
    });
}

function dashboardPackage(): string {
  try {
    const manifest = createRequire(import.meta.url).resolve('@holdfast/dashboard/package.json');
    // Webpack replaces that call with a module id.
    if (!isAbsolute(manifest)) throw new Error(`${manifest} is not an absolute path.`);
    return dirname(manifest);
  } catch (cause) {
    throw new Error(
      'HoldfastAdminModule cannot find the package @holdfast/dashboard, probably because @holdfast/nestjs was ' +
        'bundled. It reads the dashboard from disk, so it does not support bundling. Mark "@holdfast/*" as external ' +
        'in your bundler and deploy node_modules with the bundle.',
      { cause },
    );
  }
}

function describeFile(name: string, bytes: Buffer): DashboardFile {
  return {
    bytes,
    type: TYPES[extname(name)] ?? 'application/octet-stream',
    etag: `"${createHash('sha256').update(bytes).digest('base64url')}"`,
    // Private, so that a shared cache cannot serve the files to unauthorized users.
    cacheControl: name.startsWith(HASHED_FILES) ? 'private, max-age=31536000, immutable' : 'private, no-cache',
  };
}
