import type { Writable } from 'node:stream';
import { visibleJson, visibleJsonLines, visibleText } from './visible-text.js';

const CHUNK_CHARACTERS = 64 * 1024;
/** Uses the terminal's own palette, which suits both light and dark themes. */
const COLOURS = { good: '\u001b[32m', warning: '\u001b[33m', bad: '\u001b[31m' } as const;
const PLAIN = '\u001b[0m';

export type Tone = keyof typeof COLOURS;

/**
 * Wraps stdout or stderr. All output passes through here, so nothing reaches a terminal unescaped. A closed pipe (`|
 * head`) is not an error: it sets `gone`, and later output is dropped.
 */
export class Output {
  readonly #stream: Writable & { readonly isTTY?: boolean };
  readonly #coloured: boolean;
  #pending = '';
  #failure: NodeJS.ErrnoException | undefined;
  #wake: () => void = () => {};

  constructor(stream: Writable & { readonly isTTY?: boolean }, coloured = false) {
    this.#stream = stream;
    this.#coloured = coloured;
    stream.on('error', (error: NodeJS.ErrnoException) => {
      this.#failure ??= error;
      this.#wake();
    });
  }

  get isTerminal(): boolean {
    return this.#stream.isTTY === true;
  }

  get gone(): boolean {
    return this.#failure?.code === 'EPIPE';
  }

  /** @param tone selects a colour, if colours are enabled */
  line(text = '', tone?: Tone): void {
    const visible = visibleText(text);
    this.#add(tone === undefined || !this.#coloured ? `${visible}\n` : `${COLOURS[tone]}${visible}${PLAIN}\n`);
  }

  /** Writes text in which the caller has already escaped terminal control characters. */
  escaped(text: string): void {
    this.#add(text);
  }

  json(value: unknown): void {
    this.#add(`${visibleJson(value)}\n`);
  }

  jsonLines(value: unknown): void {
    this.#add(`${visibleJsonLines(value)}\n`);
  }

  /** Flushes once a full chunk is pending, which keeps memory bounded. @param before runs just before the write */
  async settle(before: () => void = () => {}): Promise<void> {
    if (this.#pending.length < CHUNK_CHARACTERS) return;
    before();
    await this.flush();
  }

  /** @throws the system error if the write fails, except for a closed pipe */
  async flush(): Promise<void> {
    const chunk = this.#pending;
    this.#pending = '';
    if (this.#failure === undefined && chunk !== '') {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        this.#stream.write(chunk, () => resolve());
      });
    }
    if (this.#failure !== undefined && !this.gone) throw this.#failure;
  }

  #add(text: string): void {
    if (this.#failure === undefined) this.#pending += text;
  }
}
