import { FLOW_STATES, type FlowId, type FlowState } from '@holdfast/contract';
import { exactly, parseCommon, parseLimit, type StoreCommand, TEXT } from '../arguments.js';

export interface FlowsCommand extends StoreCommand<'flows'> {
  /** `undefined` selects every state. */
  readonly state: FlowState | undefined;
  readonly limit: number;
}

export interface ShowFlowCommand extends StoreCommand<'show-flow'> {
  readonly id: FlowId;
  readonly limit: number;
}

export interface FlowActionCommand extends StoreCommand<'retry-flow' | 'cancel-flow'> {
  readonly id: FlowId;
  readonly reason: string | undefined;
}

export type FlowCommand = FlowsCommand | ShowFlowCommand | FlowActionCommand;

/** The parser of each command that works on the flows of a store. */
export const FLOW_COMMANDS = {
  flows: parseFlows,
  'show-flow': parseShow,
  'retry-flow': (args) => parseAction('retry-flow', args),
  'cancel-flow': (args) => parseAction('cancel-flow', args),
} satisfies Record<FlowCommand['name'], (args: string[]) => FlowCommand>;

export function isFlowCommand(command: { readonly name: string }): command is FlowCommand {
  return Object.hasOwn(FLOW_COMMANDS, command.name);
}

function parseFlows(args: string[]): FlowsCommand {
  const { common, words, values } = parseCommon(args, { limit: TEXT });
  const word = words.length === 0 ? undefined : exactly(words, ['state']).state;
  const state = FLOW_STATES.find((known) => known === word);
  if (state !== word) throw new Error(`<state> must be one of ${FLOW_STATES.join(', ')}, but got "${word}".`);
  return { name: 'flows', ...common, state, limit: parseLimit(values.limit) };
}

function parseShow(args: string[]): ShowFlowCommand {
  const { common, words, values } = parseCommon(args, { limit: TEXT });
  return { name: 'show-flow', ...common, ...exactly(words, ['id']), limit: parseLimit(values.limit) };
}

function parseAction(name: FlowActionCommand['name'], args: string[]): FlowActionCommand {
  const { common, words, values } = parseCommon(args, { reason: TEXT });
  return { name, ...common, ...exactly(words, ['id']), reason: values.reason };
}
