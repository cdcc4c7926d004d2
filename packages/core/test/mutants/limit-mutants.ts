import type { Mutant } from './mutant.js';

/** Bugs in limits, holds and ordered groups. */
export const LIMIT_MUTANTS: readonly Mutant[] = [
  {
    name: 'compaction-forgets-starts',
    mistake: 'Compaction deletes recent starts and holds with their segment.',
    file: 'packages/core/src/log-store/engine/compaction/metadata-records.ts',
    text: 'yield* parts.usageWriter.rewrite(segmentNumber);',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/limits/usage-writer.test.ts',
      title: 'survive the deletion of their segments, in more groups than fit into one record',
    },
  },
  {
    name: 'free-limiter-wakes-nobody',
    mistake: 'The end of a lease does not wake the other queues of its limiter.',
    file: 'packages/core/src/log-store/engine/limits/lease-counts.ts',
    text: 'before === concurrency',
    replacement: 'before > concurrency',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/limits/admission.test.ts',
      title: 'wakes a waiting claim of another queue when a lease ends',
    },
  },
  {
    name: 'starts-need-no-space',
    mistake: 'A disk fills up without space for the starts of the waiting jobs.',
    file: 'packages/core/src/log-store/engine/disk-space/store-full.ts',
    text: ' + bytesForStarts(table)',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/limits/usage-writer.test.ts',
      title: 'leave a full disk enough space to drain',
    },
  },
];
