import type { ActionOrigin } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';

/** Who is recorded with an action, and why. */
export function actionOrigin(command: { readonly reason: string | undefined }, { user }: CommandContext): ActionOrigin {
  const reason = command.reason?.trim();
  return { actor: user ? `cli:${user}` : 'cli', ...(reason && { reason }) };
}
