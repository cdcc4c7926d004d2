import type { JobStore } from '@holdfast/contract';
import { checkedActor } from '@holdfast/contract/internal';
import { type ActingPerson, actingPerson, Operator } from '@holdfast/core/internal/operator';
import type { CommandContext } from './command-context.js';

/** The operator actions on a store. Each is recorded in the audit trail. */
export function actionsOn(store: JobStore, context: CommandContext): Operator['actions'] {
  return newOperator(store, context).actions;
}

/** An operator whose views hide what the application's dashboard hides. */
export async function operatorOn(store: JobStore, context: CommandContext): Promise<Operator> {
  const operator = newOperator(store, context);
  await operator.adoptPublishedRedaction();
  return operator;
}

function newOperator(store: JobStore, { err, now }: CommandContext): Operator {
  const clock = { now, monotonicMs: () => performance.now() };
  return new Operator({ store, clock, warn: (message) => err.line(message, 'warning') });
}

/**
 * The person who runs a command. Whoever can open the store can do anything to it, and so counts as an admin.
 * @throws InvalidArgumentError if the reason is too long to store
 */
export function commandUser({ user }: CommandContext, reason?: string): ActingPerson {
  const person = actingPerson({ actor: user ? `cli:${user}` : 'cli', role: 'admin' }, reason);
  checkedActor(person);
  return person;
}
