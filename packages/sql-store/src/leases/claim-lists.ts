import { hash } from 'node:crypto';
import type { CheckedClaim } from '@holdfast/contract/internal';

type List = readonly string[];

/** A worker repeats the same arrays of queues and names in every claim, so what is derived from them is cached. */
function cached<Value>(derive: (list: List) => Value): (list: List) => Value {
  const values = new WeakMap<List, Value>();
  return (list) => {
    const value = values.get(list) ?? derive(list);
    values.set(list, value);
    return value;
  };
}

export const setOf = cached((list): ReadonlySet<string> => new Set(list));

const digestOf = cached((list) => hash('sha256', JSON.stringify(list.toSorted()), 'base64'));

/** Equal for claims that have the same queues and names, in any order. */
export function claimKey({ queues, names, exceptNames }: CheckedClaim): string {
  if (exceptNames !== undefined) return `${digestOf(queues)} except ${digestOf(exceptNames)}`;
  return names === undefined ? digestOf(queues) : digestOf(queues) + digestOf(names);
}
