import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { describe, expect, it } from 'vitest';
import { COMMAND_NAMES, CommandReader, type Request } from './command-reader.js';

const SEED = chooseSeed();
const WORDS = [...COMMAND_NAMES, ' ', ' 1', ' -1', ' 4294967296', '\r', '\n', '\0', '\xff', 'a'.repeat(220)];

function read(input: string, chunkBytes: () => number): string[] {
  const reader = new CommandReader();
  const bytes = Buffer.from(`stats\r\n${input}`, 'latin1');
  const requests: Request[] = [];
  for (let start = 0; start < bytes.length;) {
    const chunk = bytes.subarray(start, start + chunkBytes());
    start += chunk.length;
    reader.push(chunk);
    for (let request = reader.next(); request; request = reader.next()) requests.push(request);
  }
  // Bodies are decoded last, to show that later input does not overwrite them.
  return requests
    .slice(1)
    .map((one) =>
      typeof one === 'string' ? one : `${one.name}|${one.tube}|${one.numbers}|${one.body.toString('latin1')}`,
    );
}

function randomRequest(random: SeededRandom): [input: string, expected: string] {
  const body = Buffer.from(random.bytes(random.below(300))).toString('latin1');
  const number = random.below(2 ** 32);
  const digits = random.between(215, 220);
  return random.pick<[string, string]>([
    [`put ${number}  1 2 ${body.length}\r\n${body}\r\n`, `put||${number},1,2,${body.length}|${body}`],
    [`put 0 0 0 ${body.length}\r\n${body}\n\r`, 'EXPECTED_CRLF'],
    [`pause-tube a-$ ${number}\r\n`, `pause-tube|a-$|0,${number},0,0|`],
    [`peek ${'7'.padStart(digits, '0')}\r\n`, digits <= 217 ? 'peek||7,0,0,0|' : 'BAD_FORMAT'],
    [`kick ${random.pick(['', '1e3', '0x1', '1 1', '1\n', 2 ** 32])}\r\n`, 'BAD_FORMAT'],
    [`${random.pick(['', 'constructor', '__proto__', 'reserve-job 1'])}\r\n`, 'UNKNOWN_COMMAND'],
  ]);
}

describe(`CommandReader (HOLDFAST_SEED=${SEED})`, () => {
  it('reads the same requests wherever valid or damaged input is split', () => {
    const random = new SeededRandom(SEED);
    const chunkBytes = () => random.between(1, random.pick([2, 20, 400]));
    for (let run = 0; run < 1000; run++) {
      const requests = Array.from({ length: 10 }, () => randomRequest(random));
      let input = requests.map(([text]) => text).join('');
      expect(read(input, chunkBytes)).toEqual(requests.map(([, expected]) => expected));
      for (let edit = 0; edit < 5; edit++) {
        const at = random.below(input.length);
        input = input.slice(0, at) + random.pick(WORDS) + input.slice(at + random.below(4));
      }
      expect(read(input, chunkBytes)).toEqual(read(input, () => Number.POSITIVE_INFINITY));
    }
  });

  it.for(['use ', 'put 0 0 0 4294967295\r\n'])('does not keep endless input after %j', (start) => {
    const reader = new CommandReader();
    reader.push(Buffer.from(`stats\r\n${start}`));
    reader.next();
    for (let count = 0; count < 100; count++) {
      reader.push(Buffer.alloc(1000, 'a'));
      expect(reader.next()).toBeUndefined();
      expect(reader.allocatedBytes).toBeLessThan(2000);
    }
  });
});
