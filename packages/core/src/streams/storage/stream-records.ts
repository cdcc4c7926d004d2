/** The entries of streams, which are stored as JSON (../README.md). */
import { randomBytes } from 'node:crypto';
import type { EntryWrite, JobId, LeaseToken } from '@holdfast/contract';
import { sortable } from '@holdfast/contract/internal';
import { type Lifetime, recordWrite, type StoredValue } from '../../steps/storage/step-records.js';

export const STREAMS_NAMESPACE = 'holdfast.streams';

export const STREAM_LIMITS = {
  valueBytesMax: 4 * 1024 * 1024,
  /** Applies to the values besides the largest, so that one large value does not displace the others. */
  jobBytesMax: 8 * 1024 * 1024,
  valuesMax: 200_000,
} as const;

/** Takes the place of a value that could not be stored. No encoded value is empty. */
export const GAP: StoredValue = '';

/** Stands for the step of a shared value that was written while several were running. No step has this name. */
export const ANY_STEP = '';

/** The code that wrote a value. A value without either field is never taken back, and one with both is *shared*. */
export interface Owner {
  readonly step?: string | undefined;
  /** Where the handler was: the name of the last step that it had called, or '' before the first. */
  readonly place?: string | undefined;
}

export interface StreamValue extends Owner {
  readonly data: StoredValue;
}

/** A number of values of one owner. */
export interface OwnedValues extends Owner {
  readonly count: number;
}

/** What is known of the values that one owner has had dropped. */
export interface DroppedGroup extends OwnedValues {
  count: number;
  gaps: number;
  /** A hash of the first value, by which a replay recognizes it at another place. */
  readonly first?: string | undefined;
}

/** Consecutive values of one owner. */
type Group = [step: string | null, place: string | null, data: StoredValue[]];

/** Values that have moved out of the head. Any `parts` hold its last value, for which `groups` has a gap. */
export type Page = readonly [from: number, groups: readonly Group[], revision?: number, parts?: number];

/** Release 0.5.0 reads this as an empty page. */
export type Part = readonly [from: 0, groups: readonly [], text: string];

/** Every change to a stream rewrites its head, and compares the head's version. */
export interface StreamHead extends Lifetime {
  readonly jobId: JobId;
  readonly identity: string;
  /** The lease of the last writer, which fences earlier ones. */
  readonly token: LeaseToken;
  /** Random. It names a set of pages. */
  readonly generation: string;
  /** How often pages of this generation have been replaced. Absent if release 0.5.0 has written to it. */
  readonly revision?: number | undefined;
  /** The latest writers, each with a random id and the count up to which the stream is still as it left it. */
  readonly writers: readonly (readonly [id: string, count: number])[];
  /** The number of values, including gaps. */
  readonly count: number;
  /** Includes `hidden`. */
  readonly gaps: number;
  /** The number of dropped and split values. They count as gaps because release 0.5.0 cannot read them. */
  readonly hidden?: number | undefined;
  /** The position of the first value that is still stored. Positions and `count` include the dropped values. */
  readonly dropped?: number | undefined;
  /** The number of parts that hold the array of `DroppedGroup`. */
  readonly droppedParts?: number | undefined;
  /** The position at which the pages end and `tail` begins. */
  readonly paged: number;
  /** No page is longer than this. */
  readonly pageLength?: number | undefined;
  readonly tail: readonly Group[];
  /** The last writer has left no stale value. */
  readonly isFinal?: true | undefined;
  /** A run was unable to store some values, or a gap for them. */
  readonly isCut?: true | undefined;
  /** Never stored. The stream consists of these ranges of the stored one (see `completedHead`). */
  readonly selection?: { readonly of: StreamHead; readonly ranges: readonly SelectedRange[] } | undefined;
}

export interface SelectedRange {
  readonly from: number;
  readonly storedFrom: number;
  readonly count: number;
}

export type Generation = Pick<StreamHead, 'jobId' | 'identity' | 'generation'>;

export interface PageFacts {
  readonly start: number;
  readonly end: number;
  readonly revision: number;
  readonly parts: number;
}

export interface StoredPage extends PageFacts {
  /** Includes its parts. */
  readonly bytes: number;
}

export const streamKeys = {
  heads: 'j/',
  head: (id: JobId): string => `j/${id}`,
  /** The prefix of a job's pages, optionally of one identity and one generation. */
  pages: (id: JobId, ...within: readonly string[]): string => `p/${[id, ...within].join('/')}/`,
  generation: ({ jobId, identity, generation }: Generation): string => streamKeys.pages(jobId, identity, generation),
  /** A page is named by its end, so the one that holds a position is the first after that position's key. */
  page: (of: Generation, end: number): string => streamKeys.generation(of) + sortable(end),
  /** The parts of a page's last value. Like all parts, they sort before the pages. */
  valueParts: (of: Generation, { end, revision, parts }: PageFacts): string[] =>
    partKeys(of, `${sortable(end)}.${revision}`, parts),
  droppedParts: (of: Generation, parts: number): string[] => partKeys(of, 'dropped', parts),
};

function partKeys(of: Generation, name: string, length: number): string[] {
  return Array.from({ length }, (_, index) => `${streamKeys.generation(of)}!${name}.${index}`);
}

/** The head is due when its job must next be checked, like the entries of steps. */
export function headWrite(head: StreamHead, ifVersion: string | null, nowMs?: number): EntryWrite {
  const write = recordWrite(streamKeys.head(head.jobId), head, nowMs);
  return Object.assign(write, { namespace: STREAMS_NAMESPACE, ifVersion });
}

export function randomId(): string {
  return randomBytes(9).toString('base64url');
}

export function noValues(): Pick<StreamHead, 'generation' | 'writers' | 'count' | 'gaps' | 'paged' | 'tail'> {
  return { generation: randomId(), writers: [], count: 0, gaps: 0, paged: 0, tail: [] };
}

export function isKept({ step, place }: Owner): boolean {
  return step === undefined && place === undefined;
}

export function gapsOf({ gaps, hidden = 0 }: StreamHead): number {
  return gaps - hidden;
}

export function isIncomplete(head: StreamHead): boolean {
  return gapsOf(head) > 0 || head.isCut === true;
}

export function hasSameOwner(one: Owner, other: Owner | undefined): boolean {
  return other !== undefined && one.step === other.step && one.place === other.place;
}

export function toGroups(values: readonly StreamValue[]): Group[] {
  const groups: Group[] = [];
  for (const [index, value] of values.entries()) {
    if (hasSameOwner(value, values[index - 1])) groups.at(-1)![2].push(value.data);
    else groups.push([value.step ?? null, value.place ?? null, [value.data]]);
  }
  return groups;
}

export function fromGroups(groups: readonly Group[]): StreamValue[] {
  const values: StreamValue[] = [];
  for (const [step, place, all] of groups) {
    for (const data of all) values.push({ step: step ?? undefined, place: place ?? undefined, data });
  }
  return values;
}
