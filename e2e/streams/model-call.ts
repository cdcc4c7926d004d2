import type { HandlerCall } from './handler-calls.js';

const USAGE = { inputTokens: { total: 1 }, outputTokens: { total: 1 } };

/** Writes the parts that a provider would send for one call of the model. */
export class ModelCall {
  readonly #call: HandlerCall;
  #hasText = false;
  #finishReason = 'stop';

  constructor(call: HandlerCall) {
    this.#call = call;
  }

  /** Each message of the prompt as its role, followed by the text or the type of each part. */
  get prompt(): string[] {
    const messages = this.#call.input as { role: string; content: { type: string; text?: string }[] }[];
    return messages.map(
      ({ role, content }) => `${role}: ${content.map(({ type, text }) => text ?? `[${type}]`).join('')}`,
    );
  }

  get isAborted(): boolean {
    return this.#call.isAborted;
  }

  say(text: string): this {
    if (!this.#hasText) this.#call.write({ type: 'text-start', id: 'text' });
    this.#hasText = true;
    for (const delta of text.split(/(?<= )/)) this.#call.write({ type: 'text-delta', id: 'text', delta });
    return this;
  }

  sendImage(base64: string): this {
    this.#call.write({ type: 'file', mediaType: 'image/png', data: { type: 'data', data: base64 } });
    return this;
  }

  callTool(toolName: string): this {
    this.#finishReason = 'tool-calls';
    this.#call.write({ type: 'tool-call', toolCallId: `call-of-${toolName}`, toolName, input: '{}' });
    return this;
  }

  finish(): void {
    if (this.#hasText) this.#call.write({ type: 'text-end', id: 'text' });
    this.#call.write({ type: 'finish', finishReason: { unified: this.#finishReason }, usage: USAGE });
    this.#call.end();
  }

  fail(error: string): void {
    this.#call.write({ type: 'error', error });
    this.#call.end();
  }
}
