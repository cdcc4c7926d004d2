import { namesKeyOf } from '@holdfast/contract/internal';

/** The job names that a claim asks for. Only a `Set` can list them. */
export type NameFilter = Set<string> | AllNamesExcept;

class AllNamesExcept {
  readonly exceptions: ReadonlySet<string>;

  constructor(names: readonly string[]) {
    this.exceptions = new Set(names);
  }

  has(name: string): boolean {
    return !this.exceptions.has(name);
  }
}

/** `undefined` means all names. */
export function nameFilter(names?: readonly string[], exceptNames?: readonly string[]): NameFilter | undefined {
  return exceptNames === undefined ? names && new Set(names) : new AllNamesExcept(exceptNames);
}

/** The names that the filter mentions, whether it accepts or excludes them. */
export function listedNames(names: NameFilter): ReadonlySet<string> {
  return names instanceof Set ? names : names.exceptions;
}

export function areSameNames(one: NameFilter | undefined, other: NameFilter | undefined): boolean {
  return one === other || keyOfNames(one) === keyOfNames(other);
}

export function keyOfNames(names: NameFilter | undefined): string | undefined {
  return names instanceof AllNamesExcept ? namesKeyOf(undefined, names.exceptions) : namesKeyOf(names);
}
