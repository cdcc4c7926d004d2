import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const BLOCK = 512;
const SIZE_AT = 124;
const TYPE_AT = 156;

export interface TarballSize {
  /** The download size. */
  readonly packedBytes: number;
  /** The total size of the extracted files. */
  readonly unpackedBytes: number;
}

/**
 * A tar archive has a 512-byte header per file, with the size in octal, followed by the content padded to 512 bytes.
 */
export function tarballSize(file: string): TarballSize {
  const packed = readFileSync(file);
  const tar = gunzipSync(packed);
  let unpackedBytes = 0;
  for (let at = 0; at + BLOCK <= tar.length && tar[at] !== 0; ) {
    const bytes = Number.parseInt(tar.toString('latin1', at + SIZE_AT, at + SIZE_AT + 12), 8);
    if (Number.isNaN(bytes)) throw new Error(`${file} has an invalid size field at offset ${at + SIZE_AT}`);
    const isFile = ['0', '\0'].includes(String.fromCharCode(tar[at + TYPE_AT] ?? 0));
    if (isFile) unpackedBytes += bytes;
    at += BLOCK * (1 + Math.ceil(bytes / BLOCK));
  }
  return { packedBytes: packed.length, unpackedBytes };
}
