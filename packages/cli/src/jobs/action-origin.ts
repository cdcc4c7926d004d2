import type { ActionOrigin } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';

/** The actor and reason to record with an action. */
export function actionOrigin(command: { readonly reason: string | undefined }, { user }: CommandContext): ActionOrigin {
  const reason = command.reason?.trim();
  return { actor: user ? `cli:${user}` : 'cli', ...(reason && { reason }) };
}
