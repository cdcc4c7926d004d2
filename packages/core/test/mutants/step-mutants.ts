import type { Mutant } from './mutant.js';

const STEPS = 'packages/core/src/steps';

export const STEP_MUTANTS: readonly Mutant[] = [
  {
    name: 'step-written-after-takeover',
    mistake: 'A worker that lost its lease still records steps.',
    file: `${STEPS}/storage/journal.ts`,
    text: 'head.token > token',
    replacement: 'false',
    caughtBy: { file: `${STEPS}/run.test.ts`, title: 'records nothing once a later lease has recorded a step' },
  },
  {
    name: 'step-key-changes-on-retry',
    mistake: 'Each attempt gives a step another idempotency key.',
    file: `${STEPS}/recording/step-recorder.ts`,
    text: 'hashOf(this.#attempt.leased.id, this.#journal.identity, name)',
    replacement: 'hashOf(this.#attempt.leased.token, this.#journal.identity, name)',
    caughtBy: { file: `${STEPS}/run.test.ts`, title: 'matches steps by name after a deployment reorders them' },
  },
  {
    name: 'paged-steps-repeated',
    mistake: 'Steps that have moved to a page run again.',
    file: `${STEPS}/storage/journal.ts`,
    text: 'this.#paged = byName(paged);',
    replacement: '',
    caughtBy: { file: `${STEPS}/run.test.ts`, title: 'keeps each write small, replays from pages' },
  },
  {
    name: 'race-replayed-in-call-order',
    mistake: 'A replayed race has another winner.',
    file: `${STEPS}/handler/step-order.ts`,
    text: 'other.position <= position',
    replacement: 'true',
    caughtBy: { file: `${STEPS}/replay.test.ts`, title: 'keep the winner of a race' },
  },
  {
    name: 'message-received-twice',
    mistake: 'A received message stays in its mailbox.',
    file: `${STEPS}/recording/waits.ts`,
    text: '[...leave, guardedDeletion(STEPS_NAMESPACE, message.entry)]',
    replacement: 'leave',
    caughtBy: { file: `${STEPS}/waits.test.ts`, title: 'wake only the job that has waited longest' },
  },
  {
    name: 'message-missed-before-wait',
    mistake: 'A message that arrives as a wait begins wakes nobody.',
    file: `${STEPS}/recording/step-recorder.ts`,
    text: "if (status.step.state !== 'waiting') return status;",
    replacement: 'return status;',
    caughtBy: { file: `${STEPS}/waits.test.ts`, title: 'arrive when they are sent just before the receiver' },
  },
];
