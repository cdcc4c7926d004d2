import type { Mutant } from './mutant.js';

export const DEBOUNCE_MUTANTS: readonly Mutant[] = [
  {
    name: 'follower-resumed-during-replay',
    mistake: 'Replay resumes a follower before it has seen all earlier holders of the key.',
    file: 'packages/core/src/log-store/engine/recovery/replay.ts',
    text: 'table.debounces.defer();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/recovery/replay-followers.test.ts',
      title: 'keeps a follower suspended for an earlier holder that compaction moved behind it',
    },
  },
  {
    name: 'move-forgets-first-call',
    mistake: 'Compaction forgets when the first debounced call was made, so that delayMsMax starts anew.',
    file: 'packages/core/src/log-store/engine/compaction/job-mover.ts',
    text: 'isDebouncing: table.debounces.sinceMsOf(slot) !== undefined,',
    replacement: 'isDebouncing: false,',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/enqueue/debounce.test.ts',
      title: 'counts from the first call, also after compaction and a restart',
    },
  },
];
