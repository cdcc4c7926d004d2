import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const FOLDER = new URL('./releases/', import.meta.url);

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
    const bytes = readFileSync(new URL(`${this.name}/${file}`, FOLDER));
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

/** Oldest first. */
export const RELEASES: readonly Release[] = readdirSync(FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => new Release(name))
  .sort((one, other) => one.writtenAtMs - other.writtenAtMs);
