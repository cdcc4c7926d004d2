// The AI SDK's mock provider. Every call gives a different answer, and the test decides when it continues.
import { MockLanguageModelV4 } from 'ai/test';

const WORDS_PER_SENTENCE = 5;
const usage = {
  inputTokens: { total: 1, noCache: 1, cacheRead: 0, cacheWrite: 0 },
  outputTokens: { total: 1, text: 1, reasoning: 0 },
};

let calls = 0;

/** Writes one sentence at once. Then the test sends `continue`, `fail` or `finish`. */
export const model = new MockLanguageModelV4({
  doStream: async () => ({
    stream: new ReadableStream({
      async start(parts) {
        const name = `${process.env.WORKER_NAME}${++calls}`;
        parts.enqueue({ type: 'text-start', id: 'text' });
        let command: unknown = 'continue';
        for (let sentence = 1; command === 'continue'; sentence++) {
          for (let word = 1; word <= WORDS_PER_SENTENCE; word++) {
            parts.enqueue({ type: 'text-delta', id: 'text', delta: `${name}-${sentence}-${word}é\n` });
          }
          command = await new Promise((resolve) => process.once('message', resolve));
        }
        if (command === 'fail') parts.enqueue({ type: 'error', error: new Error('The model is overloaded.') });
        parts.enqueue({ type: 'text-end', id: 'text' });
        parts.enqueue({ type: 'finish', finishReason: { unified: 'stop', raw: undefined }, usage });
        parts.close();
      },
    }),
  }),
});
