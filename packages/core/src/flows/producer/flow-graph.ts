import { InvalidArgumentError } from '@holdfast/contract';
import {
  asTooLarge,
  checkObject,
  checkText,
  describedValue,
  invalidValue,
  STORE_LIMITS as LIMITS,
} from '@holdfast/contract/internal';
import { type Dependencies, sortByDependencies } from '../dependency-order.js';
import { checkDraft, type JobDraft } from './draft.js';

const CYCLE_KEYS_SHOWN = 10;

/** The jobs of a flow in the order of their keys. */
export interface FlowGraph<Draft = Pick<JobDraft, 'queue' | 'name' | 'options'>> {
  readonly keys: readonly string[];
  readonly drafts: readonly Draft[];
  readonly after: Dependencies;
}

/**
 * Validates a flow without touching its payloads.
 * @throws InvalidArgumentError, InvalidJobError
 */
export function checkedGraph(byKey: Readonly<Record<string, JobDraft>>, store: object): FlowGraph<JobDraft> {
  checkObject('drafts', byKey);
  const keys = Object.keys(byKey);
  if (keys.length === 0 || keys.length > LIMITS.flowJobsMax) {
    const [argument, allowed] = ['The number of jobs in the flow', `from 1 to ${LIMITS.flowJobsMax}`];
    if (keys.length === 0) throw new InvalidArgumentError(argument, 0, allowed);
    throw asTooLarge(new InvalidArgumentError(argument, keys.length, allowed, 'Use a batch for more.'));
  }
  const drafts = keys.map((key) => byKey[key]!);
  let edges = 0;
  for (const [index, key] of keys.entries()) {
    checkText('a key of the flow', key, LIMITS.flowKeyBytesMax);
    checkDraft(key, drafts[index]!, index, store);
    edges += drafts[index]!.options.after?.length ?? 0;
  }
  if (edges > LIMITS.flowEdgesMax) {
    const hint = 'Put one job between two large sets of jobs, instead of connecting each pair.';
    const argument = 'The number of dependencies in the flow';
    throw asTooLarge(new InvalidArgumentError(argument, edges, `at most ${LIMITS.flowEdgesMax}`, hint));
  }
  const after = resolveKeys(keys, drafts);
  const { cycle } = sortByDependencies(after);
  if (cycle === undefined) return { keys, drafts, after };
  throw new InvalidArgumentError(
    'after',
    `The flow has a cycle: ${describeCycle(cycle, keys)}. Remove one of these dependencies.`,
  );
}

function resolveKeys(keys: readonly string[], drafts: readonly JobDraft[]): number[][] {
  const indexes = new Map(keys.map((key, index) => [key, index]));
  return drafts.map(({ options }, index) =>
    Array.from(new Set(options.after), (key) => {
      const dependency = indexes.get(key);
      if (dependency !== undefined) return dependency;
      if (typeof key !== 'string') {
        const hint = 'Write after: ["fetch"] to wait for the job with the key "fetch".';
        const after = `${keys[index]}.after`;
        const path = `${after}[${options.after?.findIndex((item) => Object.is(item, key))}]`;
        throw invalidValue({ argument: `An item of ${after}`, path }, key, 'a string', hint);
      }
      throw new InvalidArgumentError(
        `${keys[index]}.after`,
        `The job ${describedValue(keys[index])} waits for ${describedValue(key)}, but the flow has no job with that key.`,
      );
    }),
  );
}

function describeCycle(cycle: readonly number[], keys: readonly string[]): string {
  const [first, ...rest] = cycle.slice(0, CYCLE_KEYS_SHOWN).map((index) => describedValue(keys[index]));
  const more = cycle.length > CYCLE_KEYS_SHOWN ? `, and so on through ${cycle.length - 1} jobs` : '';
  return `${first} waits for ${rest.join(', which waits for ')}${more}`;
}
