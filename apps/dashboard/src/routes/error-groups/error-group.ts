import type { JobFilter, ShownDeadGroup } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { visibleText } from '../../format/untrusted-text.js';
import { errorGroupText } from './error-group-text.js';

/** What a group of dead jobs and a group of retrying jobs have in common. */
export type ErrorGroup = Omit<ShownDeadGroup, 'firstDeadAtMs' | 'lastDeadAtMs' | 'samples' | 'message'> & {
  /** The pattern of the messages. Absent if only an example is known. */
  readonly message?: string;
};

/** How a table shows its groups, and what it does with their jobs. */
export interface GroupKind<Group> {
  readonly timeTitle: string;
  time(group: Group): ReactNode;
  /** Rows for the list of properties in an expanded group. */
  properties(group: Group): ReactNode;
  readonly action: 'redrive' | 'runNow';
  readonly actionLabel: string;
  /** Shown instead for a single job. */
  readonly shortLabel?: string;
  disabledReason?(group: Group): string | undefined;
  filterOf(group: Group): JobFilter;
  hrefOf(group: Group): string;
}

/** A real message of the group. A mixed group has its general one instead, because an example would hide the others. */
export function messageOf({ count, example, message: pattern = '' }: ErrorGroup): {
  message: string;
  isExample: boolean;
} {
  if (example === undefined || !(example.representative || count === 1)) return { message: pattern, isExample: false };
  return { message: example.message, isExample: count > 1 && example.message !== pattern };
}

export function errorOf(group: ErrorGroup): string {
  const { message } = messageOf(group);
  return visibleText(message === '' ? group.errorClass : `${group.errorClass}: ${message}`);
}

export function titleOf(group: ErrorGroup): string {
  return messageOf(group).isExample ? errorGroupText.errorsLike(errorOf(group)) : errorOf(group);
}
