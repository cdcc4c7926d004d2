import { STORE_LIMITS } from '@holdfast/contract/internal';

/** The arguments of each command: `t` is a tube, `i` a 64-bit job number and `n` a 32-bit number. */
const SIGNATURES = {
  put: 'nnnn',
  peek: 'i',
  'peek-ready': '',
  'peek-delayed': '',
  'peek-buried': '',
  reserve: '',
  'reserve-with-timeout': 'n',
  delete: 'i',
  release: 'inn',
  use: 't',
  watch: 't',
  ignore: 't',
  bury: 'in',
  kick: 'n',
  'kick-job': 'i',
  touch: 'i',
  stats: '',
  'stats-job': 'i',
  'stats-tube': 't',
  'list-tubes': '',
  'list-tube-used': '',
  'list-tubes-watched': '',
  'pause-tube': 'tn',
  quit: '',
} as const;

export type CommandName = keyof typeof SIGNATURES;
export const COMMAND_NAMES = Object.keys(SIGNATURES) as CommandName[];
export const TUBE_NAME: RegExp = /^(?!-)[\w+/;.$()-]{1,200}$/;

/** Arguments that a command does not have are empty or 0. */
export interface Command {
  readonly name: CommandName;
  tube: string;
  readonly numbers: [number, number, number, number];
  body: Buffer;
}

/** A command, or the reply to a malformed one. */
export type Request = Command | 'BAD_FORMAT' | 'UNKNOWN_COMMAND' | 'EXPECTED_CRLF' | 'JOB_TOO_BIG';

const LINE_BYTES_MAX = 224;
const CR = 13;
const LF = 10;
const EMPTY: Buffer = Buffer.alloc(0);
/** A web page can send commands in the body of an HTTP request, or within a binary handshake. */
const OTHER_PROTOCOL = / HTTP\/\d|[^ -~]/;

/** Splits a byte stream into requests. Oversized lines and bodies are discarded as they arrive. */
export class CommandReader {
  /** Bytes before `#end` are never overwritten, because bodies are views of them. */
  #buffer = EMPTY;
  #start = 0;
  #end = 0;
  #isFirstLine = true;
  #isLineTooLong = false;
  #putWithoutBody: Command | undefined;
  #bytesToSkip = 0;

  get unreadBytes(): number {
    return this.#end - this.#start;
  }

  get allocatedBytes(): number {
    return this.#buffer.length;
  }

  push(chunk: Buffer): void {
    const unread = this.unreadBytes;
    if (unread === 0) {
      this.#replace(chunk, chunk.length);
      return;
    }
    if (this.#end + chunk.length > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.ceil(1.5 * unread) + chunk.length);
      this.#replace(larger, this.#buffer.copy(larger, 0, this.#start, this.#end));
    }
    this.#end += chunk.copy(this.#buffer, this.#end);
  }

  /** Returns `undefined` if more input is needed. A stream that starts in another protocol reads as `quit`. */
  next(): Request | undefined {
    const request = this.#read();
    if (this.unreadBytes === 0) this.#replace(EMPTY, 0);
    return request;
  }

  #replace(buffer: Buffer, end: number): void {
    this.#buffer = buffer;
    this.#start = 0;
    this.#end = end;
  }

  #read(): Request | undefined {
    if (this.#bytesToSkip > 0) return this.#skipBody();
    if (this.#putWithoutBody) return this.#readBody(this.#putWithoutBody);
    const request = this.#readLine();
    if (typeof request !== 'object' || request.name !== 'put') return request;
    if (request.numbers[3] > STORE_LIMITS.payloadBytesMax) this.#bytesToSkip = request.numbers[3] + 2;
    else this.#putWithoutBody = request;
    return this.#read();
  }

  #readLine(): Request | undefined {
    const start = this.#start;
    let end = start;
    while (end + 2 <= this.#end && !this.#isLineEnd(end)) end++;
    this.#isLineTooLong ||= end + 2 - start > LINE_BYTES_MAX;
    if (this.#isLineTooLong && this.#isFirstLine) return parseLine('quit');
    if (end + 2 > this.#end) {
      if (this.#isLineTooLong) this.#start = end;
      return undefined;
    }
    this.#start = end + 2;
    if (this.#isLineTooLong) {
      this.#isLineTooLong = false;
      return 'BAD_FORMAT';
    }
    const line = this.#buffer.toString('latin1', start, end);
    if (this.#isFirstLine && OTHER_PROTOCOL.test(line)) return parseLine('quit');
    this.#isFirstLine = false;
    return parseLine(line);
  }

  #readBody(put: Command): Request | undefined {
    const end = this.#start + put.numbers[3];
    if (end + 2 > this.#end) return undefined;
    put.body = this.#buffer.subarray(this.#start, end);
    this.#start = end + 2;
    this.#putWithoutBody = undefined;
    return this.#isLineEnd(end) ? put : 'EXPECTED_CRLF';
  }

  #skipBody(): Request | undefined {
    const bytes = Math.min(this.#bytesToSkip, this.unreadBytes);
    this.#start += bytes;
    this.#bytesToSkip -= bytes;
    return this.#bytesToSkip === 0 ? 'JOB_TOO_BIG' : undefined;
  }

  #isLineEnd(index: number): boolean {
    return this.#buffer[index] === CR && this.#buffer[index + 1] === LF;
  }
}

function parseLine(line: string): Request {
  const words = line.split(line.includes('  ') ? / +/ : ' ');
  const name = words.shift() as CommandName;
  if (!Object.hasOwn(SIGNATURES, name)) return 'UNKNOWN_COMMAND';
  const signature = SIGNATURES[name];
  if (words.length !== signature.length) return 'BAD_FORMAT';
  const command: Command = { name, tube: '', numbers: [0, 0, 0, 0], body: EMPTY };
  for (const [index, word] of words.entries()) {
    if (!isArgument(signature[index]!, word)) return 'BAD_FORMAT';
    if (signature[index] === 't') command.tube = word;
    else command.numbers[index] = Number(word);
  }
  return command;
}

function isArgument(kind: string, word: string): boolean {
  if (kind === 't') return TUBE_NAME.test(word);
  return /^\d+$/.test(word) && (Number(word) < 2 ** 32 || (kind === 'i' && BigInt(word) < 2n ** 64n));
}
