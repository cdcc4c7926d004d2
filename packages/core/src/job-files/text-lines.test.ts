import { describe, expect, it } from 'vitest';
import { textLines } from './text-lines.js';

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

describe.each<[string, (bytes: Buffer) => Uint8Array[]]>([
  ['in one chunk', (bytes) => [bytes]],
  ['byte by byte', (bytes) => [...bytes].map((byte) => Uint8Array.of(byte))],
])('a file that arrives %s', (_, chunksOf) => {
  const linesOf = (bytes: Buffer) => Array.fromAsync(textLines(chunksOf(bytes)));

  it.each(['', 'a', 'a real \ufffd'])('can be %j', async (text) => {
    expect(await linesOf(Buffer.from(text))).toEqual([{ line: 1, text }]);
  });

  it.each([
    ['Latin-1', Buffer.from('a\r\nb\rZoë\nc', 'latin1'), 'UTF-8'],
    ['a cut character of UTF-8', Buffer.from('a\nb\në').subarray(0, -1), 'UTF-8'],
    ['half a surrogate pair', utf16('a\r\nb\r\n\ud83d\r\nc'), 'UTF-16LE'],
    ['an odd number of bytes', utf16('a\nb\nc').swap16().subarray(0, -1), 'UTF-16BE'],
  ])('ends at the line with %s', async (_, bytes, encoding) => {
    expect(await linesOf(bytes)).toEqual([
      { line: 1, text: 'a' },
      { line: 2, text: 'b' },
      { line: 3, problem: `The line is not valid ${encoding}. Save the file as UTF-8.` },
    ]);
  });
});
