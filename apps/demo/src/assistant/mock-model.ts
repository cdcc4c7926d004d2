import { type Job } from '@holdfast/nestjs';
import { type LanguageModel, simulateReadableStream } from 'ai';
import { MockLanguageModelV4 } from 'ai/test';
import { staged } from '../staged-failures.js';
import { type Question } from './question.js';

type ModelStream = Awaited<ReturnType<MockLanguageModelV4['doStream']>>['stream'];
type ModelPart = ModelStream extends ReadableStream<infer Part> ? Part : never;

/** Each word takes this long, so that a visitor has time to reload the page or press Stop. */
const WORD_MS = 120;
const WORDS_BEFORE_FAILURE = 15;

/** A real model words each attempt differently. The mock at least begins each one differently. */
const OPENINGS = ['Good question.', 'Happy to help.', 'Let me see.'];

const REPLIES = [
  {
    topic: /rope|hawser|moor/i,
    text:
      'For a dinghy or a small sailing boat, take our 20 m rope at 19.99. It stretches a little, which spares your ' +
      'cleats in a swell. A heavier boat needs the 30 m hawser at 129.00. Rinse either with fresh water, and dry it ' +
      'in the shade.',
  },
  {
    topic: /anchor|shackle/i,
    text:
      'Our 5 kg anchor costs 49.90, and holds a small boat in sand or mud. Attach it with the 8 mm shackle at 6.20, ' +
      'and wire the pin so that it cannot work loose. Let out at least five times the depth of the water, and more ' +
      'in a strong wind.',
  },
  {
    topic: /order|ship|deliver|refund/i,
    text:
      'We charge your order at once, send you a receipt, and ship from one of our three warehouses. An order of ' +
      '1,000.00 or more first waits for our approval. If we reject it, or do not decide within a day, you get a full ' +
      'refund.',
  },
];

const OTHER_REPLY =
  'I am only a mock model with three prepared replies, and none of them fits. Ask me which rope suits your boat, ' +
  'how to use an anchor, or what happens after you place an order. A real model would take my place with a change ' +
  'to one line.';

const FINISH: ModelPart = {
  type: 'finish',
  finishReason: { unified: 'stop', raw: undefined },
  usage: {
    inputTokens: { total: 0, noCache: 0, cacheRead: 0, cacheWrite: 0 },
    outputTokens: { total: 0, text: 0, reasoning: 0 },
  },
};

/** Streams a prepared reply. Whether it fails depends only on the job, so any process can run any attempt. */
export function mockModel({ attempt, payload: { messages, failure } }: Job<Question>): LanguageModel {
  const question = messages.at(-1)?.parts.find((part) => part.type === 'text')?.text ?? '';
  const reply = REPLIES.find(({ topic }) => topic.test(question))?.text ?? OTHER_REPLY;
  const words = `${OPENINGS[(attempt - 1) % OPENINGS.length]} ${reply}`
    .split(/(?<= )/)
    .map((delta): ModelPart => ({ type: 'text-delta', id: 'reply', delta }));
  const fails = failure === 'always' || (failure === 'once' && attempt === 1);
  const rest: ModelPart[] = fails
    ? [...words.slice(0, WORDS_BEFORE_FAILURE), { type: 'error', error: staged(new Error('The model is overloaded.')) }]
    : [...words, { type: 'text-end', id: 'reply' }, FINISH];
  const chunks: ModelPart[] = [{ type: 'text-start', id: 'reply' }, ...rest];
  return new MockLanguageModelV4({ doStream: { stream: simulateReadableStream({ chunks, chunkDelayInMs: WORD_MS }) } });
}
