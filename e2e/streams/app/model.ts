import { MockLanguageModelV4 } from 'ai/test';
import { callTest } from './call-test.js';

/** The AI SDK's mock model. The test receives each prompt, and writes the answer. */
export const model = new MockLanguageModelV4({
  async doStream({ prompt, abortSignal }) {
    const parts = callTest<never>(prompt, abortSignal);
    return {
      stream: new ReadableStream({
        async pull(controller) {
          const { done, value } = await parts.next();
          if (done) controller.close();
          else controller.enqueue(value);
        },
      }),
    };
  },
});
