import { MockLanguageModelV4 } from 'ai/test';

export const USAGE = { inputTokens: { total: 1 }, outputTokens: { total: 1 } };

/**
 * Returns the SDK's mock model, which follows one script for each call. In a script, a string is text, a promise pauses
 * the model, an error fails it, a function runs, and any other object is a part of the provider's stream.
 */
export function scriptedModel(...scripts) {
  return new MockLanguageModelV4({
    async doStream({ abortSignal }) {
      const script = scripts.shift();
      if (script instanceof Error) throw script;
      return { stream: ReadableStream.from(partsOf(script, abortSignal)) };
    },
  });
}

export function toolCall(toolName, toolCallId = toolName, input = {}) {
  return { type: 'tool-call', toolName, toolCallId, input: JSON.stringify(input) };
}

async function* partsOf(script, signal) {
  const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve));
  const hasText = script.some((step) => typeof step === 'string');
  if (hasText) yield { type: 'text-start', id: 'text' };
  for (const step of script) {
    if (typeof step === 'string') yield { type: 'text-delta', id: 'text', delta: step };
    else if (typeof step === 'function') step();
    else if (step instanceof Promise) await Promise.race([step, aborted]);
    else yield step instanceof Error ? { type: 'error', error: step } : step;
    signal.throwIfAborted();
  }
  if (hasText) yield { type: 'text-end', id: 'text' };
  const unified = script.some(({ type }) => type === 'tool-call') ? 'tool-calls' : 'stop';
  yield { type: 'finish', finishReason: { unified }, usage: USAGE };
}
