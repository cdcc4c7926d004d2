/** Counts the failed jobs of an outage by their error, with the filters that its link uses. */
import type { DeadGroup, JobId, JobRow, QueueSummary } from '@holdfast/contract';
import { generalStep, readPages, stepsOfError } from '@holdfast/contract/internal';
import { retryFingerprints } from '../search/retry-search.js';
import { withStepSearch } from '../steps/step-search.js';
import type { Facts, Scope } from './facts.js';
import { isSelectable, jobsPath } from './job-paths.js';
import { counted } from './phrases.js';

const RETRY_PAGES_MAX = 5;
const DEAD_GROUPS_MAX = 50;
/** A group that also has older dead jobs needs a search of its own. */
const DEAD_SEARCHES_MAX = 3;
const SEARCH_SCAN_MAX = 5000;

type State = 'retrying' | 'dead';

interface Group {
  readonly state: State;
  readonly fingerprint: string;
  readonly exampleId: JobId | undefined;
  count: number;
}

interface Counted {
  readonly groups: readonly Group[];
  /** A search stopped at its limit. */
  readonly isPartial: boolean;
}

const NONE: Counted = { groups: [], isPartial: false };

/** The jobs that are retrying with the commonest error, or have died of it. */
export interface FailedJobs {
  readonly state: State;
  /** Such as "97 jobs" or "At least 1,000 jobs". */
  readonly jobs: string;
  readonly isOne: boolean;
  readonly exampleId: JobId | undefined;
  /** Lists exactly these jobs. */
  readonly path: string;
  /** A sentence about the other failed jobs, if there are any. */
  readonly rest: string | undefined;
}

/** `undefined` if none of the jobs that have failed since `fromMs` is dead or waits for a retry. */
export async function commonestFailure(
  facts: Facts,
  summary: QueueSummary,
  scope: Scope,
  fromMs: number,
): Promise<FailedJobs | undefined> {
  // A link has whole seconds.
  const sinceMs = Math.max(0, Math.floor(fromMs / 1000) * 1000);
  const shownStep = scope.step && facts.redaction.text(scope.step);
  const step = shownStep && isSelectable(shownStep) ? shownStep : undefined;
  const lists = {
    retrying: summary.counts.scheduled > 0 ? await retryingGroups(facts, { ...scope, step }, sinceMs) : NONE,
    dead: summary.counts.dead > 0 ? await deadGroups(facts, scope, sinceMs) : NONE,
  };
  // The fingerprint breaks ties, so that the row does not alternate between two errors.
  const [largest] = [...lists.retrying.groups, ...lists.dead.groups].sort(
    (one, other) => other.count - one.count || one.fingerprint.localeCompare(other.fingerprint),
  );
  if (largest === undefined) return undefined;
  const { state, fingerprint, exampleId, count } = largest;
  // The fingerprint of a dead job includes its step.
  const filter = { ...scope, step: state === 'dead' ? undefined : step, state, fingerprint, sinceMs };
  return {
    state,
    jobs: `${lists[state].isPartial ? 'At least ' : ''}${counted(count, 'job')}`,
    isOne: count === 1,
    exampleId,
    path: jobsPath({ ...filter, job: exampleId }),
    rest: describeRest(lists, largest),
  };
}

function describeRest(lists: Record<State, Counted>, largest: Group): string | undefined {
  const describe = (state: State): string[] => {
    const { groups, isPartial } = lists[state];
    const count = groups.reduce((sum, group) => sum + (group === largest ? 0 : group.count), 0);
    if (count === 0) return [];
    const [is, has, errors] = count === 1 ? ['is', 'has', 'another error'] : ['are', 'have', 'other errors'];
    const jobs = `${isPartial ? 'at least ' : ''}${count.toLocaleString('en')} more`;
    return [`${jobs} ${state === largest.state ? `${has} ${errors}` : `${is} ${state}`}`];
  };
  const sentence = [...describe(largest.state), ...describe(largest.state === 'dead' ? 'retrying' : 'dead')];
  return sentence.length === 0 ? undefined : sentence.join(', and ').replace(/^a/, 'A');
}

/** Stores keep no groups of retrying jobs, so this reads the newest ones. */
async function retryingGroups({ store }: Facts, { queue, name, step }: Scope, sinceMs: number): Promise<Counted> {
  const filter = { queue, ...(name && { name }), ...(step && { step }), updatedFromMs: sinceMs };
  const searchable = withStepSearch(store);
  const rows: JobRow[] = [];
  let [scanned, isPartial] = [0, false];
  for await (const page of readPages(
    (request) => searchable.browse({ ...filter, state: 'scheduled', retrying: true }, request),
    RETRY_PAGES_MAX,
  )) {
    rows.push(...page.rows);
    scanned += page.scan?.scanned ?? 0;
    isPartial = page.next !== undefined;
    if (scanned >= SEARCH_SCAN_MAX) break;
  }
  const groups = new Map<string, Group>();
  for (const [index, fingerprint] of (await retryFingerprints(store, rows)).entries())
    groups.getOrInsert(fingerprint, { state: 'retrying', fingerprint, exampleId: rows[index]!.id, count: 0 }).count++;
  return { groups: [...groups.values()], isPartial };
}

async function deadGroups({ store }: Facts, { queue, name, step }: Scope, sinceMs: number): Promise<Counted> {
  const scope = { queue, ...(name && { name }) };
  const page = await store.findDeadGroups({ ...scope, lastDeadFromMs: sinceMs, limit: DEAD_GROUPS_MAX });
  const isOfStep = (group: DeadGroup): boolean =>
    step === undefined || stepsOfError(group).some((each) => generalStep(each) === generalStep(step));
  const groups: Group[] = [];
  let [searches, isPartial] = [0, page.next !== undefined];
  for (const { fingerprint, count, firstDeadAtMs, samples } of page.groups.filter(isOfStep)) {
    const group = { state: 'dead', fingerprint, count, exampleId: samples[0] } as const;
    if (firstDeadAtMs >= sinceMs) groups.push(group);
    else if (searches++ >= DEAD_SEARCHES_MAX) isPartial = true;
    else {
      const all = { ...scope, state: 'dead', errorFingerprint: fingerprint, updatedFromMs: sinceMs } as const;
      const { matched } = await store.plan({ all }, { scanMax: SEARCH_SCAN_MAX });
      if (matched.value > 0) groups.push({ ...group, count: matched.value });
      isPartial ||= matched.relation !== 'exact';
    }
  }
  return { groups, isPartial };
}
