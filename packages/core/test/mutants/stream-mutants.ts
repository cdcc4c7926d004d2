import type { Mutant } from './mutant.js';

const STREAMS = 'packages/core/src/streams';

export const STREAM_MUTANTS: readonly Mutant[] = [
  {
    name: 'streamed-after-takeover',
    mistake: 'A worker that lost its lease still streams.',
    file: `${STREAMS}/writing/stored-stream.ts`,
    text: 'this.isOwn ? head?.token !== token : head !== undefined && head.token > token',
    replacement: 'false',
    caughtBy: { file: `${STREAMS}/writing/stream-writer.test.ts`, title: 'writes nothing once its successor has' },
  },
  {
    name: 'step-recorded-after-its-values-were-replaced',
    mistake: 'A step has the result of one call, and the values of another.',
    file: `${STREAMS}/writing/stream-writer.ts`,
    text: '!steps.isCompleted(step)',
    replacement: 'false',
    caughtBy: {
      file: `${STREAMS}/writing/stream-writer.test.ts`,
      title: 'that records a step after its successor streams leaves the values of that result',
    },
  },
  {
    name: 'failed-step-loses-its-values',
    mistake: 'The output of a failed step is removed although the step does not run again.',
    file: `${STREAMS}/storage/recorded-steps.ts`,
    text: 'step.error !== undefined',
    replacement: 'false',
    caughtBy: {
      file: `${STREAMS}/writing/reruns.test.ts`,
      title: 'stay if the step fails for good and the handler returns',
    },
  },
  {
    name: 'replaced-page-read-with-old-head',
    mistake: 'A reader joins the values of two attempts.',
    file: `${STREAMS}/storage/read-pages.ts`,
    text: 'revision > (head.revision ?? revision)',
    replacement: 'false',
    caughtBy: {
      file: `${STREAMS}/writing/long-streams.test.ts`,
      title: 'gives a reader with an old head nothing from pages that have been replaced since',
    },
  },
];
