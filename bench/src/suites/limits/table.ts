import { formatCount, formatRatio, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { ClaimTimes } from './compared-steps.js';
import type { Measured } from './measure.js';
import { AT_ONCE_LIMIT, type Plan, RATE, WINDOW_MS } from './plan.js';
import type { GroupLimit } from './store-steps.js';

type Row = readonly [title: string, cell: (measured: Measured) => string | undefined];

export function limitsTable(subjects: readonly Measured[], plan: Plan): string[] {
  const blocked = `${formatCount(plan.blockedJobs)} blocked jobs`;
  const rows: Row[] = [
    [`Claim behind ${blocked} ÷ behind none`, ({ claims }) => claims && claimRatio(claims)],
    [`Claim behind ${blocked}, ms`, ({ claims }) => claims && claimTime(claims)],
    [
      `Share reached of ${RATE.max} starts per second`,
      ({ rate }) => rate && formatSpread(rate.map(({ reached }) => reached)),
    ],
    [
      `Most starts in ${WINDOW_MS} ms at that limit`,
      ({ rate }) => rate && most(rate.map(({ mostInWindow }) => mostInWindow)),
    ],
    [`Most jobs at once at a limit of ${AT_ONCE_LIMIT}`, ({ mostAtOnce }) => most(mostAtOnce)],
    ...groupRows('concurrency', 'a concurrency limit', plan),
    ...groupRows('rate', 'a rate', plan),
  ];
  return markdownTable(
    ['', ...subjects.map(({ title }) => title)],
    rows.map(([title, cell]) => [title, ...subjects.map((subject) => cell(subject) ?? '–')]),
  );
}

function groupRows(limit: GroupLimit, title: string, { activeGroups }: Plan): Row[] {
  return [
    [
      `Drain rate of ${formatCount(activeGroups)} groups with ${title} ÷ plain jobs`,
      ({ groups }) => groups && formatSpread(groups[limit].drain),
    ],
    [`Bytes of memory per group with ${title}`, ({ groups }) => groups && formatSpread(groups[limit].bytes, 0)],
  ];
}

function claimRatio(rounds: readonly ClaimTimes[]): string {
  return formatSpread(rounds.map(({ behindBacklogMs, behindNoneMs }) => behindBacklogMs / behindNoneMs));
}

function claimTime(rounds: readonly ClaimTimes[]): string {
  return formatRatio(median(rounds.map(({ behindBacklogMs }) => behindBacklogMs)));
}

/** A limit must hold in every round, so this is no median. */
function most(rounds: readonly number[]): string {
  return `**${Math.max(...rounds)}**`;
}
