import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';

export const RELEASES_FOLDER = resolve(process.env.HOLDFAST_TEST_RELEASES ?? join(import.meta.dirname, 'releases'));

/** An item of errors.json. */
export interface ReleasedError {
  readonly code: string;
  readonly from: string;
  readonly name: string;
  readonly args: readonly unknown[];
}

/** An item of metrics.json. */
export interface ReleasedMetric {
  readonly name: string;
  readonly type: string;
  readonly labels: readonly string[];
}

/** The files recorded from one release. README.md describes them. */
export class Release {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  get writtenAtMs(): number {
    return this.json<{ writtenAtMs: number }>('log.expected.json').writtenAtMs;
  }

  /** The contents of a file, decompressed. */
  bytes(file: string): Buffer {
    const bytes = readFileSync(join(RELEASES_FOLDER, this.name, file));
    return file.endsWith('.gz') ? gunzipSync(bytes) : bytes;
  }

  text(file: string): string {
    return this.bytes(file).toString('utf8');
  }

  json<Contents>(file: string): Contents {
    return JSON.parse(this.text(file));
  }

  /** Whether the expected data has this section. */
  has(section: string): boolean {
    return section in this.json<object>('log.expected.json');
  }

  /** The lists in api.json whose keys start with `kind`, each with the rest of its key. */
  names(kind: 'package' | 'exports' | 'types' | 'members' | 'admin routes' | 'cli'): [string, string[]][] {
    return Object.entries(this.json<Record<string, string[]>>('api.json'))
      .filter(([key]) => key.startsWith(kind))
      .map(([key, names]) => [key.slice(kind.length).trim(), names]);
  }
}

/** A package's entry points and commands, in the notation of api.json. */
export function entryPointsOf({ exports = {}, bin = {} }: { exports?: object; bin?: object }): string[] {
  return [...Object.keys(exports), ...Object.keys(bin).map((command) => `bin ${command}`)];
}

/** Oldest first. */
export const RELEASES: readonly Release[] = readdirSync(RELEASES_FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => new Release(name))
  .sort((one, other) => one.writtenAtMs - other.writtenAtMs);
