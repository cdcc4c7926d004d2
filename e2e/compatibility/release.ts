import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';

export const RELEASES_FOLDER = resolve(process.env.HOLDFAST_TEST_RELEASES ?? join(import.meta.dirname, 'releases'));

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
}

/** Oldest first. */
export const RELEASES: readonly Release[] = readdirSync(RELEASES_FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => new Release(name))
  .sort((one, other) => one.writtenAtMs - other.writtenAtMs);
